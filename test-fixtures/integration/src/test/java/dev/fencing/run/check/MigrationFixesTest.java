package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.finding.Finding;
import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.H2Server;
import dev.fencing.fixtures.database.MySqlServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.report.ReportedFinding;
import dev.fencing.sql.tables.TableOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** After its printed fix, a migration passes the check, and Flyway stores what it does without Fencing. */
final class MigrationFixesTest {

    private static final String TABLES = "stock:-:TRANSACTION";
    private static final String LATER = "~/db/migration/V3__later.sql";
    private static final String SCHEMA = """
            CREATE TABLE shop (id INT PRIMARY KEY);
            CREATE TABLE stock (id INT PRIMARY KEY, qty INT, shop_id INT, FOREIGN KEY (shop_id) REFERENCES shop (id) ON DELETE CASCADE);
            INSERT INTO shop VALUES (1), (2);
            INSERT INTO stock VALUES (11, 5, 1), (12, 5, 2);
            """;

    // The brackets mark the places for the printed lines.
    private static final String PLAIN = "[UPDATE stock SET qty = 0;]";
    private static final String CASCADE = "[DELETE FROM shop WHERE id = 2;]";
    private static final String COPY = "[INSERT INTO stock SELECT id, 0, id FROM shop;]";

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    void onPostgreSql() throws Exception {
        try (DatabaseServer server = PostgreSqlServer.start()) {
            assertThat(follow(
                            server,
                            PLAIN,
                            CASCADE,
                            COPY,
                            "DO $$ BEGIN IF EXISTS (SELECT 1 FROM shop) THEN [UPDATE stock SET qty = 0;] END IF; END $$;",
                            "DO $$ BEGIN [EXECUTE 'UPDATE stock SET qty = 0';] END $$;",
                            "[PREPARE step (int) AS UPDATE stock SET qty = $1; EXECUTE step (0);]"))
                    .isEqualTo(6);
        }
    }

    @Test
    @Tag("servers")
    void onMySql() throws Exception {
        try (DatabaseServer server = MySqlServer.start()) {
            // The cascade passes MySQL's guards.
            assertThat(follow(
                            server,
                            PLAIN,
                            CASCADE,
                            COPY,
                            "[SET @step = IF(1 > 0, 'UPDATE stock SET qty = 0', 'DO 0');\nPREPARE step FROM @step;\nEXECUTE step;]",
                            "SET @step = 'UPDATE stock SET qty = 0'; [PREPARE step FROM @step;\nEXECUTE step;]"))
                    .isEqualTo(4);
        }
    }

    @Test
    @Tag("slow")
    void onH2() throws Exception {
        try (DatabaseServer server = H2Server.start()) {
            assertThat(follow(server, CASCADE)).isOne();
        }
    }

    /** Follows each fix without and with guards, and returns how many migrations the guards have refused before. */
    private int follow(DatabaseServer server, String... migrations) throws IOException {
        GuardDialect dialect = GuardDialect.named(server.dialect());
        String guards = dialect.asScript(
                dialect.install(GuardedTable.of(TableOptions.parse(TABLES, "")).get(0), GuardVersion.CURRENT));
        TemporaryProject project = new TemporaryProject(folder)
                .with("~/db/migration/V1__tables.sql", SCHEMA)
                .with("src/main/java/Shop.java", "class Shop {}");
        int refused = 0;
        for (String migration : migrations) {
            String original = migration.replaceAll("[\\[\\]]", "\n");
            String control = migrate(
                    server, project.with("~/db/migration/V2__guards.sql", "").with(LATER, original));
            for (String installed : List.of("", guards)) {
                project.with("~/db/migration/V2__guards.sql", installed).with(LATER, original);
                List<Finding> findings = check(server, project);
                assertThat(findings).as(migration).hasSize(1);
                String fix = findings.get(0).remedy().orElseThrow();
                assertThat(fix).contains("fencing:allow").doesNotContain("epoch");
                String comment = fix.replaceFirst("(?s).*(-- fencing:allow.*?\n).*", "$1")
                        .replace("<reason>", "no worker runs");
                List<String> lines =
                        fix.lines().filter(line -> line.startsWith("    ")).toList();
                if (!lines.isEmpty()) {
                    assertThatThrownBy(() -> migrate(server, project))
                            .as(migration)
                            .hasStackTraceContaining("Fenced out:");
                    refused++;
                }

                project.with(
                        LATER,
                        migration
                                .replace("[", "\n" + (lines.isEmpty() ? "" : lines.get(0)) + "\n" + comment)
                                .replace("]", "\n" + (lines.size() < 2 ? "" : lines.get(1))));

                assertThat(check(server, project)).as(migration).isEmpty();
                assertThat(migrate(server, project)).as(migration).isEqualTo(control);
            }
        }
        return refused;
    }

    private static List<Finding> check(DatabaseServer server, TemporaryProject project) {
        return project.config().withTables(TABLES, "").withDialect(server.dialect()).check().findings().stream()
                .map(ReportedFinding::finding)
                .toList();
    }

    private static String migrate(DatabaseServer server, TemporaryProject project) {
        var database = new DriverManagerDataSource(server.url());
        Flyway flyway = Flyway.configure()
                .dataSource(database)
                .cleanDisabled(false)
                .locations("filesystem:" + project.resources().resolve("db/migration"))
                .load();
        flyway.clean();
        flyway.migrate();
        return new JdbcTemplate(database)
                .queryForList("SELECT * FROM stock ORDER BY id")
                .toString();
    }
}
