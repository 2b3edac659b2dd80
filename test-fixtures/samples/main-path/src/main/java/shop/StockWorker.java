package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import dev.fencing.runtime.spring.*;
import java.sql.SQLException;
import java.time.Duration;
import java.util.*;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;

@Component
@ClaimTable(value = "jobs", keyColumns = "id")
public class StockWorker implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger("stock");

    private final String name = "worker-" + UUID.randomUUID();
    private final InventoryRepository inventory;
    private final JdbcTemplate jdbc;
    private final FencedTransactions transactions;
    private final Arbiter arbiter;
    private final LeaseKeeper keeper;

    public StockWorker(InventoryRepository inventory, JdbcTemplate jdbc, DataSource pool,
            PlatformTransactionManager manager) throws SQLException {
        JobTable jobs = JobTable.newBuilder("jobs").sharedCounter("job_epoch").build();
        StartupCheck.run(pool, jobs, List.of(FencedRows.of("inventory")))
                .forEach(finding -> LOGGER.log(System.Logger.Level.ERROR, finding.message()));
        this.inventory = inventory;
        this.jdbc = jdbc;
        this.transactions = FencedTransactions.of(manager, pool);
        this.arbiter = Arbiter.of(pool, jobs);
        this.keeper = LeaseKeeper.of(arbiter);
    }

    @Scheduled(fixedDelay = 1000)
    public void work() throws SQLException {
        while (!Thread.currentThread().isInterrupted()) {
            List<Claim> due = arbiter.claimDue(1, name, Duration.ofSeconds(30));
            if (due.isEmpty()) return;
            Claim claim = due.get(0);
            try {
                keeper.run(claim, execution -> {
                    if (countAttempt(claim.token()) > 5) {
                        LOGGER.log(System.Logger.Level.ERROR, "Giving up " + claim.jobId());
                        execution.fail();
                    } else {
                        transactions.runInTransaction(execution, this::recompute);
                    }
                    return null;
                });
            } catch (Exception failed) {
                boolean retries = arbiter.retryLater(claim.token(), Duration.ofMinutes(1)).isAccepted();
                LOGGER.log(System.Logger.Level.ERROR, claim.jobId() + (retries ? " will be retried" : " is no longer held"), failed);
            }
        }
    }

    private int countAttempt(FencingToken token) {
        return jdbc.queryForObject("UPDATE jobs SET attempts = attempts + 1 WHERE id = ? AND lease_epoch = ? AND status = 'claimed' RETURNING attempts",
                Integer.class, token.jobId().value(), token.epoch());
    }

    private void recompute(FencedTransaction tx) {
        String sku = jdbc.queryForObject("SELECT sku FROM movement WHERE id = ?", String.class, tx.token().jobId().value());
        int quantity = jdbc.queryForObject("SELECT SUM(amount) FROM movement WHERE sku = ?", Integer.class, sku);
        if (inventory.setQuantity(sku, quantity, tx.token().epoch()) == 0) {
            throw new IllegalStateException("A newer claim has written " + sku);
        }
        tx.completeOnCommit();
    }

    @Override
    public void close() {
        keeper.close();
    }
}
