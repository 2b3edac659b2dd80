package dev.fencing.sqlrules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.sqlrules.message.SwitchedOff;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A fix shows the corrected statement in the author's formatting. */
final class RemedyTest {

    private static final String REENTRANT =
            "\n-- A job may write a row again, so compare with <= and declare comparison = EpochComparison.REENTRANT.";

    private final Examples postgresql = Examples.in("postgresql");

    @Test
    void anUpdateGetsThePredicateAndTheEpoch() {
        assertThat(fix(postgresql, "UPDATE inventory SET quantity = 0 WHERE sku = :sku;"))
                .isEqualTo(
                        "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch");
        assertThat(fix(postgresql, "UPDATE inventory SET quantity = :n RETURNING sku;"))
                .isEqualTo(
                        "UPDATE inventory SET quantity = :n, writer_epoch = :epoch WHERE writer_epoch < :epoch RETURNING sku");
    }

    @Test
    void fixKeepsTheLineBreaks() {
        assertThat(fix(postgresql, """
                SELECT 1;
                  UPDATE inventory
                     SET quantity = 0,

                         reserved = 0 -- both
                   WHERE sku = :sku;
                """)).isEqualTo("""
                        UPDATE inventory
                           SET quantity = 0,
                               reserved = 0, writer_epoch = :epoch -- both
                         WHERE sku = :sku AND writer_epoch < :epoch""");
    }

    @Test
    void anOrIsPutInParentheses() {
        assertThat(fix(postgresql, "DELETE FROM inventory WHERE sku = :sku OR quantity = 0;"))
                .isEqualTo("DELETE FROM inventory WHERE (sku = :sku OR quantity = 0) AND writer_epoch < :epoch");
    }

    @Test
    void epochParameterUsesTheStyleOfTheOtherParameters() {
        assertThat(fix(postgresql, "DELETE FROM inventory WHERE sku = ?;")).endsWith("writer_epoch < ?");
        assertThat(fix(postgresql, "DELETE FROM inventory WHERE sku = $1;")).endsWith("writer_epoch < $2");
        assertThat(fix(postgresql, "DELETE FROM inventory WHERE sku = #{sku};")).endsWith("writer_epoch < #{epoch}");
        assertThat(fix(Examples.in("sqlserver"), "DELETE FROM inventory WHERE sku = @sku;"))
                .endsWith("writer_epoch < @epoch");
        assertThat(fix(postgresql, "UPDATE inventory SET quantity = 0 WHERE writer_epoch < :fence;"))
                .isEqualTo("UPDATE inventory SET quantity = 0, writer_epoch = :fence WHERE writer_epoch < :fence");
    }

    @Test
    void fixReplacesAValueThatIsNotTheEpoch() {
        assertThat(
                        fix(
                                postgresql,
                                "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < (SELECT max(lease_epoch) FROM jobs);"))
                .isEqualTo("DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch");
        assertThat(fix(postgresql, "DELETE FROM inventory WHERE sku = :sku AND writer_epoch = :version;"))
                .isEqualTo("DELETE FROM inventory WHERE sku = :sku AND writer_epoch <= :version" + REENTRANT);
    }

    @Test
    void anUpsertComparesWithTheIncomingEpoch() {
        assertThat(fix(postgresql, """
                INSERT INTO inventory (sku, quantity) VALUES (:sku, :n)
                ON CONFLICT (sku) DO UPDATE SET quantity = EXCLUDED.quantity;
                """))
                .isEqualTo("INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :n, :epoch)"
                        + "\nON CONFLICT (sku) DO UPDATE SET quantity = EXCLUDED.quantity,"
                        + " writer_epoch = EXCLUDED.writer_epoch WHERE inventory.writer_epoch <= EXCLUDED.writer_epoch"
                        + REENTRANT);
    }

    @Test
    void aRoutineComparesWithItsOwnParameter() {
        assertThat(fix(postgresql, """
                CREATE FUNCTION take(p_sku text, p_epoch bigint) RETURNS void LANGUAGE sql AS $$
                  DELETE FROM inventory WHERE sku = p_sku;
                $$;
                """))
                .isEqualTo("DELETE FROM inventory WHERE sku = p_sku AND writer_epoch < p_epoch");
    }

    @Test
    void oracleMergeGetsItsConditionAfterTheBranch() {
        assertThat(fix(Examples.in("oracle"), """
                MERGE INTO inventory t USING delivery s ON (t.sku = s.sku AND s.id = :delivery)
                WHEN MATCHED THEN UPDATE SET t.quantity = s.quantity
                """))
                .endsWith("SET t.quantity = s.quantity, t.writer_epoch = :epoch WHERE t.writer_epoch < :epoch");
    }

