package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.runtime.internal.jdbc.Deadline;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import dev.fencing.runtime.internal.startup.NewLeaseTable;
import dev.fencing.runtime.internal.startup.StartupProblem;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lease table is found or created at startup, with the schemas and URL options that projects use. */
@Tag("slow")
class LeaseTableSetupTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DATABASE_TO_UPPER=FALSE",
                "DATABASE_TO_LOWER=TRUE",
                "DATABASE_TO_UPPER=FALSE;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
                "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
                "MODE=PostgreSQL;DATABASE_TO_UPPER=FALSE",
                "MODE=MySQL;DATABASE_TO_LOWER=TRUE",
                "MODE=MySQL;DATABASE_TO_UPPER=FALSE;NON_KEYWORDS=USER,VALUE",
                "MODE=MariaDB",
                "MODE=Oracle",
                "MODE=MSSQLServer",
                "MODE=DB2",
                "MODE=LEGACY",
                "MODE=STRICT"
            })
    void h2RunsJobsWithTheseOptions(String options) throws Exception {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:" + TestDatabase.freshSchema() + ";DB_CLOSE_DELAY=-1;" + options);
        LeaseTableSetup setup = new LeaseTableSetup(h2);
        assertThat(setup.find("fencing_lease", List.of())).isEmpty();
        setup.create("fencing_lease");

        runJobs(h2, setup.find("fencing_lease", List.of()).orElseThrow());

        OwnWork.inOwnStatement(h2, connection -> Jdbc.update(connection, "DROP TABLE fencing_lease"));
        assertThat(new NewLeaseTable(h2, Optional.empty()).create()).isTrue();
        runJobs(h2, "fencing_lease");
    }

    @Test
    void h2NeverShowsANewTableWithoutItsFloor() throws Exception {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:" + TestDatabase.freshSchema());
        try (Connection reader = h2.getConnection()) {
            for (int round = 0; round < 200; round++) {
                FutureTask<Boolean> creation = new FutureTask<>(new NewLeaseTable(h2, Optional.empty())::create);
                new Thread(creation).start();

                assertThat(epochsOnceItExists(reader)).hasSize(1);
                assertThat(creation.get(1, TimeUnit.MINUTES)).isTrue();
                Jdbc.execute(reader, "DROP TABLE fencing_lease");
            }
        }
    }

    private static List<Long> epochsOnceItExists(Connection reader) throws SQLException {
        Deadline deadline = Deadline.after(MINUTE);
        while (true) {
            try {
                return Jdbc.numbers(reader, "SELECT lease_epoch FROM fencing_lease");
            } catch (SQLException missing) {
                if (deadline.hasPassed()) {
                    throw missing;
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void itIsFoundInTheSchemaOfTheMigrations(TestDatabase database) throws Exception {
        JobService service = JobService.on(database);
        String schema = "My-" + service.schema;
        String quoted = database.isMariaDb() ? "`" + schema + "`" : '"' + schema + '"';
        String table = "lease_" + service.schema;
        service.execute("CREATE SCHEMA " + quoted);
        LeaseTableSetup setup = new LeaseTableSetup(service.dataSource);
        setup.create(quoted + "." + table);

        assertThat(setup.find(table, List.of("none", schema))).hasValue(quoted + "." + table);
        assertThat(setup.find(table, List.of()).isPresent()).isEqualTo(!database.isMariaDb());
        runJobs(service.dataSource, quoted + "." + table);
    }

    @Test
    void namesakesInSeveralOtherSchemasAreRefused() throws Exception {
        JobService service = JobService.on(TestDatabase.H2);
        LeaseTableSetup setup = new LeaseTableSetup(service.dataSource);
        for (String schema : List.of("billing", "shop")) {
            service.execute("CREATE SCHEMA " + schema);
            setup.create(schema + ".fencing_lease");
        }

        assertThatThrownBy(() -> setup.find("fencing_lease", List.of())).hasMessageContaining("[BILLING, SHOP]");
        assertThat(setup.find("fencing_lease", List.of("shop"))).hasValue("\"SHOP\".fencing_lease");
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void aMissingPrivilegeIsReportedAsSuch(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        String user = "user_" + service.schema;
        String grantee = database.isMariaDb() ? user + "@localhost" : user;
        service.execute("CREATE USER " + grantee);
        service.execute("GRANT SELECT ON inventory TO " + grantee);
        if (!database.isMariaDb()) {
            service.execute("GRANT USAGE ON SCHEMA " + service.schema + " TO " + grantee);
        }
        DataSource limited = database.open(service.schema, "&user=" + user);

        assertThat(StartupCheck.run(limited, JobTable.of("fencing_lease"), List.of()))
                .anyMatch(StartupProblem.MissingPrivilege.class::isInstance)
                .noneMatch(StartupProblem.MissingTable.class::isInstance);
        service.execute("GRANT SELECT, UPDATE ON fencing_lease TO " + grantee);
        assertThat(new LeaseTableSetup(limited).checkWrites("fencing_lease"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.message()).contains("for INSERT on fencing_lease"));
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MYSQL_DRIVER"})
    void theTableOfAnEarlierReleaseWorksAndIsToldItsIndex(TestDatabase database) throws Exception {
        JobService service = JobService.withShippedTables(database);
        Jdbc.Work<Optional<String>> missing = connection -> Dialect.of(connection)
                .missingLeaseIndex(connection, JobTable.of("fencing_lease").schema());
        assertThat(OwnWork.inOwnStatement(service.dataSource, missing)).isEmpty();
        service.execute("DROP INDEX fencing_lease_held" + (database.isMariaDb() ? " ON fencing_lease" : ""));

        runJobs(service.dataSource, "fencing_lease");
        service.execute(OwnWork.inOwnStatement(service.dataSource, missing).orElseThrow());
        assertThat(OwnWork.inOwnStatement(service.dataSource, missing)).isEmpty();
    }

    /** Sends each kind of statement that a named lease needs. */
    private static void runJobs(DataSource dataSource, String name) throws Exception {
        JobTable table = JobTable.of(name);
        assertThat(StartupCheck.run(dataSource, table, List.of()))
                .allMatch(StartupProblem.ForgetfulCommits.class::isInstance);
        assertThat(new LeaseTableSetup(dataSource).checkWrites(name)).isEmpty();
        Arbiter arbiter = Arbiter.of(dataSource, table);
        try (LeaseKeeper keeper = LeaseKeeper.of(arbiter)) {
            NamedLeases leases = Internals.waiting(NamedLeases.of(keeper), MINUTE);
            NamedLeases.Task task = execution -> {
                arbiter.renew(execution.token(), MINUTE).orThrow();
                execution.runInTransaction(dataSource, tx -> {});
                execution.runInTransaction(dataSource, FencedTransaction::completeOnCommit);
            };
            assertThat(leases.tryAcquire("job", "dead", Duration.ofMillis(1))).isPresent();
            assertThat(leases.runIfFree("job", "w", MINUTE, task)).isTrue();
            assertThat(leases.runIfFree("job", "w", MINUTE, task)).isTrue();
            assertThat(leases.withMinInterval(MINUTE).runIfFree("job", "w", MINUTE, task))
                    .isTrue();
            assertThat(Internals.isDone(leases, "job")).isTrue();
            assertThat(arbiter.rescue()).isZero();
            assertThat(leases.purge(MINUTE)).isZero();
        }
    }
}
