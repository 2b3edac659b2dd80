package dev.fencing.sql.proof.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.sql.proof.ProofFixture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DuplicateKeyProofTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            writer_epoch < :e                          | IF(:e > writer_epoch, :e, writer_epoch)
            writer_epoch < :e AND quantity > 0         | IF(writer_epoch < :e, :e, writer_epoch)
            writer_epoch < :e AND quantity > 0         | GREATEST(writer_epoch, :e)
            writer_epoch < :e                          | IF(writer_epoch < :e, GREATEST(writer_epoch, :e), writer_epoch)
            writer_epoch < :e                          | IF(writer_epoch >= :e, writer_epoch, GREATEST(writer_epoch, :e))
            writer_epoch < :e AND open                 | IF(writer_epoch < :e AND open, :e, writer_epoch)
            writer_epoch < :e AND open                 | IF(writer_epoch < :e AND open, GREATEST(writer_epoch, :e), writer_epoch)
            writer_epoch < :e AND VALUES(quantity) > 0 | IF(writer_epoch < :e AND VALUES(quantity) > 0, :e, writer_epoch)
            writer_epoch < :e AND new.quantity > 0     | IF(writer_epoch < :e AND new.quantity > 0, :e, writer_epoch)
            """)
    void upsertThatStoresTheEpochInEveryChangedRowIsFenced(String condition, String epoch) {
        assertThat(verdict(condition, epoch)).isInstanceOf(Verdict.Fenced.class);
    }

    /**
     * In the last case, the first assignment sets {@code quantity} to 0, so the same condition is false when MySQL
     * evaluates it again for the epoch.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            writer_epoch < :e                  | IF(writer_epoch < :e AND open, :e, writer_epoch)
            writer_epoch < :e                  | IF(open, GREATEST(writer_epoch, :e), writer_epoch)
            writer_epoch < :e                  | IF(price < 5, GREATEST(writer_epoch, :e), writer_epoch)
            writer_epoch < :e AND quantity > 0 | IF(writer_epoch < :e AND quantity > 0, :e, writer_epoch)
            """)
    void upsertThatMayLeaveAnOldEpochInAChangedRowIsReported(String condition, String epoch) {
        assertThat(verdict(condition, epoch)).isInstanceOf(Verdict.NotAdvanced.class);
    }

    private static Verdict verdict(String condition, String epoch) {
        return ProofFixture.STRICT
                .in("mysql")
                .verdict("INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :e) AS new"
                        + " ON DUPLICATE KEY UPDATE quantity = IF(" + condition + ", 0, quantity), writer_epoch = "
                        + epoch);
    }
}
