package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.H2Server;
import dev.fencing.fixtures.database.MariaDbServer;
import dev.fencing.fixtures.database.MySqlServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.JobTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The commands find the shared counter of a queue, report it if it is behind, and never leave it behind. */
@Timeout(300)
@Tag("slow")
final class SharedCounterCommandsTest {

    @AutoClose
    private static DatabaseServer postgres;

    @TempDir
    Path folder;

    private JdbcTemplate jdbc;

    @BeforeAll
    static void start() throws Exception {
        postgres = PostgreSqlServer.start();
        new JdbcTemplate(pool(postgres)).execute("CREATE ROLE clerk");
    }

    @BeforeEach
    void createTables() throws IOException {
        jdbc = new JdbcTemplate(pool(postgres));
        jdbc.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO clerk");
        fill(postgres);
        buildQueueWith("\"job_epoch\"");
    }

    @Test
    void aCounterThatIsBehindIsReportedWithItsRepair() throws Exception {
        assertReportedAndRepaired(postgres);
    }

    @Test
    void withoutSourcesTheUsualCounterIsCompared() throws Exception {
        Files.delete(folder.resolve("src/Shop.java"));

        assertThat(run(postgres.url(), "verify-database", "--fail-on=warning"))
                .startsWith("0 ")
                .contains("The shared counter job_epoch is at 1", "setval");
    }

    @Test
    void theRepairAlsoWorksOnATable() throws Exception {
        try (DatabaseServer mariaDb = MariaDbServer.start();
                DatabaseServer h2 = H2Server.start()) {
            for (DatabaseServer server : List.of(mariaDb, h2)) {
                fill(server);
                assertReportedAndRepaired(server);
                assertResetLetsTheQueueWork(server, "job_epoch");
            }
        }
    }

    @Test
    @Tag("servers")
    void theRepairAlsoWorksOnMySql() throws Exception {
        try (DatabaseServer server = MySqlServer.start()) {
            fill(server);
            assertReportedAndRepaired(server);
            assertResetLetsTheQueueWork(server, "job_epoch");
        }
    }

    @Test
    void epochsOfOtherCountersAreNotCompared() {
        jdbc.execute("SELECT setval('job_epoch', 50)");
        jdbc.update(
                "INSERT INTO fencing_lease (id, status, run_at, lease_epoch) VALUES ('hourly', 'done', now(), 900)");

        assertThat(run(postgres.url(), "verify-database")).startsWith("0 ").doesNotContain("counter");
    }

    @Test
    void aCounterThatMayNotBeReadIsNamed() {
        assertThat(run(asClerk(), "verify-database")).contains("job_epoch was not compared", "Grant SELECT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"ticks\"", "NAME"})
    void aResetFindsTheCounterInTheSources(String argument) throws Exception {
        jdbc.execute("CREATE SEQUENCE ticks START 50");
        buildQueueWith(argument);

        assertResetLetsTheQueueWork(postgres, "ticks");
    }

    @Test
    void aResetWithoutSourcesMovesTheUsualCounter() throws Exception {
        Files.delete(folder.resolve("src/Shop.java"));

        assertResetLetsTheQueueWork(postgres, "job_epoch");
    }

    @Test
    void aResetRefusesIfTheCounterIsNamedAtRunTime() throws Exception {
        buildQueueWith("System.getenv(\"COUNTER\")");

        assertThat(run(postgres.url(), "reset-epochs", "--apply"))
                .startsWith("2 ")
                .contains("only at run time");
        assertUnchanged();
        assertResetLetsTheQueueWork(postgres, "job_epoch", "--shared-counter=jobs:job_epoch");
    }

    @Test
    void thePreviewAndTheResetNameEachMissingPrivilege() {
        jdbc.execute("GRANT SELECT ON ALL TABLES IN SCHEMA public TO clerk; GRANT UPDATE ON jobs TO clerk;"
                + " GRANT USAGE, SELECT, UPDATE ON job_epoch TO clerk");

        for (String[] options : List.of(new String[0], new String[] {"--apply"})) {
            assertThat(run(asClerk(), "reset-epochs", options))
                    .startsWith("1 ")
                    .contains("owner of the sequence job_epoch", "UPDATE on stock", "INSERT on fencing_lease")
                    .doesNotContain("UPDATE on jobs");
        }
        assertUnchanged();
    }

