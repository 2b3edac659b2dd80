package dev.fencing.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.sql.Dialects;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableIndex;
import dev.fencing.table.TableOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClaimMessagesTest {

    private static final Declarations TABLES = TableOptions.parse("", "jobs,locks:epoch:-:-:ends");

    @ParameterizedTest
    @ValueSource(strings = {"worker", "ticket", "attempts"})
    void aSubstituteForTheEpochIsSaidToGiveNoOrder(String column) {
        Finding finding = findings("UPDATE jobs SET status = 'done' WHERE id = :id AND " + column + " = :mine")
                .get(0);

        assertThat(finding.message()).contains("no order", "lease_epoch = lease_epoch + 1");
        assertThat(finding.remedy().orElseThrow()).contains("lease_epoch = :epoch");
    }

    @Test
    void theFixForACancellationNeedsNoEpoch() {
        String cancel = "UPDATE jobs SET status = 'cancelled' WHERE id = :id ";
        String condition = "AND (status NOT IN ('claimed') OR lease_expires_at < CURRENT_TIMESTAMP)";

        assertThat(findings(cancel).get(0).remedy().orElseThrow())
                .contains(condition)
                .doesNotContain("epoch");
        assertThat(findings(cancel + condition)).isEmpty();
    }

    @Test
    void aTableWithoutStatusSurvivesTheIndex() {
        assertThat(TableIndex.read(TableIndex.write(TABLES)).claims()).isEqualTo(TABLES.claims());
    }

    @Test
    void aDeclarationThatCannotTellHeldRowsIsRejected() {
        assertThatThrownBy(() -> TableOptions.parse("", "locks:epoch:-:-:-")).hasMessageContaining("or a lease column");
        assertThatThrownBy(() -> TableOptions.parse("", "locks:epoch:state:-")).hasMessageContaining("for both");
    }

    private static List<Finding> findings(String sql) {
        return new FenceChecker(TABLES)
                .script(new SqlSource("a.sql", SqlText.of(sql), Dialects.named("postgresql")))
                .findings();
    }
}
