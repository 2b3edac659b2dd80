package shop;

import static org.assertj.core.api.Assertions.*;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.*;

import dev.fencing.runtime.*;
import java.io.IOException;
import java.nio.file.*;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import javax.sql.DataSource;
import org.junit.jupiter.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.*;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs the manual's examples as in production. The long lease keeps a worker that a test pauses from renewing it. */
@SpringBootTest(properties = {"fencing.test.allow-fixtures=false", "fencing.runtime.lease=1h"})
@DirtiesContext
@Timeout(120)
class ShopTest {
    @Autowired JdbcTemplate jdbc;
    @Autowired DataSource pool;
    @Autowired TransactionTemplate transaction;
    @Autowired InventoryRepository inventory;
    @Autowired Recount recount;
    @Autowired StockChanges changes;
    @Autowired Shortages shortages;
    @Autowired Products products;
    @Autowired Reports reports;
    @Autowired Reporting reporting;
    @Autowired ReportDesk desk;
    @Autowired Inbox inbox;
    @Autowired DeliveryListener listener;
    @MockitoSpyBean Warehouse warehouse;

    private final Stock stock = new Stock();

    @DynamicPropertySource
    static void database(DynamicPropertyRegistry properties) throws IOException {
        Databases.start(properties);
    }

    @BeforeEach
    void startWithFiveTeas() {
        inventory.findAll().forEach(item -> products.delete(item.sku));
        products.create("tea", null);
        jdbc.execute("DELETE FROM movement; INSERT INTO movement VALUES (1, 'tea', 5)");
    }

    @Test
    void theJobFinishesEachTime() {
        recount.run("tea");
        assertThat(tea()).isEqualTo("null 5");

        sellTwo();
        recount.run("tea");
        assertThat(tea()).isEqualTo("null 3");
    }

    @Test
    void bothJobsFinishBesideTheQueueWorkerAndADelete() {
        products.create("tofu", null);
        products.create("yam", null);
        jdbc.update("INSERT INTO movement VALUES (3, 'yam', 20)");
        afterNextCount(() -> {
            products.delete("tofu");
            sellTwo();
            jdbc.update("INSERT INTO jobs (id, status, run_at) VALUES (2, 'pending', now())");
            shortages.run();
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(tea()).isEqualTo("null 3"));
        });

        List.of("tea", "tofu", "yam").forEach(changes::onChange);
        shortages.run();

