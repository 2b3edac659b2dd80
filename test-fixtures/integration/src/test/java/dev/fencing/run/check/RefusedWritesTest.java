package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.H2Server;
import dev.fencing.fixtures.database.MariaDbServer;
import dev.fencing.fixtures.database.MySqlServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.fixtures.projects.RealTools;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.check.complete.RefusedWrites;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** A write is reported if the guards refuse it, and the printed lines let it pass. */
@Tag("slow")
final class RefusedWritesTest {

    private static final String TABLES = "wallet:-:TRANSACTION,inventory";
    private static final String ALLOW = "-- fencing:allow-file wallet, inventory because the workers are stopped\n";
    private static final String SCHEMA = """
            CREATE TABLE wallet (id INT PRIMARY KEY, balance INT);
            CREATE TABLE inventory (id INT PRIMARY KEY, quantity INT, writer_epoch BIGINT DEFAULT 0 NOT NULL);
            INSERT INTO wallet VALUES (1, 0);
            INSERT INTO inventory VALUES (1, 0, 5);
            """;
    private static final String WRITE = "UPDATE wallet SET balance = balance + 1;\n";

    /** A file with a write. {@code BEFORE} and {@code AFTER} stand for the printed lines. */
    private record Layout(String path, String text) {

        static Layout sql(String path, String write) {
            return new Layout(path, ALLOW + "BEFORE\n" + write + "\nAFTER\n");
        }
    }

