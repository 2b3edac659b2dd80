package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.fixtures.database.SkippedClasses;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.startup.StartupProblem;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The startup check finds the settings that silently break fencing. */
@Isolated("changes global server settings")
@ExtendWith(SkippedClasses.class)
@Tag("slow")
class StartupCheckTest {

    private static final JobTable JOBS = JobTable.of("jobs");
    private static final List<FencedRows> FENCED = List.of(FencedRows.of("inventory"));

    private static DatabaseServer durablePostgres;

    /**
     * Makes commits durable. The servers of the other tests do not flush them, which the startup check would report.
     */
    @BeforeAll
    static void makeCommitsDurable() throws Exception {
        durablePostgres = PostgreSqlServer.startWith(Map.of("fsync", "on", "synchronous_commit", "on"));
        flushLogAtCommit(1);
    }

    @AfterAll
    static void restoreServers() throws Exception {
        durablePostgres.close();
        flushLogAtCommit(2);
    }

    @ParameterizedTest
    @EnumSource
    void aCorrectSetupHasNoFindings(TestDatabase database) throws Exception {
        assertThat(StartupCheck.run(durable(database).dataSource, JOBS, FENCED)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anEpochThatMayBeNullIsFound(TestDatabase database) throws Exception {
        JobService service = durable(database);
        service.execute("CREATE TABLE report_line (id INT PRIMARY KEY, writer_epoch BIGINT)");
        List<FencedRows> fenced =
                List.of(FencedRows.of("report_line"), FencedRows.of("inventory").epochColumn("era"));

        List<StartupFinding> findings = StartupCheck.run(service.dataSource, JOBS, fenced);

        assertThat(findings).hasSize(2).contains(new StartupProblem.NullableEpoch("report_line", "writer_epoch"));
        assertThat(findings.get(1).message()).startsWith("inventory.era cannot be read");
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aDriverThatCountsChangedRowsIsFound(TestDatabase database) throws Exception {
        DataSource dataSource = durable(database, "&useAffectedRows=true").dataSource;
        assertThat(StartupCheck.run(dataSource, JOBS, FENCED)).containsExactly(new StartupProblem.ChangedRowsCounted());
    }

    @Test
    void aDriverThatRewritesBatchesIsFound() throws Exception {
        DataSource postgres = durable(TestDatabase.POSTGRESQL, "&reWriteBatchedInserts=true").dataSource;
        DataSource mariadb = durable(TestDatabase.MARIADB, "&useBulkStmts=true").dataSource;
        DataSource mysql = durable(TestDatabase.MYSQL_DRIVER, "&rewriteBatchedStatements=true").dataSource;
        StartupFinding unreported = new StartupProblem.UnreportedBatchCounts();
        assertThat(StartupCheck.run(postgres, JOBS, FENCED)).containsExactly(unreported);
        assertThat(StartupCheck.run(mariadb, JOBS, FENCED)).containsExactly(unreported);
        assertThat(StartupCheck.run(mysql, JOBS, FENCED)).containsExactly(unreported);

        // Without epoch tables, only the counts of a batch of updates are tested.
        assertThat(StartupCheck.run(postgres, JOBS, List.of())).isEmpty();
        assertThat(StartupCheck.run(mysql, JOBS, List.of())).isEmpty();
        assertThat(StartupCheck.run(mariadb, JOBS, List.of())).containsExactly(unreported);
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aProtectedTableThatCannotRollBackIsFound(TestDatabase database, @TempDir Path classes) throws Exception {
        JobService service = durable(database);
        JobService other = durable(database);
        service.execute("ALTER TABLE jobs ENGINE = MEMORY");
        service.execute("ALTER TABLE inventory ENGINE = MyISAM");
        other.execute("ALTER TABLE inventory ENGINE = MyISAM");
        for (String table : List.of("declared", "guarded", "unrelated")) {
            service.execute("CREATE TABLE " + table + " (id INT) ENGINE = MyISAM");
        }
        service.execute("CREATE TRIGGER fencing_guard_guarded_insert BEFORE INSERT ON guarded FOR EACH ROW SET @a = 1");
        Files.writeString(
                Files.createDirectories(classes.resolve("META-INF/fencing")).resolve("tables"),
                "fencing-tables 1\ntransaction\t\tdeclared\t\tSTRICT\t\t\n");
        List<FencedRows> listed = List.of(FencedRows.of("inventory"), FencedRows.of(other.schema + ".inventory"));

        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader application =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, original)) {
            Thread.currentThread().setContextClassLoader(application);
            assertThat(StartupCheck.run(service.dataSource, JOBS, listed))
                    .containsExactlyInAnyOrder(
                            new StartupProblem.NonTransactionalTable("jobs", "MEMORY"),
                            new StartupProblem.NonTransactionalTable("inventory", "MyISAM"),
                            new StartupProblem.NonTransactionalTable(other.schema + ".inventory", "MyISAM"),
                            new StartupProblem.NonTransactionalTable("declared", "MyISAM"),
                            new StartupProblem.NonTransactionalTable("guarded", "MyISAM"));
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }

    @Test
    void aTriggerOrRuleThatSwallowsWritesIsFound() throws Exception {
        JobService service = durable(TestDatabase.POSTGRESQL);
        service.execute("CREATE FUNCTION drop_it() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'");
        service.execute("CREATE FUNCTION keep_it() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'");
        service.execute("CREATE TRIGGER dropping BEFORE UPDATE ON inventory FOR EACH ROW EXECUTE FUNCTION drop_it()");
        service.execute("CREATE TRIGGER keeping BEFORE UPDATE ON inventory FOR EACH ROW EXECUTE FUNCTION keep_it()");
        service.execute("CREATE TRIGGER after BEFORE UPDATE ON jobs FOR EACH STATEMENT EXECUTE FUNCTION drop_it()");
        service.execute("CREATE RULE none AS ON DELETE TO inventory DO INSTEAD NOTHING");
        assertThat(StartupCheck.run(service.dataSource, JOBS, FENCED))
                .containsExactlyInAnyOrder(
                        new StartupProblem.SwallowingTrigger("inventory", "dropping"),
                        new StartupProblem.SwallowingTrigger("inventory", "none"));
    }

    @Test
    void nonDurableCommitsAreFound() throws Exception {
        DataSource postgres = durable(TestDatabase.POSTGRESQL, "&options=-csynchronous_commit%3Doff").dataSource;
        assertThat(StartupCheck.run(postgres, JOBS, FENCED))
                .containsExactly(new StartupProblem.ForgetfulCommits("synchronous_commit", "off"));

        assertThat(StartupCheck.run(JobService.on(TestDatabase.POSTGRESQL).dataSource, JOBS, FENCED))
                .containsExactly(new StartupProblem.ForgetfulCommits("fsync", "off"));
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL_DRIVER"})
    void aLogThatIsNotFlushedAtCommitIsFound(TestDatabase database) throws Exception {
        DataSource dataSource = durable(database).dataSource;
        try {
            for (int value : new int[] {0, 2}) {
                flushLogAtCommit(value);
                assertThat(StartupCheck.run(dataSource, JOBS, FENCED))
                        .containsExactly(new StartupProblem.ForgetfulCommits(
                                "innodb_flush_log_at_trx_commit", Integer.toString(value)));
            }
        } finally {
            flushLogAtCommit(1);
        }
    }

    @Test
    void aTriggerThatReturnsTheOldRowIsFound() throws Exception {
        JobService service = durable(TestDatabase.POSTGRESQL);
        service.execute("CREATE FUNCTION keep_old() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN OLD; END'");
        service.execute("CREATE TRIGGER undo BEFORE UPDATE ON inventory FOR EACH ROW EXECUTE FUNCTION keep_old()");
        service.execute("CREATE TRIGGER log BEFORE DELETE ON inventory FOR EACH ROW EXECUTE FUNCTION keep_old()");
        assertThat(StartupCheck.run(service.dataSource, JOBS, FENCED))
                .containsExactly(new StartupProblem.SwallowingTrigger("inventory", "undo"));
    }

    @Test
    void aCollationThatMergesKeysIsFound() throws Exception {
        String table = "CREATE TABLE message_claims (id VARCHAR(200) %s PRIMARY KEY, status VARCHAR(16) NOT NULL,"
                + " run_at {timestamp} NOT NULL, lease_epoch BIGINT DEFAULT 0 NOT NULL,"
                + " lease_expires_at {timestamp} NULL, worker VARCHAR(100) NULL)";
        JobService folding = durable(TestDatabase.MARIADB);
        folding.execute(folding.ddl(table.formatted("COLLATE utf8mb4_general_ci")));
        assertThat(StartupCheck.run(folding.dataSource, JobTable.of("message_claims"), FENCED))
                .containsExactly(new StartupProblem.MergingKeys("message_claims", "id", "utf8mb4_general_ci"));
        assertThat(StartupCheck.run(folding.dataSource, JobTable.of(folding.schema + ".message_claims"), FENCED))
                .hasSize(1);

        JobService exact = durable(TestDatabase.MARIADB);
        exact.execute(exact.ddl(table.formatted("COLLATE utf8mb4_nopad_bin")));
        assertThat(StartupCheck.run(exact.dataSource, JobTable.of("message_claims"), FENCED))
                .isEmpty();

        JobService postgres = durable(TestDatabase.POSTGRESQL);
        postgres.execute(
                "CREATE COLLATION folding (provider = icu, locale = 'und-u-ks-level2', deterministic = false)");
        postgres.execute(postgres.ddl(table.formatted("COLLATE folding")));
        assertThat(StartupCheck.run(postgres.dataSource, JobTable.of("message_claims"), FENCED))
                .containsExactly(new StartupProblem.MergingKeys("message_claims", "id", "folding"));

        JobService h2 = durable(TestDatabase.H2);
        h2.execute(h2.ddl(table.formatted("").replace("VARCHAR(200)", "VARCHAR_IGNORECASE(200)")));
        assertThat(StartupCheck.run(h2.dataSource, JobTable.of("message_claims"), FENCED))
                .containsExactly(new StartupProblem.MergingKeys("message_claims", "id", "VARCHAR_IGNORECASE"));
    }

    @ParameterizedTest
    @EnumSource
    void aTableThatIsMissingIsFoundOnce(TestDatabase database) throws Exception {
        JobService service = durable(database);
        service.execute("DROP TABLE jobs");
        service.execute("DROP TABLE inventory");

        assertThat(StartupCheck.run(service.dataSource, JOBS, FENCED))
                .hasExactlyElementsOfTypes(StartupProblem.MissingTable.class, StartupProblem.MissingTable.class)
                .extracting(StartupFinding::message)
                .allSatisfy(message -> assertThat(message).contains(" cannot be read: "));
    }

    @ParameterizedTest
    @EnumSource
    void aSharedCounterThatIsMissingIsFound(TestDatabase database) throws Exception {
        JobService service = durable(database);
        JobTable jobs = JobTable.newBuilder("jobs").sharedCounter("job_epoch").build();
        assertThat(StartupCheck.run(service.dataSource, jobs, FENCED))
                .singleElement()
                .isInstanceOfSatisfying(
                        StartupProblem.MissingTable.class,
                        missing -> assertThat(missing.table()).isEqualTo("job_epoch"));
        service.createSharedCounter();
        assertThat(StartupCheck.run(service.dataSource, jobs, FENCED)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aCounterThatIsBehindIsLoggedWithItsRepairAndStopsNothing(TestDatabase database) throws Exception {
        JobService service = durable(database);
        JobTable jobs = service.sharedCounter();
        service.stock("A", 0);
        assertThat(counterWarnings(service, jobs, FENCED)).isEmpty();

        service.execute("UPDATE inventory SET writer_epoch = 70");
        assertThat(counterWarnings(
                        service, jobs, List.of(FencedRows.of("inventory").sharedCounter("other"))))
                .isEmpty();
        List<String> warnings = counterWarnings(service, jobs, FENCED);
        assertThat(warnings).singleElement().asString().contains("job_epoch", "inventory holds the epoch 70");

        try (Connection connection = service.dataSource.getConnection()) {
            for (String repair : warnings.get(0).split("run: ", 2)[1].split(";", 0)) {
                Jdbc.execute(connection, repair);
            }
        }
        assertThat(counterWarnings(service, jobs, FENCED)).isEmpty();
    }

    @Test
    void onlyASampleOfALargeTableIsRead() throws Exception {
        JobService service = durable(TestDatabase.POSTGRESQL);
        JobTable jobs = service.sharedCounter();
        service.execute("CREATE VIEW endless AS SELECT generate_series(1, 1e15::bigint) * 0 AS writer_epoch");
        service.execute("INSERT INTO jobs (id, status, run_at, lease_epoch)"
                + " SELECT n, 'done', now(), CASE WHEN n = 30000 THEN 9 ELSE 0 END FROM generate_series(1, 30000) n");

        assertThat(counterWarnings(service, jobs, List.of(FencedRows.of("endless"))))
                .singleElement()
                .asString()
                .contains("jobs holds the epoch 9");
    }

    private static List<String> counterWarnings(JobService service, JobTable jobs, List<FencedRows> fenced)
            throws SQLException {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger(StartupCheck.class.getName());
        logger.setFilter(record -> record.getLevel().equals(Level.WARNING) && warnings.add(record.getMessage()));
        try {
            assertThat(StartupCheck.run(service.dataSource, jobs, fenced))
                    .allMatch(finding -> finding.message().startsWith("endless"));
        } finally {
            logger.setFilter(null);
        }
        return warnings.stream().filter(warning -> warning.contains("counter")).toList();
    }

    @Test
    void aSequenceThatIssuesEpochsOutOfOrderIsFound() throws Exception {
        JobService service = durable(TestDatabase.POSTGRESQL);
        JobTable jobs = service.sharedCounter();
        service.execute("ALTER SEQUENCE job_epoch CACHE 20");
        assertThat(StartupCheck.run(service.dataSource, jobs, FENCED))
                .containsExactly(new StartupProblem.UnorderedCounter("job_epoch", "CACHE 20"));
        service.execute("ALTER SEQUENCE job_epoch CACHE 1 CYCLE");
        assertThat(StartupCheck.run(service.dataSource, jobs, FENCED))
                .containsExactly(new StartupProblem.UnorderedCounter("job_epoch", "CYCLE"));
    }

    private static JobService durable(TestDatabase database) throws SQLException {
        return durable(database, "");
    }

    private static JobService durable(TestDatabase database, String options) throws SQLException {
        String schema = TestDatabase.freshSchema();
        return database == TestDatabase.POSTGRESQL
                ? JobService.on(database, schema, TestDatabase.openPostgres(durablePostgres, schema, options))
                : JobService.on(database, options);
    }

    private static void flushLogAtCommit(int value) throws SQLException {
        for (TestDatabase database : List.of(TestDatabase.MARIADB, TestDatabase.MYSQL_DRIVER)) {
            JobService.on(database).execute("SET GLOBAL innodb_flush_log_at_trx_commit = " + value);
        }
    }
}