        assertThat(jdbc.queryForList("SELECT quantity FROM inventory ORDER BY sku", Integer.class)).containsExactly(3, 20);
        assertThat(shortSkus()).containsExactly("tea");
    }

    @Test
    void readersSeeTheOldShortagesUntilTheJobCommits() throws SQLException {
        shortages.run();
        products.create("rice", null);
        CompletableFuture<Void> run;
        try (Connection blocker = pool.getConnection(); Statement sql = blocker.createStatement()) {
            blocker.setAutoCommit(false);
            sql.execute("LOCK TABLE inventory");
            run = CompletableFuture.runAsync(shortages::run);
            await().atMost(Duration.ofMinutes(1)).until(() -> !jdbc.queryForList(
                    "SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE 'INSERT INTO shortage%'").isEmpty());

            assertThat(shortSkus()).containsExactly("tea");
            blocker.rollback();
        }

        assertThat(run).succeedsWithin(Duration.ofMinutes(1));
        assertThat(shortSkus()).containsExactly("rice", "tea");
    }

    @Test
    void aCallAfterARunIsNotSkipped() {
        shortages.run();
        products.create("rice", null);
        shortages.run();

        assertThat(shortSkus()).containsExactly("rice", "tea");
    }

    @Test
    void aPausedWorkerIsRefused() {
        afterNextCount(() -> {
            jdbc.update("UPDATE fencing_lease SET lease_expires_at = now() - interval '1 second' WHERE id = 'recount-tea'");
            sellTwo();
            recount.run("tea");
        });

        assertThatException().isThrownBy(() -> changes.onChange("tea"));
        assertThat(tea()).isEqualTo("null 3");
    }

    @Test
    void anEditAroundAJobKeepsBothChanges() {
        transaction.executeWithoutResult(status -> {
            assertThat(inventory.findById("tea").orElseThrow().quantity).isZero();
            onAnotherThread(() -> changes.onChange("tea"));
            products.rename("tea", "Green");
        });

        assertThat(tea()).isEqualTo("Green 5");
        assertThat(jdbc.queryForObject("SELECT writer_epoch FROM inventory", Long.class)).isPositive();
    }

    @Test
    void anEditDuringAJobKeepsBothChanges() {
        afterNextCount(() -> products.rename("tea", "Green"));
        recount.run("tea");

        assertThat(tea()).isEqualTo("Green 5");
    }

    @Test
    void aBackfillDuringAJobKeepsBothChanges() throws IOException {
        String backfill = Files.readString(Path.of("src/main/resources/db/migration/V6__names.sql"));
        afterNextCount(() -> transaction.executeWithoutResult(status -> jdbc.execute(backfill)));
        recount.run("tea");

        assertThat(tea()).isEqualTo("tea 5");
    }

    @Test
    void aReportIsWrittenTwiceAndSurvivesAnOldCopyAndASoftDelete() {
        Report copy = new Report();
        copy.id = 1;
        desk.save(copy);
        afterNextCount(() -> assertThat(reports.findById(copy.id).orElseThrow().content).isEqualTo("Counting"));
        reporting.build(copy.id);

        copy.title = "Stock";
        desk.save(copy);
        desk.delete(copy.id);
        sellTwo();
        reporting.build(copy.id);

        assertThat(reports.findAll()).isEmpty();
        assertThat(jdbc.queryForMap("SELECT title, content, deleted FROM report").values()).containsExactly("Stock", "Tea: 5", true);
    }

    @Test
    void aMessageIsHandledOnceAndDeletedOnlyAfterThat() throws Exception {
        List<String> events = new ArrayList<>();
        inbox.receive("once", execution -> {
            inbox.receive("once", other -> events.add("second work"), () -> events.add("second delete"));
            stock.setStock(pool, "tea", 7, execution);
            return events.add("first work");
        }, () -> events.add("first delete"));
        inbox.receive("once", other -> events.add("third work"), () -> events.add("third delete"));

        assertThat(events).containsExactly("first work", "first delete", "third delete");
        assertThat(tea()).isEqualTo("null 7");
    }

    @Test
    void aRedeliveryFencesOutTheFirstDelivery() {
        afterNextCount(() -> {
            sellTwo();
            listener.receive("twice", "tea");
        });

        assertThatIllegalStateException().isThrownBy(() -> listener.receive("twice", "tea"));
        assertThat(tea()).isEqualTo("null 3");
    }

    @Test
    void aRetryRepeatsNoEffectAndTheSuccessorRuns() throws Exception {
        // StockWorker must not take the job that this test runs itself.
        jdbc.execute("CREATE TABLE restocks (LIKE jobs INCLUDING ALL); INSERT INTO restocks (id, status, run_at) VALUES (1, 'pending', now())");
        Arbiter arbiter = Arbiter.of(pool, JobTable.of("restocks"));
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            for (long nextId : List.of(10L, 11L)) {
                keeper.run(arbiter.claim(JobId.of(1), "test", Duration.ofSeconds(30)).orElseThrow(), execution -> {
                    new Restocking().restock(execution, arbiter, pool, nextId);
                    execution.release();
                    return null;
                });
            }
        }

        assertThat(jdbc.update("INSERT INTO jobs SELECT * FROM restocks WHERE id > 1")).isOne();
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(tea()).isEqualTo("null 105"));
    }

    @Test
    void aBatchWritesAllRowsOrNone() throws Exception {
        products.create("rice", "Rice");
        underClaim(execution -> stock.setAll(pool, Map.of("tea", 1, "rice", 1), execution));

        assertThatThrownBy(() -> underClaim(older -> {
                    underClaim(newer -> stock.setStock(pool, "rice", 2, newer));
                    stock.setAll(pool, Map.of("tea", 9, "rice", 9), older);
                }))
                .isInstanceOf(FencedOutException.class);
        assertThat(jdbc.queryForList("SELECT quantity FROM inventory ORDER BY sku", Integer.class)).containsExactly(2, 1);
    }

    @Test
    void aReadStopsAtANewerEpoch() throws Exception {
        assertThatThrownBy(() -> underClaim(older -> {
                    underClaim(newer -> stock.setStock(pool, "tea", 8, newer));
                    older.runInTransaction(pool, tx -> stock.halve(tx, "tea"));
                }))
                .isInstanceOf(FencedOutException.class);
        underClaim(execution -> execution.runInTransaction(pool, tx -> stock.halve(tx, "tea")));

        assertThat(tea()).isEqualTo("null 4");
    }

    /** The check accepts JPQL that stores the epoch in a read-only attribute. */
    @Test
    void jpqlWritesAColumnThatIsNotUpdatable(@Autowired jakarta.persistence.EntityManager entities) {
        transaction.executeWithoutResult(status -> {
            jdbc.execute("SET LOCAL fencing.non_job = 'on'");
            entities.createQuery("UPDATE Inventory SET name = 'Green', quantity = 9").executeUpdate();
        });

        assertThat(tea()).isEqualTo("Green 9");
    }

    private interface Work {
        void run(Execution execution) throws Exception;
    }

    private void underClaim(Work work) throws Exception {
        inbox.receive(UUID.randomUUID().toString(), execution -> {
            work.run(execution);
            return null;
        }, () -> {});
    }

    /** Pauses the next worker between its read and its write, until an action has finished. */
    private void afterNextCount(Runnable action) {
        doAnswer(call -> {
            Object count = call.callRealMethod();
            onAnotherThread(action);
            return count;
        }).doCallRealMethod().when(warehouse).count("tea");
    }

    private static void onAnotherThread(Runnable action) {
        assertThat(CompletableFuture.runAsync(action)).succeedsWithin(Duration.ofMinutes(1));
    }

    private List<String> shortSkus() {
        return jdbc.queryForList("SELECT sku FROM shortage ORDER BY sku", String.class);
    }

    private void sellTwo() {
        jdbc.update("INSERT INTO movement VALUES (2, 'tea', -2)");
    }

    private String tea() {
        Inventory tea = inventory.findById("tea").orElseThrow();
        return tea.name + " " + tea.quantity;
    }
}