    @Test
    void acknowledgementGetsTheEpochPredicate() {
        assertThat(fix(postgresql, "UPDATE jobs SET status = 'done' WHERE id = :job;"))
                .isEqualTo("UPDATE jobs SET status = 'done' WHERE id = :job AND lease_epoch = :epoch");
    }

    @Test
    void fixSuggestsAKeyForAnAcknowledgementWithoutACondition() {
        assertThat(fix(postgresql, "UPDATE jobs SET status = 'done', result = :result;"))
                .isEqualTo("Select the job by key and epoch: WHERE <its key> AND lease_epoch = :epoch");
    }

    @Test
    void fixedClaimIncrementsAndReturnsTheEpoch() {
        assertThat(fix(postgresql, """
                WITH due AS (SELECT id FROM jobs WHERE status = 'new' LIMIT 9 FOR UPDATE SKIP LOCKED)
                UPDATE jobs j SET (status, worker) = ('claimed', :me) FROM due WHERE j.id = due.id RETURNING j.id;
                """)).isEqualTo("""
                        WITH due AS (SELECT id FROM jobs WHERE status = 'new' LIMIT 9 FOR UPDATE SKIP LOCKED)
                        UPDATE jobs j SET (status, worker) = ('claimed', :me), lease_epoch = j.lease_epoch + 1 \
                        FROM due WHERE j.id = due.id RETURNING j.id, j.lease_epoch""");
        assertThat(fix(postgresql, "UPDATE jobs SET status = 'claimed' WHERE id = :id AND status = 'new' RETURNING *;"))
                .endsWith("RETURNING *");
        assertThat(fix(
                        Examples.in("sqlserver"),
                        "UPDATE jobs SET status = 'claimed' OUTPUT inserted.id WHERE id = @id AND status = 'new';"))
                .contains("SET status = 'claimed', lease_epoch = lease_epoch + 1"
                        + " OUTPUT inserted.id, inserted.lease_epoch WHERE");
        assertThat(
                        fix(
                                Examples.in("oracle"),
                                "UPDATE jobs SET status = 'claimed' WHERE id = :id AND status = 'new' RETURNING data INTO :data;"))
                .endsWith("RETURNING data, lease_epoch INTO :data, :epoch");
        assertThat(fix(Examples.in("mysql"), "UPDATE jobs SET status = 'claimed' WHERE id = ? AND status = 'new';"))
                .contains("lease_epoch = LAST_INSERT_ID(lease_epoch + 1)");
        assertThat(
                        fix(
                                Examples.in("h2"),
                                "SELECT id FROM FINAL TABLE (UPDATE jobs SET status = 'claimed' WHERE id = ? AND status = 'new');"))
                .startsWith("SELECT id, lease_epoch FROM FINAL TABLE (");
    }

    @Test
    void fixedUpsertIncrementsTheEpochOfTheExistingRow() {
        assertThat(fix(postgresql, """
                INSERT INTO jobs (id, status) VALUES (:id, 'claimed')
                ON CONFLICT (id) DO UPDATE SET status = 'claimed' WHERE jobs.status = 'new' RETURNING id;
                """))
                .endsWith("SET status = 'claimed', lease_epoch = jobs.lease_epoch + 1 WHERE jobs.status = 'new'"
                        + " RETURNING id, lease_epoch");
        assertThat(fix(postgresql, "INSERT INTO jobs (id, lease_epoch) VALUES (:id, 7);"))
                .isEqualTo("INSERT INTO jobs (id, lease_epoch) VALUES (:id, 0)");
    }

    @Test
    void editsProduceTheSuggestedStatement() {
        String script = "SELECT 1;\nDELETE FROM inventory WHERE sku = :a OR sku = :b; -- both\n";
        Finding finding = postgresql.scriptResult(script).findings().get(0);
        assertThat(Edits.apply(script, finding.edits()))
                .isEqualTo("SELECT 1;\n" + finding.remedy().orElseThrow() + "; -- both\n");
    }

    @Test
    void fixForAScriptWithoutParametersSuggestsStoppingTheWorkers() {
        Finding finding = postgresql
                .scriptResult("UPDATE inventory SET quantity = 0;")
                .findings()
                .get(0);

        assertThat(finding.remedy().orElseThrow())
                .isEqualTo("A script has no fencing token. Stop the workers that write inventory while it runs,"
                        + " and add this comment directly before the statement:"
                        + " -- fencing:allow inventory because <reason>\n" + SwitchedOff.EVERY_CALLER);
        assertThat(finding.edits()).isEmpty();
        assertThat(fix(postgresql, "TRUNCATE inventory;")).startsWith("A script has no fencing token.");
        assertThat(fix(postgresql, "DELETE FROM jobs WHERE id = 7;")).contains("-- fencing:allow jobs because");
    }

