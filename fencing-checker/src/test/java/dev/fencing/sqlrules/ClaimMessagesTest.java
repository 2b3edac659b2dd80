package dev.fencing.sqlrules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableIndex;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.message.SchemaMessages;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClaimMessagesTest {

    private static final Declarations TABLES = TableOptions.parse(
            "",
            "jobs,locks:epoch:-:-:ends:-:pod,q:gen:state:running:due:id,n:gen:phase:1|2:due,t:ticket=token:-:-:ends");

    @ParameterizedTest
    @ValueSource(strings = {"worker", "ticket", "attempts"})
    void messageExplainsThatAnOwnerOrCounterCannotOrderClaims(String column) {
        Finding finding = findings("UPDATE jobs SET status = 'done' WHERE id = :id AND " + column + " = :mine")
                .get(0);

        assertThat(finding.message())
                .contains(column.equals("attempts") ? "cannot order claims" : "is the same for each of its claims");
        assertThat(finding.remedy().orElseThrow()).contains("lease_epoch = :epoch");
    }

    @Test
    void theFixForACancellationNeedsNoEpoch() {
        String cancel = "UPDATE jobs SET status = 'cancelled' WHERE id = :id ";
        String condition = "AND (status NOT IN ('claimed'))";

        assertThat(findings(cancel).get(0).remedy().orElseThrow())
                .contains(condition)
                .doesNotContain(":epoch");
        assertThat(findings(cancel + condition)).isEmpty();
    }

    @Test
    void tableIndexKeepsAClaimTableWithoutAStatusColumn() {
        assertThat(TableIndex.read(TableIndex.write(TABLES)).claims()).isEqualTo(TABLES.claims());
    }

    @Test
    void declarationThatCannotIdentifyClaimedRowsIsRejected() {
        assertThatThrownBy(() -> TableOptions.parse("", "locks:epoch:-:-:-")).hasMessageContaining("or a lease column");
        assertThatThrownBy(() -> TableOptions.parse("", "locks:epoch:state:-")).hasMessageContaining("for both");
    }

    @Test
    void acknowledgementMustTestTheDeclaredKey() {
        String complete = "UPDATE q SET state = 'done' WHERE gen = :g";

        assertThat(fix(complete)).contains("AND id =");
        assertThat(fix("DELETE FROM q WHERE gen = :id")).contains("AND id =");
        assertThat(findings(complete + " AND q.ID = :id")).isEmpty();
        assertThat(findings("UPDATE q SET state = 'ready' WHERE due < now()")).isEmpty();
        assertThat(findings("UPDATE locks SET ends = NULL WHERE epoch = :g")).isEmpty();
    }

    @Test
    void changingTheDeclaredHolderMustRaiseTheEpoch() {
        String takeover = "UPDATE locks SET pod = :w, ends = :t%s WHERE name = :n AND epoch = :g";

        assertThat(findings(takeover.replace("%s", "")))
                .extracting(Finding::rule)
                .containsExactly(Rule.UnfencedClaim);
        assertThat(findings(takeover.replace("%s", ", epoch = epoch + 1"))).isEmpty();
    }

    @Test
    void holderColumnIsKeptIfAnotherDeclarationOmitsIt() {
        Declarations plain = TableOptions.parse("", "locks:epoch:-:-:ends");

        assertThat(TABLES.and(plain).claims()).hasSameElementsAs(TABLES.claims());
        assertThat(plain.and(TABLES).claims()).hasSameElementsAs(TABLES.claims());
    }

    @Test
    void numericStatusGetsFixesForCallersWithAndWithoutAnEpoch() {
        String cancel = "UPDATE n SET phase = 9 WHERE id = :i ";
        String condition = "AND (phase IN (1, 2) AND due < CURRENT_TIMESTAMP - INTERVAL '<timeout>' SECOND)";

        assertThat(fix(cancel)).contains("gen = :epoch", condition);
        assertThat(findings(cancel + condition)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE locks", "REPLACE INTO locks (name, epoch) VALUES (:n, 1)"})
    void messageExplainsThatDiscardingRowsRestartsEpochs(String sql) {
        assertThat(fix(sql)).contains("Update the rows").doesNotContain("AND");
        assertThat(findings(sql).get(0).message())
                .contains("restarts their epochs")
                .doesNotContain("AND");
    }

    @Test
    void fixSuggestsLockingAnUnlockedSubquery() {
        String claim =
                "UPDATE q SET state = 'running', gen = gen + 1 WHERE id = (SELECT id FROM q WHERE state = 'ready' LIMIT 1";

        assertThat(fix(claim + ")")).contains("FOR UPDATE").doesNotContain("NOT IN", "gen + 1");
        assertThat(findings(claim + " FOR UPDATE)")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t (name, token, ends) VALUES (:n, 'me', now() + INTERVAL '1 minute')",
                "UPDATE t SET ends = :until, owner = :me WHERE ends < now()"
            })
    void theFixForATicketIsARandomUuid(String claim) {
        assertThat(fix(claim)).contains("UUID.randomUUID()").doesNotContain("+ 1", " 0");
    }

    @Test
    void aMissingTicketColumnIsAUuid() {
        assertThat(SchemaMessages.columnMissing(new DeclaredTable.Claims(
                                TABLES.claim(TableName.of("t")).orElseThrow()))
                        .at("a.sql", 0, 0, Optional.empty())
                        .remedy())
                .contains("In a new migration: ALTER TABLE t ADD COLUMN token uuid;");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE jobs SET status = 'claimed' WHERE id = :id",
                "UPDATE jobs SET status = 'cancelled' WHERE id = :id"
            })
    void aTeamWithASequenceIsNotToldToAddOne(String sql) {
        EpochCounters counters =
                EpochCounters.DEFAULT.andOfClaims(List.of("SET lease_epoch = nextval('epochs')"), TABLES);
        Finding finding = new SqlRules(TABLES)
                .withCounters(counters)
                .script(new SqlSource("a.sql", SqlText.of(sql), DialectNames.named("postgresql")), SqlOrigin.Script.SQL)
                .findings()
                .get(0);

        assertThat(finding.message() + finding.remedy())
                .contains("nextval('epochs')")
                .doesNotContain("+ 1");
    }

    @Test
    void ownersAreMentionedOnlyWhereOneIsCompared() {
        assertThat(findings("UPDATE jobs SET status = 'claimed', worker = :worker WHERE id = :id AND worker IS NULL")
                        .get(0)
                        .message())
                .doesNotContain("owner");
    }

    @Test
    void anUndeclaredStatusGetsItsDeclaration() {
        assertThat(
                        fix(
                                "UPDATE jobs SET status = 'RUNNING', worker = :me, lease_expires_at = :until, lease_epoch = lease_epoch + 1"))
                .contains("claimedStatuses = \"RUNNING\"");
    }

    @Test
    void aClaimThatChoosesItsRowInASubqueryIsNotRestrictedOutsideIt() {
        assertThat(fix("""
                UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1, lease_expires_at = :until
                 WHERE id = (SELECT id FROM jobs WHERE status = 'new' OR lease_expires_at < now() LIMIT 1 FOR UPDATE);
                UPDATE jobs SET status = 'done' WHERE id = :id AND lease_epoch = :epoch""")).isEqualTo("Wherever it tests for expiry, also require: AND status = 'claimed'");
    }

    private static String fix(String sql) {
        return findings(sql).get(0).remedy().orElseThrow();
    }

    private static List<Finding> findings(String sql) {
        return new SqlRules(TABLES)
                .script(new SqlSource("a.sql", SqlText.of(sql), DialectNames.named("postgresql")), SqlOrigin.Script.SQL)
                .findings();
    }
}