    private static final List<Layout> LAYOUTS = List.of(
            Layout.sql("~/db/migration/V3__later.sql", WRITE),
            Layout.sql("~/db/migration/V3__later.sql", "UPDATE inventory SET quantity = 1;"),
            Layout.sql("~/db/migration/V3__later.sql", "DELETE FROM inventory;"),
            Layout.sql("~/db/migration/V4__without_transaction.sql", WRITE),
            Layout.sql("~/db/migration/R__seed.sql", "INSERT INTO wallet VALUES (2, 0);"),
            Layout.sql("~/db/migration/afterMigrate.sql", WRITE),
            Layout.sql("~/data.sql", WRITE),
            Layout.sql("src/test/resources/db/migration/V900__samples.sql", WRITE),
            new Layout(
                    "~/db/changelog/seed.sql",
                    "--liquibase formatted sql\n--changeset ann:3\nBEFORE\n" + ALLOW + WRITE + "AFTER\n"),
            new Layout("~/db/changelog/seed.xml", """
                    <databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                        xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                        xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
                            http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-latest.xsd">
                      <changeSet id="3" author="ann" runInTransaction="false">
                        BEFORE
                        <!-- fencing:allow wallet because the workers are stopped -->
                        <delete tableName="wallet"/>
                        AFTER
                      </changeSet>
                    </databaseChangeLog>
                    """),
            new Layout("~/db/changelog/seed.yaml", """
                    databaseChangeLog:
                      - changeSet:
                          id: 3
                          author: ann
                          changes:
                            BEFORE
                            # fencing:allow wallet because the workers are stopped
                            - insert: {tableName: wallet, columns: [{column: {name: id, valueNumeric: 2}}]}
                            AFTER
                    """));

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            postgresql | SET LOCAL fencing.non_job = on; DELETE FROM wallet                                      | 0
            postgresql | SELECT set_config('fencing.epoch', '7', true); DELETE FROM wallet                       | 0
            postgresql | DELETE FROM wallet; SET LOCAL fencing.non_job = on                                      | 1
            postgresql | SET fencing.non_job TO 'on'; RESET fencing.non_job; DELETE FROM wallet                  | 1
            postgresql | SET LOCAL fencing.non_job = on; COMMIT; DELETE FROM wallet                              | 1
            postgresql | /* SET LOCAL fencing.non_job = on; */ DELETE FROM wallet                                | 1
            postgresql | SET @fencing_non_job = 1; DELETE FROM wallet                                            | 1
            postgresql | DO $$ BEGIN PERFORM set_config('fencing.non_job', 'on', true); DELETE FROM wallet; END $$ | 0
            postgresql | DO $$ BEGIN DELETE FROM wallet; END $$                                                  | 1
            postgresql | CREATE FUNCTION f() RETURNS void LANGUAGE sql AS $$ DELETE FROM wallet $$               | 0
            postgresql | ALTER TABLE wallet DISABLE TRIGGER USER; TRUNCATE wallet; ALTER TABLE wallet ENABLE TRIGGER USER | 0
            postgresql | SET LOCAL fencing.non_job = on; TRUNCATE wallet                                         | 1
            postgresql | SET LOCAL fencing.non_job = on; UPDATE inventory SET writer_epoch = 9                   | 1
            postgresql | UPDATE inventory SET writer_epoch = writer_epoch + 1                                    | 0
            postgresql | UPDATE inventory SET writer_epoch = 0                                                   | 1
            postgresql | INSERT INTO inventory VALUES (2, 0, 0)                                                  | 0
            postgresql | INSERT INTO inventory VALUES (1, 0, 0) ON CONFLICT (id) DO UPDATE SET quantity = 0      | 1
            postgresql | CREATE VIEW purse AS SELECT * FROM wallet; DELETE FROM purse                            | 1
            mysql      | TRUNCATE wallet                                                                         | 0
            mysql      | REPLACE INTO inventory VALUES (1, 0, 0)                                                 | 1
            mysql      | SET @fencing_non_job = 1; DELETE FROM wallet; SET @fencing_non_job = NULL; DELETE FROM inventory | 1
            """)
    void followsTheSession(String dialect, String sql, int refused) throws IOException {
        assertThat(refused(flyway(folder, dialect).with("~/db/migration/V3__later.sql", ALLOW + sql + ";\n")))
                .hasSize(refused);
    }

    @Test
    void reportsOnlyWhatIsAcceptedAndRunsAfterTheGuards() throws IOException {
        TemporaryProject project = flyway(folder, "postgresql")
                .with("~/db/migration/V1_1__earlier.sql", ALLOW + WRITE)
                .with("~/db/migration/V3__not_allowed.sql", WRITE)
                .with("~/data-h2.sql", ALLOW + WRITE)
                .with("src/test/resources/db/migration/V900__samples.sql", WRITE)
                .with("src/test/resources/config/application.properties", "fencing.test.allow-fixtures=true");

        assertThat(refused(project)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql", "h2"})
    void underObservingGuardsOnlyWhatRunsAgainIsReported(String dialect) throws IOException {
        TemporaryProject project = new TemporaryProject(folder)
                .with("~/db/migration/V1__init.sql", SCHEMA)
                .with(
                        "~/db/migration/V2__observe.sql",
                        GuardDialect.named(dialect).asScript(guards(dialect, GuardVersion.OBSERVING)))
                .with("~/db/migration/V3__once.sql", ALLOW + WRITE)
                .with("~/db/migration/R__seed.sql", ALLOW + WRITE);

        assertThat(refused(project)).singleElement().satisfies(finding -> {
            assertThat(finding.path()).endsWith("R__seed.sql");
            assertThat(finding.message()).endsWith("once they enforce.");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql", "h2"})
    void theAdviceInAGuardsMessageDeclaresNothing(String dialect) throws IOException {
        String guards = GuardDialect.named(dialect).asScript(guards(dialect));

        assertThat(refused(flyway(folder, dialect).with("~/db/migration/V2__fencing.sql", ALLOW + guards + WRITE)))
                .hasSize(1);
    }

    @Test
    void reportsAJavaMigration() throws IOException {
        TemporaryProject project = flyway(folder, "postgresql").with("src/main/java/db/migration/V3__Clear.java", """
                package db.migration;
                public class V3__Clear extends org.flywaydb.core.api.migration.BaseJavaMigration {
                    @dev.fencing.annotations.UnfencedWriteAllowed(tables = "wallet", reason = "the workers are stopped")
                    public void migrate(org.flywaydb.core.api.migration.Context context) throws Exception {
                        context.getConnection().createStatement().executeUpdate("DELETE FROM wallet");
                    }
                }
                """);

        assertThat(refused(project))
                .extracting(Finding::path)
                .singleElement()
                .asString()
                .endsWith("V3__Clear.java");
    }

    @Test
    void namesTheFilesThatNewGuardsBreak() throws IOException {
        TemporaryProject project = flyway(folder, "postgresql")
                .with("~/application-dev.properties", "spring.flyway.locations=classpath:db/migration,classpath:db/dev")
                .with("~/db/dev/V800__demo.sql", WRITE)
                .with("~/db/migration/R__seed.sql", WRITE)
                .with("~/db/migration/R__marked.sql", "SET LOCAL fencing.non_job = on;\n" + WRITE)
                .with("~/db/migration/afterMigrate.sql", WRITE)
                .with("~/data.sql", WRITE)
                .with("src/test/resources/db/migration/V1_5__early.sql", WRITE)
                .with("src/test/resources/db/migration/V900__samples.sql", WRITE);

        List<String> steps = RefusedWrites.byNewGuards(
                project.config().build(),
                TableOptions.parse(TABLES, ""),
                List.of("postgresql"),
                List.of(project.resources().resolve("db/migration/V2__fencing.sql")));

        assertThat(steps)
                .allMatch(step -> step.contains("fencing.non_job"))
                .extracting(step -> step.lines().findFirst().orElseThrow().replaceAll(".*/|\\.$", ""))
                .containsExactlyInAnyOrder(
                        "V800__demo.sql", "R__seed.sql", "afterMigrate.sql", "data.sql", "V900__samples.sql");
    }

    @Test
    void thePrintedLinesLetALaterVersionPassOnH2() throws Exception {
        try (DatabaseServer server = H2Server.start()) {
            assertFixed(server, "h2", LAYOUTS.get(0), folder);
        }
    }

    @Test
    void theFirstFixOfAnUnfencedWriteIsEnoughOnH2() throws Exception {
        try (DatabaseServer server = H2Server.start()) {
            assertFirstFixIsEnough(server, "h2", folder);
        }
    }

    @Test
    void theFirstFixHasNoStatementForAWriteThatPassesTheGuards() throws IOException {
        TemporaryProject project = flyway(folder, "postgresql")
                .with("~/db/migration/V3__later.sql", WRITE + "SET LOCAL fencing.non_job = on;\n" + WRITE);

        assertThat(findings(project)).map(finding -> lines(finding).size()).containsExactly(1, 0);
    }

    @Tag("servers")
    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb", "mysql", "h2"})
    void thePrintedLinesLetEveryWritePass(String dialect) throws Exception {
        try (DatabaseServer server = switch (dialect) {
            case "postgresql" -> PostgreSqlServer.start();
            case "mariadb" -> MariaDbServer.start();
            case "mysql" -> MySqlServer.start();
            default -> H2Server.start();
        }) {
            for (int i = 0; i < LAYOUTS.size(); i++) {
                assertFixed(server, dialect, LAYOUTS.get(i), folder.resolve("layout" + i));
            }

            assertFirstFixIsEnough(server, dialect, folder.resolve("first"));

            // The remedy for a migration that several databases share.
            TemporaryProject project =
                    flyway(folder.resolve("shared"), dialect).with("~/db/migration/V3__later.sql", ALLOW + WRITE);
            List<String> lines = lines(refused(project).get(0));
            project.with("~/db/migration/beforeEachMigrate.sql", lines.get(0))
                    .with("~/db/migration/afterEachMigrate.sql", lines.size() > 1 ? lines.get(1) : "");
            assertThat(refused(project)).isEmpty();
            apply(server, dialect, project, "");
        }
    }

    private static void assertFirstFixIsEnough(DatabaseServer server, String dialect, Path folder) throws Exception {
        String path = "~/db/migration/V3__later.sql";
        for (String write : List.of(WRITE, "UPDATE inventory SET quantity = 0;\n")) {
            TemporaryProject project = flyway(folder, dialect).with(path, write);
            Finding error = findings(project).get(0);
            String comment = error.remedy()
                    .orElseThrow()
                    .replaceFirst("(?s).*(-- fencing:allow.*?\n).*", "$1")
                    .replace("<reason>", "the workers are stopped");
            List<String> lines = lines(error);

            project.with(path, lines.get(0) + "\n" + comment + write + (lines.size() > 1 ? lines.get(1) : ""));

            assertThat(findings(project)).isEmpty();
            apply(server, dialect, project, path);
        }
    }

    private static void assertFixed(DatabaseServer server, String dialect, Layout layout, Path folder)
            throws Exception {
        TemporaryProject project =
                layout.path().contains("changelog") ? liquibase(folder, dialect, layout) : flyway(folder, dialect);
        project.with("~/db/migration/V4__without_transaction.sql.conf", "executeInTransaction=false")
                .with(layout.path(), layout.text().replaceAll("BEFORE|AFTER", ""));
        List<Finding> findings = refused(project);
        assertThat(findings).as(layout.toString()).hasSize(1);
        assertThat(catchThrowable(() -> apply(server, dialect, project, layout.path())))
                .as(layout.toString())
                .hasStackTraceContaining("Fenced out:");

        List<String> lines = lines(findings.get(0));
        if (!layout.path().startsWith("src/test")) {
            project.with(layout.path(), layout.text().replaceAll("BEFORE|AFTER|.*fencing:allow.*", ""));
            assertThat(findings(project))
                    .as("without the allowance: %s", layout)
                    .map(RefusedWritesTest::lines)
                    .contains(lines);
        }
        project.with(
                layout.path(),
                layout.text().replace("BEFORE", lines.get(0)).replace("AFTER", lines.size() > 1 ? lines.get(1) : ""));

        assertThat(refused(project)).as(layout.toString()).isEmpty();
        apply(server, dialect, project, layout.path());
    }

    private static List<String> lines(Finding finding) {
        return finding.remedy()
                .orElseThrow()
                .lines()
                .filter(line -> line.startsWith("    "))
                .map(String::strip)
                .toList();
    }

    private static void apply(DatabaseServer server, String dialect, TemporaryProject project, String path)
            throws Exception {
        DataSource database = new DriverManagerDataSource(server.url());
        for (String table : List.of("wallet", "inventory", "history", "DATABASECHANGELOG", "DATABASECHANGELOGLOCK")) {
            new JdbcTemplate(database)
                    .execute("DROP TABLE IF EXISTS "
                            + (table.equals("history") && dialect.equals("h2") ? "\"history\"" : table));
        }
        if (path.contains("changelog")) {
            RealTools.liquibase(database, "update", project.resources(), "master.yaml");
            return;
        }
        Flyway.configure()
                .dataSource(database)
                .table("history")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .locations(
                        "filesystem:" + project.resources().resolve("db/migration"),
                        "filesystem:" + project.folder().resolve("src/test/resources/db/migration"))
                .load()
                .migrate();
        if (path.endsWith("data.sql")) {
            new ResourceDatabasePopulator(
                            new FileSystemResource(project.resources().resolve("data.sql")))
                    .execute(database);
        }
    }

    private static List<Finding> refused(TemporaryProject project) {
        return findings(project).stream()
                .filter(finding -> finding.rule() == Rule.RefusedWrite)
                .toList();
    }

    private static List<Finding> findings(TemporaryProject project) {
        return project.config().withTables(TABLES, "").check().findings().stream()
                .map(ReportedFinding::finding)
                .toList();
    }

    private static TemporaryProject flyway(Path folder, String dialect) throws IOException {
        return new TemporaryProject(folder)
                .with("~/db/migration/V1__init.sql", SCHEMA)
                .with(
                        "~/db/migration/V2__fencing.sql",
                        GuardDialect.named(dialect).asScript(guards(dialect)));
    }

    private static TemporaryProject liquibase(Path folder, String dialect, Layout layout) throws IOException {
        String splitting = dialect.equals("postgresql")
                ? "splitStatements:false"
                : "endDelimiter:" + GuardDialect.named(dialect).delimiter();
        return new TemporaryProject(folder)
                .with(
                        "~/db/changelog/first.sql",
                        "--liquibase formatted sql\n--changeset ann:1\n" + SCHEMA + "--changeset ann:2 " + splitting
                                + "\n" + guards(dialect))
                .with("~/master.yaml", """
                        databaseChangeLog:
                          - include: {file: db/changelog/first.sql}
                          - include: {file: %s}
                        """.formatted(layout.path().substring(2)));
    }

    private static String guards(String dialect) {
        return guards(dialect, GuardVersion.CURRENT);
    }

    private static String guards(String dialect, GuardVersion version) {
        return GuardedTable.of(TableOptions.parse(TABLES, "")).stream()
                .map(table -> GuardDialect.named(dialect).install(table, version))
                .collect(Collectors.joining());
    }
}
