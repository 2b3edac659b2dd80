package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A missing row cannot reject a write, so the outcome of an upsert or insert also depends on the job's row. */
class FencedInsertTest {

    @ParameterizedTest
    @EnumSource
    void anUpsertInsertsThenUpdatesThenRejectsAStaleClaim(TestDatabase database) throws Exception {
        anUpsertInsertsThenUpdatesThenRejectsAStaleClaim(JobService.on(database));
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void upsertOutcomesAreCorrectIfTheDriverCountsChangedRows(TestDatabase database) throws Exception {
        anUpsertInsertsThenUpdatesThenRejectsAStaleClaim(JobService.on(database, "&useAffectedRows=true"));
    }

    private static void anUpsertInsertsThenUpdatesThenRejectsAStaleClaim(JobService service) throws Exception {
        FencedStatement upsert = JobService.upsert(service.database);
        service.enqueue(7);
        FencingToken first = service.claimAndLapse(7).token();
        FencingToken second = service.claim(7).token();

        assertThat(put(service, upsert, first, 1)).isEqualTo(new WriteOutcome.Applied(first, 1));
        assertThat(put(service, upsert, second, 2)).isEqualTo(new WriteOutcome.Applied(second, 1));
        assertThat(put(service, upsert, first, 3))
                .isEqualTo(new WriteOutcome.FencedOut(first, "inventory where sku = :sku [sku=A]", 2));
        assertThat(put(service, upsert, second, 4))
                .as("a strict row is written once per claim")
                .isEqualTo(new WriteOutcome.FencedOut(second, "inventory where sku = :sku [sku=A]", 2));
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(2);
    }

    /** The trigger stands in for a guard on MySQL, which also fires for a row that an upsert leaves unchanged. */
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void anUpsertThatAGuardRefusesIsFencedOutIfItsEpochIsOld(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken first = service.claimAndLapse(7).token();
        FencingToken second = service.claimAndLapse(7).token();
        service.setOnce(second, 5).orThrow();
        service.execute("CREATE TRIGGER refuse BEFORE INSERT ON inventory FOR EACH ROW"
                + " SIGNAL SQLSTATE '45FEN' SET MESSAGE_TEXT = 'Fenced out: by a guard'");

        assertThat(put(service, JobService.upsert(database), first, 1))
                .isEqualTo(new WriteOutcome.FencedOut(first, "inventory where sku = :sku [sku=A]", 2));
        FencingToken third = service.claim(7).token();
        assertThatThrownBy(() -> put(service, JobService.upsert(database), third, 1))
                .as("the row would have taken it")
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("by a guard");
    }

    private static WriteOutcome put(JobService service, FencedStatement upsert, FencingToken token, int quantity)
            throws Exception {
        return service.inTransaction(connection ->
                upsert.bind(token).set("sku", "A").set("quantity", quantity).execute(connection));
    }

    @ParameterizedTest
    @EnumSource
    void anInsertIsFencedByTheJobsRow(TestDatabase database) throws Exception {
        FencedStatement insert = JobService.insert(database);
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();

        assertThat(insert.bind(stale).set("sku", "A").execute(service.dataSource))
                .isEqualTo(new WriteOutcome.FencedOut(stale, "jobs where id = :job [job=7]", 2));
        assertThat(insert.bind(current).set("sku", "A").execute(service.dataSource))
                .isEqualTo(new WriteOutcome.Applied(current, 1));
        assertThat(service.number("SELECT COUNT(*) FROM inventory")).isEqualTo(1);

        service.execute("UPDATE jobs SET lease_epoch = 1");
        assertThat(insert.bind(current).set("sku", "B").execute(service.dataSource))
                .as("the job table was restored from a backup, and knows no such claim")
                .isEqualTo(new WriteOutcome.FencedOut(current, "jobs where id = :job [job=7]", 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL_DRIVER"})
    void aStaleUpsertThatChecksItsClaimDoesNotRecreateADeletedRow(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        String sql =
                "INSERT INTO inventory (sku, quantity, writer_epoch) SELECT :sku, :quantity, :epoch FROM (SELECT 1) one"
                        + " WHERE EXISTS (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch "
                        + (database.isMariaDb()
                                ? "LOCK IN SHARE MODE) ON DUPLICATE KEY UPDATE quantity = IF(writer_epoch < :epoch, :quantity, quantity), writer_epoch = GREATEST(writer_epoch, :epoch)"
                                : "FOR SHARE) ON CONFLICT (sku) DO UPDATE SET quantity = :quantity, writer_epoch = :epoch WHERE inventory.writer_epoch < :epoch");
        FencedStatement upsert = FencedStatement.upsert(sql, JobService.STOCK, JobTable.of("jobs"));
        JobService.DELETE
                .bind(current)
                .set("sku", "A")
                .execute(service.dataSource)
                .orThrow();

        assertThat(put(service, upsert, stale, 99)).isInstanceOf(WriteOutcome.FencedOut.class);
        assertThat(service.number("SELECT COUNT(*) FROM inventory")).isZero();
        put(service, upsert, current, 5).orThrow();
        assertThat(service.quantity()).isEqualTo(5);
    }
}
