package dev.fencing.run.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.ConsoleReport;
import dev.fencing.report.Report;
import dev.fencing.report.WriteStatus;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.migration.MigratedProject;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The migrations before the lease table are old for a table with {@code requestsMayWrite}. */
@Tag("slow")
class LeaseHistoryTest extends MigratedProject {

    private static final String WRITE = "UPDATE account SET balance = 0;\n";
    private static final String LEASES = "CREATE TABLE fencing_lease (id VARCHAR(200) PRIMARY KEY);\n";

    @BeforeEach
    void declare() throws IOException {
        tables = "";
        dialect = "postgresql";
        write("src/main/java/Tables.java", """
                import dev.fencing.annotations.*;
                @FencedTable(value = "account", fence = Fence.TRANSACTION, requestsMayWrite = true) class Tables {}
                """);
        resource("db/migration/V1__init.sql", CREATE);
        resource("db/migration/V2__fill.sql", WRITE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "fencing.runtime.lease-table=ops.leases"})
    void theGeneratedMigrationStartsTheProtection(String setting) throws IOException {
        resource("application.properties", setting);
        assertThat(files()).containsExactly("V2__fill.sql");

        migrate("postgresql");
        Report report = project().check();
        assertThat(report.findings()).isEmpty();
        assertThat(report.writes()).containsOnlyKeys(WriteStatus.OLD);

        resource("db/migration/V4__later.sql", WRITE);
        resource("db/migration/R__seed.sql", WRITE);
        assertThat(files()).containsExactly("R__seed.sql", "V4__later.sql");
    }

    @ParameterizedTest
    @CsvSource({"spring.flyway.out-of-order=true", "fencing.runtime.lease-table=leases"})
    void nothingIsOldIfMigrationsRunLateOrTheTableIsNotTheRuntimes(String setting) throws IOException {
        resource("application.properties", setting);
        resource("db/migration/V3__leases.sql", LEASES);

        assertThat(files()).containsExactly("V2__fill.sql");
    }

    @Test
    void otherTablesStoredRoutinesAndTheMigrationItselfAreStillJudged() throws IOException {
        tables = "stock:-:TRANSACTION";
        resource("db/migration/V3__stock.sql", "CREATE TABLE stock (sku INT);");
        resource("db/migration/V4__empty.sql", "DELETE FROM stock;");
        resource("db/migration/V5__routine.sql", "CREATE PROCEDURE reset() AS $$ " + WRITE + " $$ LANGUAGE sql;");
        resource("db/migration/V6__leases.sql", LEASES + WRITE);

        assertThat(files()).containsExactly("V4__empty.sql", "V5__routine.sql", "V6__leases.sql");
    }

    @Test
    void onlyAnAllowanceThatWasNeverNeededIsUnused() throws IOException {
        String allowance = "-- fencing:allow account because no job runs during a deployment\n";
        resource("db/migration/V2__fill.sql", allowance + WRITE);
        resource("db/migration/V3__leases.sql", LEASES);
        resource("db/migration/V4__later.sql", allowance + "SELECT 1 FROM account;");

        assertThat(files()).containsExactly("V4__later.sql");
    }

    @Test
    void aNeedlessBaselineEntryGivesNoWarningAndAcceptsNoNewWrite() throws IOException {
        resource("db/migration/V3__unknown.sql", "UPDATE ${table} SET balance = 1; TRUNCATE account;");
        write("src/main/java/db/migration/V4__Repair.java", """
                package db.migration;
                public class V4__Repair extends org.flywaydb.core.api.migration.BaseJavaMigration {
                    org.springframework.jdbc.core.JdbcTemplate jdbc;
                    public void migrate(org.flywaydb.core.api.migration.Context context) { jdbc.update("DELETE FROM account"); }
                }""");
        assertThat(files()).contains("V2__fill.sql", "V3__unknown.sql", "V4__Repair.java");
        baseline();
        resource("db/migration/V5__leases.sql", LEASES);

        assertThat(ConsoleReport.of(project().check())).allMatch(each -> each.level() == ConsoleReport.Level.INFO);

        resource("db/migration/V6__again.sql", WRITE);
        assertThat(files()).containsExactly("V6__again.sql");
    }

    @Test
    void aNewBaselineListsNoOldWrite() throws IOException {
        resource("db/migration/V3__leases.sql", LEASES);
        resource("db/migration/R__seed.sql", WRITE);
        baseline();

        assertThat(Files.readString(folder.resolve("fencing-baseline.json")))
                .contains("R__seed")
                .doesNotContain("V2__fill");
        assertThat(files()).isEmpty();
    }

    @Test
    void aChangeSetIsOldOnlyIfTheGeneratedChangelogListsIt() throws IOException {
        Files.delete(folder.resolve(RESOURCES + "db/migration/V1__init.sql"));
        Files.delete(folder.resolve(RESOURCES + "db/migration/V2__fill.sql"));
        resource("db/changelog/db.changelog-master.yaml", "databaseChangeLog:\n- includeAll: {path: db/changes}\n");
        String old = "--liquibase formatted sql\n--changeset ann:1\n" + CREATE + "--changeset ann:2\n" + WRITE;
        resource("db/changes/1-account.sql", old);
        resource("application.properties", "fencing.runtime.lease-table=fencing_lease");
        migrate("postgresql");
        assertThat(files()).isEmpty();

        resource("db/changes/1-account.sql", old + "--changeset ann:3\n" + WRITE);
        assertThat(project().check().errors()).isOne();
    }

    @Test
    void aChangeSetOfYourOwnForTheLeaseTableMakesNothingOld() throws IOException {
        resource("db/migration/V2__fill.sql", "");
        resource("db/changelog/db.changelog-master.yaml", "databaseChangeLog:\n- includeAll: {path: db/changes}\n");
        resource(
                "db/changes/1-account.sql",
                "--liquibase formatted sql\n--changeset ann:1\n" + WRITE + "--changeset ann:2\n" + LEASES);

        assertThat(files()).containsExactly("1-account.sql");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    mysql      | CREATE EVENT reset ON SCHEDULE EVERY 1 DAY DO UPDATE account SET balance = 0;
    postgresql | SELECT cron.schedule('0 3 * * *', 'UPDATE account SET balance = 0');
    """)
    void whatAnOldMigrationSchedulesIsStillJudged(String database, String sql) throws IOException {
        dialect = database;
        resource("db/migration/V3__nightly.sql", sql);
        resource("db/migration/V4__leases.sql", LEASES);

        assertThat(files()).containsExactly("V3__nightly.sql");
    }

    @Test
    void anExpiredAllowanceBesideAnOldWriteHidesNoOtherError() throws IOException {
        tables = "stock";
        resource("db/migration/V1__init.sql", CREATE + "CREATE TABLE stock (sku INT, writer_epoch BIGINT NOT NULL);");
        resource(
                "db/migration/V2__fill.sql",
                WRITE + "-- fencing:allow stock until 2020-01-01 because no job runs yet\n"
                        + "ALTER TABLE stock DROP COLUMN writer_epoch;");
        resource("db/migration/V3__leases.sql", LEASES);

        assertThat(findings(project())).singleElement().asString().contains("V2__fill.sql", "InvalidAllowance");
    }

    private void baseline() {
        BaselineRun.write(List.of(ModuleConfig.alone(project().build())), line -> {});
    }

    private List<String> files() {
        return project().check().findings().stream()
                .map(each -> each.finding().path().replaceFirst(".*/", ""))
                .toList();
    }
}
