import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import jakarta.persistence.*;
import java.util.*;
import org.hibernate.annotations.DynamicUpdate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.*;

@Entity
@DynamicUpdate
class Inventory {
    @Id String sku;
    String name;
    int quantity;

    String getSku() { return sku; }
}

interface Items extends JpaRepository<Inventory, String> {
    @FencedWrite("inventory")
    @Modifying
    @Query(nativeQuery = true, value = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch")
    int clear(String sku, @FencingEpoch long epoch);
}

@Service
class Timer {
    Items items;

    @Scheduled(fixedDelay = 1) public void run() { work(); }

    public void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Request {
    Items items;

    @PostMapping public void run() { work(); }

    public void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Task {
    Items items;

    @Scheduled(fixedDelay = 1) public void run() { java.util.concurrent.CompletableFuture.runAsync(() -> work()); }

    public void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Both {
    Items items;

    @FencedJob(value = "both", transactions = FencedJob.Transactions.EACH) public void run() { work(); }

    @PostMapping public void now() { work(); }

    public void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class SelfCall {
    Items items;

    // expect: UnproxiedJob
    @Scheduled(fixedDelay = 1) public void tick() { run(); }

    @FencedJob(value = "self", transactions = FencedJob.Transactions.EACH) public void run() { work(); }

    public void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Job {
    // expect: UnproxiedJob
    Items items;

    @Scheduled(fixedDelay = 1) @FencedJob(value = "job", transactions = FencedJob.Transactions.EACH) public void run() { work(); }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Unknown {
    Items items;

    public void run() { work(); }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Asks {
    Items items;

    @Scheduled(fixedDelay = 1) public void run() { if (CurrentJob.execution().isPresent()) work(); }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class AsksHelper {
    Items items;

    @Scheduled(fixedDelay = 1) public void run() { if (inJob()) work(); }

    boolean inJob() { return CurrentJob.execution().isPresent(); }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Callback {
    Items items;

    dev.fencing.runtime.spring.FencedJobs jobs;

    @Scheduled(fixedDelay = 1) public void run() { jobs.executeFencedIfFree("callback", execution -> work()); }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class WithResult {
    Items items;

    // expect: UnfencedWrite
    @FencedJob(value = "result", transactions = FencedJob.Transactions.EACH) public int run() { work(); return 1; }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Hidden {
    Items items;

    // expect: UnfencedWrite
    @FencedJob(value = "hidden", transactions = FencedJob.Transactions.EACH) private void run() { work(); }

    public void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (items.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class Desk {
    Job job;

    @PostMapping public void now() { job.run(); }

    @Scheduled(fixedDelay = 1)
    public void direct() {
        // expect: EpochNotFromClaim
        Execution execution = CurrentJob.execution().orElseThrow();
        if (job.items.clear("tea", execution.token().epoch()) == 0) throw new IllegalStateException();
    }

    // expect: InvalidJob
    @FencedJob(value = "reads", transactions = FencedJob.Transactions.ONE) public int writesNothing() { return 1; }
}
