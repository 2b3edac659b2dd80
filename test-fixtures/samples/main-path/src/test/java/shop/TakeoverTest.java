package shop;

import static org.assertj.core.api.Assertions.*;

import dev.fencing.runtime.*;
import dev.fencing.testing.*;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.*;
import org.springframework.transaction.support.TransactionTemplate;

/** Pauses each worker before each of its statements, while another takes its job. */
@SpringBootTest
@EnableTakeover
@DirtiesContext
class TakeoverTest {
    @Autowired Takeover takeover;
    @Autowired JdbcTemplate jdbc;
    @Autowired DataSource pool;
    @Autowired TransactionTemplate transaction;
    @Autowired InventoryRepository inventory;
    @Autowired Recount recount;
    @Autowired StockWorker worker;

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) throws IOException {
        Databases.start(properties);
    }

    @Test
    void aStaleRecountChangesNothing() {
        assertPasses(check("fencing_lease", "recount-tea").mayRunAgain().worker(() -> recount.run("tea")));
    }

    @Test
    void aStaleListOfShortagesChangesNothing(@Autowired Shortages shortages) {
        assertThat(check("fencing_lease", "shortages").mayRunAgain().worker(shortages::run).verify()).contains("shortage");
    }

    @Test
    void aStaleQueueWorkerChangesNothing() {
        assertPasses(check("jobs", 1).worker(worker::work));
    }

    @Test
    void theEpochPredicateIsEnough() throws SQLException {
        assertPasses(inPlainTransaction(token -> inventory.setQuantity("tea", 5, token.epoch())));
    }

    @Test
    void withoutTheEpochPredicateTheStaleWriteCommits() throws SQLException {
        TakeoverCheck check = inPlainTransaction(
                token -> jdbc.update("UPDATE inventory SET quantity = 5, writer_epoch = ? WHERE sku = 'tea'", token.epoch()));

        assertThatThrownBy(check::verify).hasMessageStartingWith("Worker A changed inventory");
    }

    private TakeoverCheck check(String table, Object job) {
        return takeover.of(table, "lease_expires_at")
                .enqueue(() -> {
                    jdbc.update("INSERT INTO movement VALUES (1, 'tea', 5)");
                    jdbc.update("INSERT INTO " + table + " (id, status, run_at) VALUES (?, 'pending', now())", job);
                })
                .undoing();
    }

    /** The runtime checks the claim of the other workers at each commit. This one has no fence but its statement. */
    private TakeoverCheck inPlainTransaction(Consumer<FencingToken> write) throws SQLException {
        Arbiter arbiter = Arbiter.of(pool, JobTable.newBuilder("jobs").sharedCounter("job_epoch").build());
        return check("jobs", 1).epochPredicate(Inventory.class).worker(() -> {
            for (Claim claim : arbiter.claimDue(1, "plain", Duration.ofSeconds(30))) {
                transaction.executeWithoutResult(status -> write.accept(claim.token()));
                arbiter.complete(claim.token()).orThrow();
            }
        });
    }

    private void assertPasses(TakeoverCheck check) {
        assertThat(check.verify()).contains("changed inventory (quantity, writer_epoch)").doesNotContain("Not covered");
        assertThat(inventory.findById("tea").orElseThrow().quantity).isZero();
    }
}
