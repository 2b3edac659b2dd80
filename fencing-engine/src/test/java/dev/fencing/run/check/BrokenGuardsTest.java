package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Rule;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.migration.MigratedProject;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BrokenGuardsTest extends MigratedProject {

    private static final String LATER = "db/migration/V3__later.sql";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            postgresql        | drops the guard zz_fencing_guard_update | DROP TRIGGER zz_fencing_guard_update ON account
            postgresql        | drops the guard zz_fencing_guard_delete | drop trigger if exists "zz_fencing_guard_delete" on public.account
            postgresql        | drops the function                      | DROP FUNCTION fencing_guard_account() CASCADE
            postgresql        | replaces the function                   | CREATE OR REPLACE FUNCTION fencing_guard_account() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NEW; END $$
            postgresql        | changes the definition                  | CREATE OR REPLACE TRIGGER zz_fencing_guard_update BEFORE UPDATE ON account FOR EACH ROW WHEN (false) EXECUTE FUNCTION fencing_guard_account()
            postgresql        | disables the guard zz                   | ALTER TABLE account DISABLE TRIGGER zz_fencing_guard_insert
            postgresql        | disables the guards                     | ALTER TABLE ONLY account DISABLE TRIGGER USER
            postgresql        | disables the guards                     | ALTER TABLE account ADD COLUMN note TEXT, DISABLE TRIGGER USER
            postgresql        | disables the guards                     | DO $$ BEGIN EXECUTE 'ALTER TABLE account DISABLE TRIGGER ALL'; END $$
            postgresql        | disables the guard zz                   | ALTER TABLE account ENABLE REPLICA TRIGGER zz_fencing_guard_update
            postgresql        | disables the guards                     | ALTER TABLE account DISABLE TRIGGER ALL; ALTER TABLE account ENABLE TRIGGER zz_fencing_guard_update
            postgresql        | drops the table                         | DROP TABLE account; CREATE TABLE account (id BIGINT)
            postgresql        | renames the table                       | ALTER TABLE account RENAME TO old; CREATE TABLE account (id BIGINT)
            mysql-connector-j | drops the guard                         | DROP TRIGGER `fencing_guard_account_update`
            mysql-connector-j | renames the table                       | CREATE TABLE fresh LIKE account; RENAME TABLE account TO old, fresh TO account
            h2                | drops the guard                         | DROP TRIGGER IF EXISTS FENCING_GUARD_ACCOUNT_INSERT
            """)
    void isReportedUntilTheGuardsAreRegenerated(String driver, String message, String sql) throws IOException {
        guarded(driver);
        resource(LATER, "-- a repair\n" + sql + ";");

        assertThat(broken()).singleElement().satisfies(finding -> {
            assertThat(finding.place().toString()).startsWith(RESOURCES + LATER + ":2:");
            assertThat(finding.finding().message()).contains(message);
        });

        assertThat(migrate(driver).written()).hasSize(1);
        assertThat(broken()).isEmpty();
        assertThat(migrate(driver).written()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE account DISABLE TRIGGER USER; ALTER TABLE account ENABLE TRIGGER USER",
                "ALTER TABLE account DISABLE TRIGGER ALL; ALTER TABLE account ENABLE TRIGGER ALL",
                "ALTER TABLE account ENABLE ALWAYS TRIGGER zz_fencing_guard_update",
                "ALTER TABLE account DISABLE TRIGGER audit; DROP TRIGGER audit ON account",
                "ALTER TABLE other DISABLE TRIGGER ALL; DROP TRIGGER zz_fencing_guard_update ON other",
                "ALTER TABLE account RENAME TO old; ALTER TABLE old RENAME TO account",
                "CREATE TABLE IF NOT EXISTS account (id BIGINT)",
                "DROP TABLE account"
            })
    void guardsThatRemainOrHaveNoTableAreNotReported(String sql) throws IOException {
        guarded("postgresql");
        resource(LATER, sql + ";");

        assertThat(broken()).isEmpty();
    }

    @Test
    void undoScriptsAreNotReported() throws IOException {
        guarded("postgresql");
        resource("db/migration/U2__fencing.sql", guards(project(), "postgresql").undo());

        assertThat(findings(project())).isEmpty();
    }

    @Test
    void aLaterMigrationOrACallbackRestores() throws IOException {
        guarded("postgresql");
        resource(LATER, "ALTER TABLE account DISABLE TRIGGER USER;");
        resource("db/migration/V4__again.sql", "ALTER TABLE account ENABLE TRIGGER USER;");
        assertThat(broken()).isEmpty();

        resource("db/migration/V5__drop.sql", "DROP FUNCTION fencing_guard_account CASCADE;");
        assertThat(broken()).hasSize(1);
        resource(
                "db/migration/afterMigrate.sql", guards(project(), "postgresql").install());
        assertThat(broken()).isEmpty();
    }

    @Test
    void liquibaseIsCheckedForEachDatabaseAndRollbacksAreNotReported() throws IOException {
        resource("db/master.xml", "<databaseChangeLog><includeAll path='db/changes'/></databaseChangeLog>");
        resource("db/changes/1.sql", CREATE);
        migrate("mysql-connector-j", "h2");
        resource("db/changes/3.xml", """
                <databaseChangeLog>
                  <changeSet id="1" author="a">
                    <sql>SELECT 1</sql>
                    <rollback>DROP TRIGGER fencing_guard_account_delete</rollback>
                  </changeSet>
                  <changeSet id="2" author="a" dbms="!h2">
                    <sql>DROP TRIGGER fencing_guard_account_update</sql>
                  </changeSet>
                </databaseChangeLog>
                """);

        assertThat(findings(project())).containsExactly(RESOURCES + "db/changes/3.xml:7:10 BrokenGuard");

        assertThat(migrate("mysql-connector-j", "h2").written())
                .singleElement()
                .satisfies(file -> assertThat(file).content().doesNotContain("dbms:h2"));
        assertThat(findings(project())).isEmpty();
    }

    @Test
    void liquibaseChangesDisableAndEnableAGuard() throws IOException {
        resource("db/master.xml", "<databaseChangeLog><includeAll path='db/changes'/></databaseChangeLog>");
        resource("db/changes/1.sql", CREATE);
        migrate("postgresql");
        String changelog = """
                <databaseChangeLog>
                  <changeSet id="1" author="a">
                    <disableTrigger triggerName="audit"/>
                    <disableTrigger tableName="account" triggerName="zz_fencing_guard_update"/>
                    <enableTrigger tableName="account" triggerName="ENABLED"/>
                  </changeSet>
                </databaseChangeLog>
                """;

        resource("db/changes/3.xml", changelog.replace("ENABLED", "audit"));
        assertThat(findings(project())).containsExactly(RESOURCES + "db/changes/3.xml:4:5 BrokenGuard");

        resource("db/changes/3.xml", changelog.replace("ENABLED", "zz_fencing_guard_update"));
        assertThat(findings(project())).isEmpty();
    }

    @Test
    void onlyWritesBeforeTheFirstGuardsAreExempt() throws IOException {
        resource("db/migration/V1.1__seed.sql", "INSERT INTO account VALUES (1, 0);");
        resource("db/migration/V1__init.sql", CREATE);
        assertThat(findings(project())).hasSize(1);
        migrate("postgresql");
        resource(LATER, "INSERT INTO account VALUES (2, 0);");

        assertThat(findings(project())).containsExactly(RESOURCES + LATER + ":1:1 UnfencedWrite");
    }

    @ParameterizedTest
    @CsvSource({
        "postgresql, db/migration/V1__init.sql",
        "mysql-connector-j, db/migration/V1__init.sql",
        "h2, db/migration/V1__init.sql",
        "postgresql, schema.sql"
    })
    void theGuardsOfTheOldFenceAreReportedUntilTheyAreReplaced(String driver, String schema) throws IOException {
        resource(schema, CREATE);
        tables = "account";
        migrate(driver);
        assertThat(broken()).isEmpty();

        tables = "account:-:TRANSACTION";
        assertThat(broken())
                .singleElement()
                .satisfies(each -> assertThat(each.finding().message()).contains("are for the epoch predicate"));
        migrate(driver);
        assertThat(broken()).isEmpty();
    }

    @Test
    void soAreThoseOfAFencedTransaction() throws IOException {
        guarded("postgresql");
        tables = "account";

        assertThat(broken())
                .singleElement()
                .satisfies(each -> assertThat(each.finding().message()).contains("are for Fence.TRANSACTION"));
    }

    private void guarded(String driver) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        migrate(driver);
    }

    private List<ReportedFinding> broken() {
        return project().check().findings().stream()
                .filter(finding -> finding.rule() == Rule.BrokenGuard)
                .toList();
    }
}