    private void assertReportedAndRepaired(DatabaseServer server) throws SQLException {
        String report = run(server.url(), "verify-database");
        assertThat(report).contains("[EpochCounterReset] The shared counter job_epoch is at", "holds the epoch 50");

        try (Connection connection = server.connect();
                Statement sql = connection.createStatement()) {
            String repair =
                    report.split("Otherwise run: ", 2)[1].lines().findFirst().orElseThrow();
            for (String statement : repair.split("(?<=;)", 0)) {
                sql.execute(statement);
            }
        }

        assertThat(run(server.url(), "verify-database")).doesNotContain("counter");
        assertThat(claim(server, "job_epoch", 2)).isGreaterThan(50);
    }

    private void assertResetLetsTheQueueWork(DatabaseServer server, String counter, String... options)
            throws SQLException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.add("--apply");

        assertThat(run(server.url(), "reset-epochs", arguments.toArray(String[]::new)))
                .startsWith("0 ");
        assertThat(claim(server, counter, 3))
                .isGreaterThan(1_000_000_050L)
                .isGreaterThan(new JdbcTemplate(pool(server))
                        .queryForObject("SELECT MAX(writer_epoch) FROM stock", Long.class));
    }

    private void assertUnchanged() {
        assertThat(jdbc.queryForList(
                        "SELECT MAX(lease_epoch) FROM jobs UNION ALL SELECT writer_epoch FROM stock"
                                + " UNION ALL SELECT last_value FROM job_epoch UNION ALL SELECT lease_epoch FROM fencing_lease",
                        Long.class))
                .containsExactly(49L, 50L, 1L);
    }

    private static long claim(DatabaseServer server, String counter, long job) throws SQLException {
        return Arbiter.of(
                        pool(server),
                        JobTable.newBuilder("jobs").sharedCounter(counter).build())
                .claim(JobId.of(job), "worker", Duration.ofHours(1))
                .orElseThrow()
                .token()
                .epoch();
    }

    private void buildQueueWith(String counter) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("src")).resolve("Shop.java"), """
                import dev.fencing.runtime.JobTable;

                class Shop {
                    static final String NAME = "ticks";
                    final JobTable jobs = JobTable.newBuilder("jobs").sharedCounter(%s).build();
                }
                """.formatted(counter));
    }

    /** Leaves the counter as it is created, which is what logical replication does. */
    private static void fill(DatabaseServer server) {
        new ResourceDatabasePopulator(new ClassPathResource("dev/fencing/runtime/schema/" + server.dialect() + ".sql"))
                .execute(pool(server));
        JdbcTemplate sql = new JdbcTemplate(pool(server));
        sql.execute("CREATE TABLE stock (id BIGINT, writer_epoch BIGINT DEFAULT 0 NOT NULL)");
        sql.update("INSERT INTO stock VALUES (1, 50)");
        sql.update("INSERT INTO jobs (id, status, run_at, lease_epoch) VALUES (1, 'done', DATE '2020-01-01', 49),"
                + " (2, 'pending', DATE '2020-01-01', 0), (3, 'pending', DATE '2020-01-01', 0)");
    }

    private static String asClerk() {
        return postgres.url() + "&options=-c%20role=clerk";
    }

    /** Returns the exit code, followed by the output. */
    private String run(String url, String command, String... options) {
        List<String> arguments =
                new ArrayList<>(List.of(command, "--url=" + url, "--tables=stock", "--claim-tables=jobs", "src"));
        arguments.addAll(List.of(options));
        StringWriter output = new StringWriter();
        PrintWriter printed = new PrintWriter(output, true);
        return Main.run(folder, new Terminal(printed, printed), arguments.toArray(String[]::new)) + " " + output;
    }

    private static DataSource pool(DatabaseServer server) {
        return new DriverManagerDataSource(server.url());
    }
}