    @Test
    void fixForAMigrationNeverSuggestsAnEpochParameter() {
        String created = "CREATE TABLE inventory (sku text, quantity int, writer_epoch bigint NOT NULL DEFAULT 0);";
        CheckResult result = postgresql
                .checker()
                .history(
                        postgresql.migrations(created, "UPDATE inventory SET quantity = 0 WHERE sku = :sku;"),
                        Optional.empty());

        assertThat(result.findings())
                .singleElement()
                .satisfies(finding -> assertThat(finding.remedy().orElseThrow())
                        .startsWith("A migration has no fencing token. Stop the workers that write inventory")
                        .contains("-- fencing:allow inventory because <reason>")
                        .contains("baseline"));
    }

    @Test
    void copiedRowsKeepTheirEpoch() {
        assertThat(fix(postgresql, "INSERT INTO inventory (sku, quantity) SELECT sku, quantity FROM old_inventory;"))
                .contains("If the source rows have epochs, copy those too. Otherwise stop the workers");
    }

    @Test
    void fixSuggestsAnEpochParameterForARoutine() {
        assertThat(fix(postgresql, """
                CREATE FUNCTION take(p_sku text) RETURNS void LANGUAGE sql AS $$
                  DELETE FROM inventory WHERE sku = p_sku;
                $$;
                """))
                .isEqualTo("Add to its condition: writer_epoch < p_epoch, where p_epoch is a routine parameter"
                        + " that receives the claim's epoch");
        assertThat(fix(
                        Examples.in("sqlserver"),
                        "CREATE PROCEDURE dbo.take @sku varchar(40) AS DELETE FROM dbo.inventory WHERE sku = @sku;"))
                .startsWith("Add to its condition: writer_epoch < @epoch, where @epoch is a routine parameter");
        assertThat(
                        fix(
                                postgresql,
                                "CREATE FUNCTION clear() RETURNS void LANGUAGE plpgsql AS $$ BEGIN TRUNCATE inventory; END $$;"))
                .startsWith("DELETE FROM inventory WHERE writer_epoch < p_epoch, where p_epoch is a routine parameter");
    }

    @Test
    void fixForATriggerNamesTheOtherFence() {
        String trigger = "CREATE TRIGGER t AFTER DELETE ON item FOR EACH ROW UPDATE inventory SET quantity = 0;";

        assertThat(fix(Examples.in("mysql"), trigger)).contains("inventory with fence = Fence.TRANSACTION");
        assertThat(fix(postgresql, "CREATE RULE r AS ON DELETE TO item DO ALSO UPDATE inventory SET quantity = 0;"))
                .contains("inventory with fence = Fence.TRANSACTION");
    }

    @Test
    void fixSuggestsBypassingAViewOrExposingItsEpoch() {
        CheckResult result = postgresql
                .checker()
                .history(
                        postgresql.migrations(
                                "CREATE TABLE inventory (sku text, quantity int, writer_epoch bigint NOT NULL DEFAULT 0);",
                                "CREATE VIEW stock AS SELECT sku, quantity FROM inventory;",
                                "CREATE FUNCTION clear() RETURNS trigger LANGUAGE plpgsql AS $$"
                                        + " BEGIN UPDATE stock SET quantity = 0; RETURN NEW; END $$;"
                                        + " CREATE TRIGGER clear AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION clear();",
                                "CREATE PROCEDURE empty(p_epoch bigint) LANGUAGE sql AS $$ UPDATE stock SET quantity = 0 $$;"),
                        Optional.empty());

        assertThat(result.findings()).hasSize(2);
        assertThat(result.findings().get(0).message()).contains("its target stock does not expose writer_epoch");
        assertThat(result.findings().get(1).remedy())
                .hasValue("Write to inventory directly, because stock does not expose writer_epoch.");
    }

    @Test
    void fixGivesInstructionsIfNoEditHelps() {
        // Oracle binds by position, so a second :2 in the text would need another value after USING.
        Finding finding = Examples.in("oracle").scriptResult("""
                        CREATE PROCEDURE p (sku VARCHAR2) AS BEGIN
                          EXECUTE IMMEDIATE 'UPDATE inventory SET quantity = 0 WHERE sku = :1' USING sku;
                        END;
                        /
                        """).findings().get(0);
        assertThat(finding.edits()).isEmpty();
        assertThat(finding.remedy().orElseThrow()).startsWith("Add to its condition");
    }

    private static String fix(Examples dialect, String script) {
        return dialect.scriptResult(script).findings().get(0).remedy().orElseThrow();
    }
}
