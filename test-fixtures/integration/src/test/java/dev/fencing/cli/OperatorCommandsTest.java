package dev.fencing.cli;

import static dev.fencing.fixtures.chaos.PausableProcess.awaitParent;
import static dev.fencing.fixtures.chaos.PausableProcess.tellParent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.chaos.PausableProcess;
import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.MySqlServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.JobTable;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.NamedLeases;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The commands with which an operator acts on jobs without a running application. */
@Timeout(300)
@Tag("slow")
final class OperatorCommandsTest {

    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path folder;

    @Test
    void jobsAreListedStoppedAndPausedInTheApplicationsLeaseTable() throws Exception {
        try (DatabaseServer server = PostgreSqlServer.start()) {
            JdbcTemplate jdbc = withTables(server);
            jdbc.execute("ALTER TABLE fencing_lease RENAME TO leases");
            Path resources = Files.createDirectories(folder.resolve("src/main/resources"));
            Files.writeString(
                    resources.resolve("application.properties"),
                    "fencing.runtime.lease-table=leases\nfencing.runtime.shared-counter=job_epoch");
            JobTable table =
                    JobTable.newBuilder("leases").sharedCounter("job_epoch").build();
            try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool(server), table))) {
                NamedLeases leases = NamedLeases.of(keeper);
                assertThat(leases.tryAcquire("tidy", "web-1", HOUR)).isPresent();
                jdbc.update(
                        "INSERT INTO leases SELECT 'refund-' || n, 'done', now(), 1 FROM generate_series(1000, 1149) n");

                assertThat(run(server, "jobs", "src").lines())
                        .hasSize(103)
                        .startsWith("0 JOB          STATE       DESCRIPTION")
                        .anyMatch(line -> line.startsWith("tidy         RUNNING     Running on web-1 since"))
                        .last()
                        .asString()
                        .contains("51 more names", "refund-1099");
                assertThat(run(server, "jobs", "--after", "refund-1099", "src").lines())
                        .hasSize(52);
                assertThat(run(server, "jobs", "--job", "tidy", "--stop", "src"))
                        .startsWith("2 ")
                        .contains("belong to the action pause");
                jdbc.execute(
                        "CREATE SCHEMA shop; CREATE SCHEMA other; CREATE TABLE other.leases (LIKE leases); ALTER TABLE leases SET SCHEMA shop");
                assertThat(run(server, "jobs", "src")).startsWith("2 ").contains("Several schemas");
                Files.writeString(resources.resolve("application.yml"), "spring.flyway.default-schema: shop");
                assertThat(run(server, "jobs", "--job", "tidy", "src")).contains("RUNNING");
                assertThat(run(server, "reset-epochs", "src"))
                        .startsWith("0 ")
                        .contains("shop.leases", "an unfinished run: tidy.");
                jdbc.execute("ALTER TABLE shop.leases SET SCHEMA public");
                assertThat(run(server, "jobs", "--action", "stop", "--job", "tidi", "src"))
                        .startsWith("1 The lease table has no such name");
                assertThat(run(server, "jobs", "--action", "pause", "--job", "tidi", "--reason", "x", "--stop", "src"))
                        .startsWith("1 The lease table has no such name");
                assertThat(run(server, "jobs", "--action", "unpause", "--job", "tidi", "src"))
                        .startsWith("1 The lease table has no such name");
                assertThat(run(server, "jobs", "--action", "stop", "--job", "tidy", "src"))
                        .startsWith("0 The job tidy has been stopped");
                assertThat(run(server, "jobs", "--action", "pause", "--job", "tidy", "src"))
                        .startsWith("2 fencing: Cannot pause the jobs: Give a reason");
                assertThat(run(server, "jobs", "--action", "pause", "--job", "tidy", "--reason", "it's\nlate", "src"))
                        .startsWith("0 ");
                assertThat(run(server, "jobs", "--job", "tidy", "src"))
                        .contains("tidy  PAUSED      Paused until further notice: it's\\" + "u000alate");
                assertThat(leases.tryAcquire("tidy", "web-1", HOUR)).isEmpty();
                assertThat(run(server, "jobs", "--action", "unpause", "--job", "tidy", "src"))
                        .startsWith("0 ");
                assertThat(leases.tryAcquire("tidy", "web-1", HOUR)).isPresent();
            }
        }
    }

    @Test
    void aResetChangesNothingWithoutItsFlagAndSaysWhatItLeavesOut() throws Exception {
        try (DatabaseServer server = PostgreSqlServer.start()) {
            JdbcTemplate jdbc = withTables(server);
            jdbc.execute(
                    "INSERT INTO jobs VALUES (1, 'claimed', now(), 7, now(), 'w');"
                            + " INSERT INTO stock VALUES (1, 9); CREATE TABLE tasks AS TABLE jobs; UPDATE tasks SET status = 'ready'");
            List<String> reset = List.of(
                    "reset-epochs", "--tables=stock", "--claim-tables=jobs,tasks", "--shared-counter=jobs:job_epoch");

            assertThat(run(server, reset))
                    .startsWith("1 ")
                    .contains("jobs has epochs up to 7, and 1 of", "stock has epochs up to 9", "claim table tasks")
                    .contains("Nothing has been changed");
            assertThat(jdbc.queryForList(
                            "SELECT lease_epoch FROM jobs UNION ALL SELECT lease_epoch FROM fencing_lease", Long.class))
                    .containsExactly(7L);

            jdbc.execute("CREATE ROLE clerk; GRANT ALL ON jobs, tasks, stock TO clerk");
            StringWriter refusal = new StringWriter();
            String asClerk = "--url=" + server.url() + "&options=-c%20role=clerk";
            Terminal terminal = new Terminal(new PrintWriter(refusal, true), new PrintWriter(refusal, true));
            assertThat(Main.run(folder, terminal, "reset-epochs", "--claim-tables=jobs", asClerk))
                    .isEqualTo(2);
            assertThat(refusal.toString()).contains("permission denied for table fencing_lease");

            assertThat(run(server, reset, "--apply", "--gap=1000")).contains("jobs has been reset to the epoch 1009");
            assertThat(jdbc.queryForObject("SELECT status FROM tasks", String.class))
                    .isEqualTo("ready");
            Arbiter queue = Arbiter.of(
                    pool(server),
                    JobTable.newBuilder("jobs").sharedCounter("job_epoch").build());
            assertThat(queue.claim(JobId.of(1), "w", HOUR).orElseThrow().token().epoch())
                    .isEqualTo(2010);
        }
    }

    @Test
    @Tag("servers")
    void aWorkerFromBeforeARestoreOfPostgreSqlIsFencedOut() throws Exception {
        try (DatabaseServer server = PostgreSqlServer.start()) {
            String database = "--dbname=postgresql://postgres@127.0.0.1:" + server.port() + "/" + server.database();
            restoreBehindAPausedWorker(
                    server,
                    List.of("pg_dump", database, "--clean", "--file=dump.sql"),
                    List.of("psql", database, "--set=ON_ERROR_STOP=1", "--file=dump.sql"));
        }
    }

    @Test
    @Tag("servers")
    void aWorkerFromBeforeARestoreOfMySqlIsFencedOut() throws Exception {
        try (DatabaseServer server = MySqlServer.start()) {
            String port = "--port=" + server.port();
            restoreBehindAPausedWorker(
                    server,
                    List.of(
                            "mysqldump",
                            "--no-defaults",
                            "--host=127.0.0.1",
                            port,
                            "--user=root",
                            "--set-gtid-purged=OFF",
                            "--result-file=dump.sql",
                            server.database()),
                    List.of(
                            "mysql",
                            "--no-defaults",
                            "--host=127.0.0.1",
                            port,
                            "--user=root",
                            "--commands",
                            "--execute=source dump.sql",
                            server.database()));
        }
    }

    /**
     * The backup has an older epoch of one name, and no row of the other. The tickets refuse both workers, but only a
     * reset keeps their epochs from being issued again.
     */
    private void restoreBehindAPausedWorker(DatabaseServer server, List<String> dump, List<String> restore)
            throws Exception {
        JdbcTemplate jdbc = withTables(server);
        jdbc.update(
                "INSERT INTO fencing_lease (id, status, run_at, lease_epoch) VALUES ('old', 'done', CURRENT_DATE - INTERVAL '2' DAY, 4)");
        execute(dump);
        for (boolean resets : List.of(false, true)) {
            execute(restore);
            try (PausableProcess old = new PausableProcess(Worker.class, server.url(), "old");
                    PausableProcess added = new PausableProcess(Worker.class, server.url(), "added");
                    LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool(server), JobTable.of("fencing_lease")))) {
                for (PausableProcess worker : List.of(old, added)) {
                    assertThat(worker.receive()).isEqualTo("claimed");
                    worker.pause();
                }
                execute(restore);
                if (resets) {
                    assertThat(run(server, "reset-epochs", "--tables=stock", "--apply"))
                            .startsWith("0 ");
                }
                for (String name : List.of("old", "added")) {
                    assertThat(NamedLeases.of(keeper).tryAcquire(name, "successor", HOUR))
                            .isPresent();
                }
                assertThat(jdbc.queryForList(
                                "SELECT lease_epoch FROM fencing_lease WHERE id IN ('old', 'added')", Long.class))
                        .hasSize(2)
                        .allMatch(epoch -> resets ? epoch > 1_000_000_000 : epoch <= 5);
                for (PausableProcess worker : List.of(old, added)) {
                    worker.resume();
                    worker.send("write");
                    assertThat(worker.receive()).isEqualTo("FencedOutException");
                }
                assertThat(jdbc.queryForList("SELECT id FROM stock")).isEmpty();
            }
        }
    }

    private void execute(List<String> command) throws IOException, InterruptedException {
        Path log = folder.resolve("log");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0)
                .as(Files.readString(log))
                .isTrue();
    }

    private String run(DatabaseServer server, String command, String... options) {
        return run(server, List.of(command), options);
    }

    /** Returns the exit code, followed by the output. */
    private String run(DatabaseServer server, List<String> command, String... options) {
        List<String> arguments = new ArrayList<>(command);
        arguments.add("--url=" + server.url());
        arguments.addAll(List.of(options));
        StringWriter output = new StringWriter();
        PrintWriter printed = new PrintWriter(output, true);
        return Main.run(folder, new Terminal(printed, printed), arguments.toArray(String[]::new)) + " " + output;
    }

    private static JdbcTemplate withTables(DatabaseServer server) {
        new ResourceDatabasePopulator(new ClassPathResource("dev/fencing/runtime/schema/" + server.dialect() + ".sql"))
                .execute(pool(server));
        JdbcTemplate jdbc = new JdbcTemplate(pool(server));
        jdbc.execute("CREATE TABLE stock (id BIGINT, writer_epoch BIGINT DEFAULT 0 NOT NULL)");
        return jdbc;
    }

    private static DataSource pool(DatabaseServer server) {
        return new DriverManagerDataSource(server.url());
    }

    /** Claims a name, and writes in a fenced transaction when its parent says so. */
    static final class Worker {

        private Worker() {}

        public static void main(String[] arguments) throws Exception {
            DataSource pool = new DriverManagerDataSource(arguments[0]);
            try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(pool, JobTable.of("fencing_lease")))) {
                NamedLeases.of(keeper).runIfFree(arguments[1], "paused", HOUR, execution -> {
                    tellParent("claimed");
                    awaitParent();
                    execution.runInTransaction(pool, transaction -> {
                        try (Statement sql = transaction.connection().createStatement()) {
                            sql.executeUpdate("INSERT INTO stock (id) VALUES (1)");
                        }
                    });
                });
                tellParent("committed");
            } catch (RuntimeException refused) {
                tellParent(refused.getClass().getSimpleName());
            }
        }
    }
}
