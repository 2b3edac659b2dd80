package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The outcomes of a fenced write: applied, fenced out, missing and partial. */
class FencedWriteTest {

    @ParameterizedTest
    @EnumSource
    void aCurrentHolderWritesAndAStaleOneIsFencedOut(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();

        WriteOutcome first = service.inTransaction(connection -> JobService.SET_ONCE
                .bind(current)
                .set("quantity", 5)
                .set("sku", "A")
                .execute(connection));
        WriteOutcome late = service.inTransaction(connection -> JobService.SET_ONCE
                .bind(stale)
                .set("quantity", 99)
                .set("sku", "A")
                .execute(connection));

        assertThat(first).isEqualTo(new WriteOutcome.Applied(current, 1));
        assertThat(late).isEqualTo(new WriteOutcome.FencedOut(stale, "inventory where sku = :sku [sku=A]", 2));
        assertThatThrownBy(late::orThrow)
                .isInstanceOfSatisfying(
                        FencedOutException.class,
                        e -> assertThat(e.storedEpoch()).hasValue(2))
                .hasMessage("fenced out: inventory where sku = :sku [sku=A] is at epoch 2 and rejected"
                        + " job 7 at epoch 1 of jobs: a newer claim has written it");
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void aStaleWriteThatComesFirstIsOverwritten(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();

        assertThat(service.set(stale, 99).isApplied()).isTrue();
        assertThat(service.set(current, 5).isApplied()).isTrue();
        assertThat(service.set(stale, 98)).isInstanceOf(WriteOutcome.FencedOut.class);
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(5);
    }

    @ParameterizedTest
    @EnumSource
    void anAbsentRowIsReportedAsMissing(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken token = service.claim(7).token();

        WriteOutcome outcome = service.set(token, 5);

        assertThat(outcome).isEqualTo(new WriteOutcome.MissingRow(token, "inventory where sku = :sku [sku=A]"));
        assertThatThrownBy(outcome::orThrow).isInstanceOf(IncompleteWriteException.class);
    }

    @ParameterizedTest
    @EnumSource
    void strictRowsAcceptOneWritePerClaimAndReentrantRowsSeveral(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken token = service.claim(7).token();

        assertThat(service.setOnce(token, 1).isApplied()).isTrue();
        WriteOutcome again = service.setOnce(token, 2);
        assertThat(again).isEqualTo(new WriteOutcome.FencedOut(token, "inventory where sku = :sku [sku=A]", 1));
        assertThatThrownBy(again::orThrow).hasMessageContaining("this claim has already written it");
        assertThat(service.set(token, 3).isApplied()).isTrue();
        assertThat(service.set(token, 4).isApplied()).isTrue();
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource
    void aWriteThatChangesNothingIsNotFencedOut(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        assertUnchangedRowIsApplied(service);
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aWriteThatChangesNothingIsNotFencedOutWhereChangedRowsAreCounted(TestDatabase database) throws Exception {
        JobService service = JobService.on(database, "&useAffectedRows=true");
        FencingToken token = assertUnchangedRowIsApplied(service);
        service.lapse(7);
        FencingToken newer = service.claim(7).token();
        assertThat(service.set(newer, 5)).isEqualTo(new WriteOutcome.Applied(newer, 1));
        assertThat(service.set(token, 5)).isInstanceOf(WriteOutcome.FencedOut.class);
    }

    private static FencingToken assertUnchangedRowIsApplied(JobService service) throws Exception {
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken token = service.claim(7).token();
        assertThat(service.set(token, 5)).isEqualTo(new WriteOutcome.Applied(token, 1));
        assertThat(service.set(token, 5)).isEqualTo(new WriteOutcome.Applied(token, 1));
        return token;
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatedOrOlderSequenceNumberIsFencedOut(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken token = service.claim(7).token();

        assertThat(numbered(service, token, 1, 11).isApplied()).isTrue();
        assertThat(numbered(service, token, 2, 12).isApplied()).isTrue();
        assertThat(numbered(service, token, 2, 13)).isInstanceOf(WriteOutcome.FencedOut.class);
        assertThat(numbered(service, token, 1, 14)).isInstanceOf(WriteOutcome.FencedOut.class);
        service.lapse(7);
        FencingToken next = service.claim(7).token();
        assertThat(numbered(service, next, 1, 15).isApplied()).isTrue();
        assertThat(numbered(service, token, 9, 16)).isInstanceOf(WriteOutcome.FencedOut.class);
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(15);
    }

    private static WriteOutcome numbered(JobService service, FencingToken token, long seq, int quantity)
            throws Exception {
        return service.inTransaction(connection -> JobService.SET_NUMBERED
                .bind(token)
                .set("quantity", quantity)
                .set("sku", "A")
                .set("seq", seq)
                .execute(connection));
    }

    @ParameterizedTest
    @EnumSource
    void deletesAreFencedAsUpdatesAre(TestDatabase database) throws Exception {
        FencedStatement delete = FencedStatement.delete(
                "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch", JobService.STOCK);
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        service.set(current, 5).orThrow();
        service.lapse(7);
        FencingToken last = service.claim(7).token();

        assertThat(delete.bind(stale).set("sku", "A").execute(service.dataSource))
                .isInstanceOf(WriteOutcome.FencedOut.class);
        assertThat(delete.bind(last).set("sku", "A").execute(service.dataSource).isApplied())
                .isTrue();
        assertThat(delete.bind(last).set("sku", "A").execute(service.dataSource))
                .isInstanceOf(WriteOutcome.MissingRow.class);
    }

    @ParameterizedTest
    @EnumSource
    void aBulkWriteNeedsAnExpectedRowCount(TestDatabase database) throws Exception {
        FencedStatement all = FencedStatement.bulk(
                "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku <> :except AND writer_epoch < :epoch",
                FencedRows.of("inventory").ofOneJob().where("sku <> :except"));
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.stock("B", 10);
        service.stock("C", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        service.set(current, 5).orThrow();

        WriteOutcome partial = all.bind(stale).set("except", "").expect(3).execute(service.dataSource);
        assertThat(partial)
                .isEqualTo(new WriteOutcome.Partial(
                        stale, "inventory where sku <> :except [except=]", 2, 3, OptionalLong.of(2)));
        assertThatThrownBy(partial::orThrow)
                .isInstanceOf(FencedOutException.class)
                .hasMessageContaining("is at epoch 2");
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(5L, 10L, 10L);

        WriteOutcome missing = all.bind(current).set("except", "A").expect(3).execute(service.dataSource);
        assertThat(missing)
                .isEqualTo(new WriteOutcome.Partial(
                        current, "inventory where sku <> :except [except=A]", 2, 3, OptionalLong.empty()));
        assertThatThrownBy(missing::orThrow)
                .isInstanceOf(IncompleteWriteException.class)
                .hasMessageContaining("wrote 2 of 3 rows");
        assertThat(all.bind(current).set("except", "A").expect(2).execute(service.dataSource))
                .isEqualTo(new WriteOutcome.Applied(current, 2));
        assertThat(all.bind(stale).set("except", "").expect(3).execute(service.dataSource))
                .isEqualTo(new WriteOutcome.FencedOut(stale, "inventory where sku <> :except [except=]", 2));
        assertThatThrownBy(() -> all.bind(current).set("except", "A").execute(service.dataSource))
                .hasMessageContaining("expect(n)");
    }

    @ParameterizedTest
    @EnumSource
    void writesThatMayNeedARollbackRequireATransaction(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken token = service.claim(7).token();
        FencedStatement all = FencedStatement.bulk(
                "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE quantity > 0 AND writer_epoch < :epoch",
                FencedRows.of("inventory").ofOneJob().where("quantity > 0"));
        try (Connection connection = service.dataSource.getConnection()) {
            connection.setAutoCommit(true);
            assertThatThrownBy(() -> all.bind(token).expect(2).execute(connection))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("is in auto-commit mode");
            assertThatThrownBy(() -> JobService.SET
                            .batch(token)
                            .add(Map.of("quantity", 1, "sku", "A"))
                            .execute(connection))
                    .isInstanceOf(IllegalStateException.class);
        }
        assertThat(service.number("SELECT quantity FROM inventory")).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource
    void aCommentAtTheEndOfTheConditionDoesNotHideTheLock(TestDatabase database) throws Exception {
        FencedRead read = FencedRead.locking("quantity", JobService.STOCK.where("sku = :sku -- one item"));
        JobService service = JobService.withJobAndItem(database);
        FencingToken token = service.claim(7).token();
        try (Connection connection = service.transaction(Connection.TRANSACTION_READ_COMMITTED)) {
            assertThat(read.bind(token).set("sku", "A").one(connection, row -> row.getInt(1)))
                    .isPresent();

            assertThat(service.numbers("SELECT quantity FROM inventory FOR UPDATE SKIP LOCKED"))
                    .isEmpty();
            connection.rollback();
        }
    }

    /** InnoDB's plain reads use the snapshot of the transaction's first read; a locking read does not. */
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aLockingReadSeesAnEpochNewerThanItsSnapshot(TestDatabase database) throws Exception {
        FencedRead read = FencedRead.locking("quantity", JobService.STOCK);
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        try (Connection connection = service.transaction(Connection.TRANSACTION_REPEATABLE_READ)) {
            Jdbc.execute(connection, "SELECT * FROM inventory");
            service.set(service.claim(7).token(), 5).orThrow();
            assertThatThrownBy(() -> read.bind(stale).set("sku", "A").one(connection, row -> row.getInt(1)))
                    .isInstanceOf(FencedOutException.class);
            connection.rollback();
        }
    }

    @Test
    void aTriggerThatSwallowsTheWriteIsNamedAsTheCause() throws Exception {
        JobService service = JobService.on(TestDatabase.POSTGRESQL);
        service.execute("CREATE FUNCTION swallow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'");
        service.execute("CREATE TRIGGER swallow BEFORE UPDATE ON inventory FOR EACH ROW EXECUTE FUNCTION swallow()");
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken token = service.claim(7).token();
        assertThatThrownBy(() -> service.set(token, 5))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("a trigger or rule that discards the write");
    }

    @ParameterizedTest
    @EnumSource
    void aConditionMissingFromTheRowsIsNotReportedAsFencedOut(TestDatabase database) throws Exception {
        FencedStatement reserve = FencedStatement.update(
                "UPDATE inventory SET quantity = quantity - :n, writer_epoch = :epoch"
                        + " WHERE sku = :sku AND quantity >= :n AND writer_epoch <= :epoch",
                JobService.STOCK.reentrant());
        FencedStatement named = FencedStatement.update(
                "UPDATE inventory SET quantity = quantity - :n, writer_epoch = :epoch"
                        + " WHERE sku = :sku AND quantity >= :n AND writer_epoch <= :epoch",
                FencedRows.of("inventory").ofOneJob().reentrant().where("sku = :sku AND quantity >= :n"));
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        FencingToken token = service.claim(7).token();
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> reserve.bind(token)
                            .set("n", 11)
                            .set("sku", "A")
                            .execute(service.dataSource)
                            .orThrow())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("a condition of the statement that is missing from .where(…)");
            assertThat(named.bind(token).set("n", 11).set("sku", "A").execute(service.dataSource))
                    .isInstanceOf(WriteOutcome.MissingRow.class);
            service.set(token, 10).orThrow();
        }
    }

    @Test
    void theEpochComesFromTheTokenAlone() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        service.enqueue(7);
        FencingToken token = service.claim(7).token();

        assertThatThrownBy(() -> FencedStatement.update("UPDATE inventory SET quantity = 1", JobService.STOCK))
                .hasMessageContaining("does not use :epoch");
        assertThatThrownBy(() -> FencedStatement.update(
                        "UPDATE inventory SET quantity = 1, writer_epoch = ? WHERE sku = :sku AND writer_epoch < :epoch",
                        JobService.STOCK))
                .hasMessageContaining("Positional ? is not supported");
        assertThatThrownBy(() -> JobService.SET.bind(token).set("epoch", 99))
                .hasMessageContaining(":epoch is bound from the token");
        assertThatThrownBy(() -> JobService.SET.bind(token).set("sky", "A")).hasMessageContaining("no parameter :sky");
        assertThatThrownBy(() -> JobService.SET.bind(token).set("sku", "A").execute(service.dataSource))
                .hasMessageContaining("[quantity] are not set");
        assertThatThrownBy(() -> FencedStatement.update("UPDATE t SET e = :epoch", FencedRows.of("t")))
                .hasMessageContaining("No rows of t are selected");
    }
}
