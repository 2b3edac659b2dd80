import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import java.util.*;
import java.util.function.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.*;

class Stock {
    JdbcTemplate jdbc;

    @FencedWrite("inventory")
    int clear(String sku, @FencingEpoch long epoch) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", epoch, sku, epoch);
    }
}

abstract class Task {
    Stock stock;

    void runTimed() { work(); }

    abstract void work();
}

@Service
class PrintTask extends Task {
    @Scheduled(fixedDelay = 1) public void run() { runTimed(); }

    @Override void work() {}
}

@Service
class LeasedTask extends Task {
    @Scheduled(fixedDelay = 1) @FencedJob(value = "task", transactions = FencedJob.Transactions.EACH) public void run() { runTimed(); }

    @Override
    void work() {
        // expect: none
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class UnleasedTask extends Task {
    @Scheduled(fixedDelay = 1) public void run() { runTimed(); }

    @Override
    void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

@Service
class ThroughSuper extends Task {
    @Scheduled(fixedDelay = 1) public void run() { super.runTimed(); }

    @Override
    void work() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

interface Step { void take(); }

class PrintStep implements Step {
    @Override public void take() {}
}

class ClearStep implements Step {
    Stock stock;

    @Override
    public void take() {
        // expect: UnverifiableEpoch
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

interface OnlyStep { void take(); }

class TheOnlyStep implements OnlyStep {
    Stock stock;

    @Override
    public void take() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }
}

class Clearance {
    Stock stock;

    void afterReturn(boolean dryRun) {
        if (dryRun) return;

        // expect: UnverifiableEpoch
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }

    void inBranch(boolean dryRun) {
        if (!dryRun) belowBranch();
    }

    void belowBranch() {
        // expect: UnverifiableEpoch
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }

    void inLoop(List<String> skus) {
        for (String sku : skus) {
            // expect: EpochNotFromClaim
            long epoch = CurrentJob.execution().orElseThrow().token().epoch();
            if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
        }
    }

    void onEveryPath() {
        // expect: EpochNotFromClaim
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (stock.clear("tea", epoch) == 0) throw new IllegalStateException();
    }

    void onOnePath(boolean dryRun) {
        if (!dryRun) onEveryPath();
    }
}

@RestController
class Desk {
    Step step;
    OnlyStep only;
    Clearance clearance;

    @PostMapping
    public void preview(List<String> skus) {
        step.take();
        only.take();
        clearance.afterReturn(true);
        clearance.inBranch(true);
        clearance.inLoop(skus);
        clearance.onOnePath(true);
    }

    @PostMapping
    public void clear(boolean isConfirmed) {
        if (isConfirmed) clearance.onEveryPath();
    }
}
