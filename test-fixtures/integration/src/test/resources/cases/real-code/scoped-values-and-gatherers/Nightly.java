import dev.fencing.annotations.FencedJob;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Nightly {
    static final ScopedValue<String> TENANT = ScopedValue.newInstance();
    JdbcTemplate jdbc;
    Executor executor;
    List<Integer> ids;

    @FencedJob(value = "run", transactions = FencedJob.Transactions.ONE)
    public void run() {
        ScopedValue.where(TENANT, "north").run(() -> jdbc.update("UPDATE account SET balance = 0"));
    }

    @FencedJob(value = "call", transactions = FencedJob.Transactions.ONE)
    public void call() {
        ScopedValue.where(TENANT, "north").where(TENANT, "south").call(() -> jdbc.update("UPDATE account SET balance = 0"));
    }

    @FencedJob(value = "carrier", transactions = FencedJob.Transactions.ONE)
    public void carrier() {
        ScopedValue.Carrier north = ScopedValue.where(TENANT, "north");
        north.run(() -> jdbc.update("UPDATE account SET balance = 0"));
    }

    // expect: UnfencedWrite
    @FencedJob(value = "onExecutor", transactions = FencedJob.Transactions.ONE)
    public void onExecutor() {
        executor.execute(() -> ScopedValue.where(TENANT, "north").run(() -> jdbc.update("UPDATE account SET balance = 0")));
    }

    @FencedJob(value = "fold", transactions = FencedJob.Transactions.ONE)
    public void fold() {
        ids.stream().gather(Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"))).toList();
    }

    @FencedJob(value = "scan", transactions = FencedJob.Transactions.ONE)
    public void scan() {
        var sums = Gatherers.scan(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"));
        ids.stream().gather(sums).toList();
    }

    @FencedJob(value = "own", transactions = FencedJob.Transactions.ONE)
    public void own() {
        ids.stream().gather(Gatherer.of((state, id, next) -> next.push(jdbc.update("UPDATE account SET balance = 0")))).toList();
    }

    @FencedJob(value = "windows", transactions = FencedJob.Transactions.ONE)
    public void windows() {
        ids.stream().gather(Gatherers.windowFixed(10)).forEach(window -> jdbc.update("UPDATE account SET balance = 0"));
    }

    // expect: UnfencedWrite
    @FencedJob(value = "parallel", transactions = FencedJob.Transactions.ONE)
    public void parallel() {
        ids.parallelStream().gather(Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"))).toList();
    }

    // expect: UnfencedWrite
    @FencedJob(value = "parallelLater", transactions = FencedJob.Transactions.ONE)
    public void parallelLater() {
        ids.stream().gather(Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"))).parallel().toList();
    }

    // expect: UnfencedWrite
    @FencedJob(value = "parallelFromVariable", transactions = FencedJob.Transactions.ONE)
    public void parallelFromVariable() {
        var sums = Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"));
        ids.parallelStream().gather(sums).toList();
    }

    // expect: UnfencedWrite
    @FencedJob(value = "concurrent", transactions = FencedJob.Transactions.ONE)
    public void concurrent() {
        ids.stream().gather(Gatherers.mapConcurrent(2, id -> jdbc.update("UPDATE account SET balance = 0"))).toList();
    }

    @FencedWrite("inventory")
    int counted(@FencingEpoch long epoch) {
        return ScopedValue.where(TENANT, "north").call(() -> jdbc.update("UPDATE inventory SET writer_epoch = ? WHERE sku = 1 AND writer_epoch < ?", epoch, epoch));
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    void ignored(@FencingEpoch long epoch) {
        ScopedValue.where(TENANT, "north").run(() -> jdbc.update("UPDATE inventory SET writer_epoch = ? WHERE sku = 1 AND writer_epoch < ?", epoch, epoch));
    }
}
