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

interface UseCase<I, O> { O execute(I input); }

record Clear(String sku, @FencingEpoch long epoch) {}

class ClearStock implements UseCase<Clear, Integer> {
    Stock stock;

    @Override public Integer execute(Clear command) { return stock.clear(command.sku(), command.epoch()); }
}

class Print implements UseCase<String, String> {
    @Override public String execute(String sku) { return sku; }
}

interface Port { int set(String sku, long epoch); }

class Real implements Port {
    Stock stock;

    @Override public int set(String sku, @FencingEpoch long epoch) { return stock.clear(sku, epoch); }
}

class DryRun implements Port {
    @Override public int set(String sku, long epoch) { return 1; }
}

class Forgetful implements Port {
    Port next;

    @Override
    public int set(String sku, long epoch) {
        // expect: FencedResultIgnored
        next.set(sku, epoch);
        return 1;
    }
}

abstract class Clearing {
    Stock stock;

    int clear(long epoch) { return withOwnWrite(epoch); }

    int withOwnWrite(long epoch) {
        before(epoch);
        return stock.clear("tea", CurrentJob.execution().orElseThrow().token().epoch());
    }

    int onlyStep(long epoch) { return step(epoch); }

    abstract void before(long epoch);

    abstract int step(long epoch);
}

class PlainClearing extends Clearing {
    @Override void before(long epoch) {}

    @Override int step(long epoch) { return 1; }
}

class ClearingWithBox extends Clearing {
    @Override void before(@FencingEpoch long epoch) { if (stock.clear("box", epoch) == 0) throw new IllegalStateException(); }

    @Override int step(@FencingEpoch long epoch) { return stock.clear("box", epoch); }
}

@Service
class Nightly {
    UseCase<Clear, Integer> clear;
    Port port;
    PlainClearing plain;
    ClearingWithBox withBox;

    @FencedJob(value = "nightly", transactions = FencedJob.Transactions.EACH)
    public void run() {
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();

        // expect: none
        plain.onlyStep(epoch);

        // expect: FencedResultIgnored
        withBox.onlyStep(epoch);

        // expect: FencedResultIgnored
        plain.withOwnWrite(epoch);

        // expect: FencedResultIgnored
        plain.clear(epoch);

        // expect: FencedResultIgnored
        clear.execute(new Clear("tea", epoch));

        // expect: FencedResultIgnored
        List.of(new Clear("tea", epoch)).forEach(clear::execute);

        // expect: FencedResultIgnored
        port.set("tea", epoch);
    }
}

@RestController
class Desk {
    UseCase<String, String> print;
    final Port dry = new DryRun();
    final Port real = new Real();

    @GetMapping
    public void preview(String sku) {
        // expect: none
        List.of(sku).forEach(print::execute);
        dry.set(sku, System.currentTimeMillis());
        fire(print, sku);
    }

    @PostMapping
    public void clear(String sku) {
        // expect: EpochNotFromClaim, FencedResultIgnored
        real.set(sku, System.nanoTime());
    }

    private <I> void fire(UseCase<I, ?> any, I input) {
        // expect: UnverifiableEpoch
        any.execute(input);
    }
}
