package cases.runtimestatements;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.Claim;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.FencedStatement;
import dev.fencing.runtime.LeaseKeeper;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;

/** Workers that complete one job together with the claim of the next: each round is under a claim of its own. */
class Handover {

    private static final Duration LEASE = Duration.ofSeconds(30);

    private static final FencedStatement EMPTY = FencedStatement.update(
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch",
            FencedRows.of("inventory").ofOneJob().where("sku = :sku"));

    private final Arbiter arbiter;
    private final DataSource dataSource;

    Handover(Arbiter arbiter, DataSource dataSource) {
        this.arbiter = arbiter;
        this.dataSource = dataSource;
    }

    @FencedWrite("inventory")
    void byAKeeper(LeaseKeeper keeper, Claim first) throws Exception {
        Optional<Claim> next = Optional.of(first);
        while (next.isPresent()) {
            next = keeper.run(next.get(), execution -> {
                // expect: none
                EMPTY.bind(execution).set("sku", "A-100").execute(dataSource).orThrow();
                execution.complete();
                return arbiter.claimDue(1, "worker", LEASE).stream().findFirst();
            });
        }
    }

    @FencedWrite("inventory")
    void byHand(Claim first) throws SQLException {
        Optional<Claim> next = Optional.of(first);
        while (next.isPresent()) {
            Claim claim = next.get();
            // expect: none
            try {
                EMPTY.bind(claim.token()).set("sku", "A-100").execute(dataSource).orThrow();
                arbiter.complete(claim.token()).orThrow();
                next = arbiter.claimDue(1, "worker", LEASE).stream().findFirst();
            } catch (FencedOutException replaced) {
                next = arbiter.claimDue(1, "worker", LEASE).stream().findFirst();
            }
        }
    }
}
