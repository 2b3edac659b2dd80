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

    @FencedJob("run")
    public void run() {
        ScopedValue.where(TENANT, "north").run(() -> jdbc.update("UPDATE account SET balance = 0"));
    }

    @FencedJob("call")
    public void call() {
        ScopedValue.where(TENANT, "north").where(TENANT, "south").call(() -> jdbc.update("UPDATE account SET balance = 0"));
    }

    @FencedJob("carrier")
    public void carrier() {
        ScopedValue.Carrier north = ScopedValue.where(TENANT, "north");
        north.run(() -> jdbc.update("UPDATE account SET balance = 0"));
    }

    // expect: UnfencedWrite
    @FencedJob("onExecutor")
    public void onExecutor() {
        executor.execute(() -> ScopedValue.where(TENANT, "north").run(() -> jdbc.update("UPDATE account SET balance = 0")));
    }

    @FencedJob("fold")
    public void fold() {
        ids.stream().gather(Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"))).toList();
    }

    @FencedJob("scan")
    public void scan() {
        var sums = Gatherers.scan(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"));
        ids.stream().gather(sums).toList();
    }

    @FencedJob("own")
    public void own() {
        ids.stream().gather(Gatherer.of((state, id, next) -> next.push(jdbc.update("UPDATE account SET balance = 0")))).toList();
    }

    @FencedJob(value = "windows", transactions = FencedJob.Transactions.ONE)
    public void windows() {
        ids.stream().gather(Gatherers.windowFixed(10)).forEach(window -> jdbc.update("UPDATE account SET balance = 0"));
    }

    // expect: UnfencedWrite
    @FencedJob("parallel")
    public void parallel() {
        ids.parallelStream().gather(Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"))).toList();
    }

    // expect: UnfencedWrite
    @FencedJob("parallelLater")
    public void parallelLater() {
        ids.stream().gather(Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"))).parallel().toList();
    }

    // expect: UnfencedWrite
    @FencedJob("parallelFromVariable")
    public void parallelFromVariable() {
        var sums = Gatherers.fold(() -> 0, (sum, id) -> sum + jdbc.update("UPDATE account SET balance = 0"));
        ids.parallelStream().gather(sums).toList();
    }

    // expect: UnfencedWrite
    @FencedJob("concurrent")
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
