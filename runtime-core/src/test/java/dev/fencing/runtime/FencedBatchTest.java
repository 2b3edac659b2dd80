package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each entry of a batch gets its own outcome, whichever way the driver executes it. */
class FencedBatchTest {

    @ParameterizedTest
    @EnumSource
    void eachEntryOfABatchHasItsOutcome(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.stock("B", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        service.set(current, 5).orThrow();

        List<WriteOutcome> outcomes = service.inTransaction(connection -> JobService.SET_ONCE
                .batch(stale)
                .add(Map.of("quantity", 1, "sku", "A"))
                .add(Map.of("quantity", 2, "sku", "B"))
                .add(Map.of("quantity", 3, "sku", "C"))
                .execute(connection));

        assertThat(outcomes)
                .hasExactlyElementsOfTypes(
                        WriteOutcome.FencedOut.class, WriteOutcome.Applied.class, WriteOutcome.MissingRow.class);
    }

    @ParameterizedTest
    @EnumSource
    void aBatchInItsOwnTransactionCommitsOnlyIfEveryEntryIsApplied(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        service.stock("A", 10);
        service.stock("B", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        FencingToken current = service.claim(7).token();
        service.set(current, 5).orThrow();

        assertThat(JobService.SET
                        .batch(stale)
                        .add(Map.of("quantity", 2, "sku", "B"))
                        .add(Map.of("quantity", 1, "sku", "A"))
                        .execute(service.dataSource))
                .hasExactlyElementsOfTypes(WriteOutcome.Applied.class, WriteOutcome.FencedOut.class);
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(5L, 10L);

        assertThat(JobService.SET
                        .batch(current)
                        .add(Map.of("quantity", 3, "sku", "B"))
                        .add(Map.of("quantity", 4, "sku", "A"))
                        .execute(service.dataSource))
                .allMatch(WriteOutcome::isApplied);
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(4L, 3L);
    }

    @Test
    void aBatchWithoutCountsIsAnError() throws Exception {
        FencedStatement upsert = JobService.upsert(TestDatabase.POSTGRESQL);
        JobService service = JobService.on(TestDatabase.POSTGRESQL, "&reWriteBatchedInserts=true");
        service.enqueue(7);
        FencingToken token = service.claim(7).token();
        assertThatThrownBy(() -> service.inTransaction(connection -> upsert.batch(token)
                        .add(Map.of("quantity", 1, "sku", "A"))
                        .add(Map.of("quantity", 2, "sku", "B"))
                        .add(Map.of("quantity", 3, "sku", "C"))
                        .add(Map.of("quantity", 4, "sku", "D"))
                        .execute(connection)))
                .isInstanceOf(UnreportedCountException.class)
                .hasMessageContaining("reWriteBatchedInserts");
        assertThat(service.number("SELECT COUNT(*) FROM inventory")).isZero();
    }

    /** If the driver is set to rewrite batches, a batch either has exact outcomes or throws. It never guesses. */
    @ParameterizedTest
    @CsvSource({"MARIADB, &useBulkStmts=true, true", "MYSQL_DRIVER, &rewriteBatchedStatements=true, false"})
    void aBatchThatTheDriverRewritesIsExactOrAnError(TestDatabase database, String option, boolean isError)
            throws Exception {
        JobService service = JobService.on(database, option);
        service.enqueue(7);
        service.stock("A", 10);
        service.stock("B", 10);
        FencingToken stale = service.claimAndLapse(7).token();
        service.set(service.claim(7).token(), 5).orThrow();
        FencedBatch batch = JobService.SET.batch(stale);
        for (String sku : List.of("A", "B", "C", "D")) {
            batch.add(Map.of("quantity", 1, "sku", sku));
        }
        if (isError) {
            assertThatThrownBy(() -> batch.execute(service.dataSource)).isInstanceOf(UnreportedCountException.class);
        } else {
            assertThat(batch.execute(service.dataSource))
                    .hasExactlyElementsOfTypes(
                            WriteOutcome.FencedOut.class,
                            WriteOutcome.Applied.class,
                            WriteOutcome.MissingRow.class,
                            WriteOutcome.MissingRow.class);
        }
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(5L, 10L);
    }

    @ParameterizedTest
    @EnumSource
    void aBatchOfUpsertsIdentifiesTheRejectedEntry(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        service.enqueue(7);
        FencingToken token = service.claim(7).token();

        List<WriteOutcome> outcomes = service.inTransaction(connection -> JobService.upsert(database)
                .batch(token)
                .add(Map.of("sku", "A", "quantity", 1))
                .add(Map.of("sku", "B", "quantity", 2))
                .add(Map.of("sku", "A", "quantity", 3))
                .execute(connection));

        assertThat(outcomes)
                .containsExactly(
                        new WriteOutcome.Applied(token, 1),
                        new WriteOutcome.Applied(token, 1),
                        new WriteOutcome.FencedOut(token, "inventory where sku = :sku [sku=A]", 1));
        assertThat(service.numbers("SELECT quantity FROM inventory ORDER BY sku"))
                .containsExactly(1L, 2L);
    }
}
