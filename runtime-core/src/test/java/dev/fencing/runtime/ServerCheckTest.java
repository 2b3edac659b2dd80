package dev.fencing.runtime;

import static dev.fencing.runtime.JobService.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.fixtures.database.Intercepted;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.startup.ServerCheck;
import dev.fencing.runtime.internal.startup.StartupProblem;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;

/** Servers, roles and driver options under which the fence or a takeover would not work. */
@Tag("slow")
class ServerCheckTest {

    /** The version texts stand in for the engines, which are not run. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POSTGRESQL   | PostgreSQL 15.18 (Debian 15.18-0+deb12u1) on x86_64-pc-linux-gnu | false
            POSTGRESQL   | PostgreSQL 19beta1, compiled by Visual C++                       | false
            POSTGRESQL   | CockroachDB CCL v24.1.0                                          | true
            POSTGRESQL   | PostgreSQL 15.2-YB-2.25.0.0-b0 on x86_64-pc-linux-gnu            | true
            POSTGRESQL   | PostgreSQL 8.0.2 on i686-pc-linux-gnu, Redshift 1.0              | true
            MYSQL_DRIVER | 8.0.35-27                                                        | false
            MYSQL_DRIVER | 8.0.11-TiDB-v8.1.0                                               | true
            """)
    void anotherEngineIsRecognisedByItsVersion(TestDatabase database, String version, boolean isOther)
            throws SQLException {
        try (Connection connection = database.open("versions", "").getConnection()) {
            String query = Dialect.of(connection).imitation().orElseThrow();

            assertThat(Jdbc.exists(connection, query.replaceAll("(?i)version\\(\\)", "'" + version + "'")))
                    .isEqualTo(isOther);
        }
    }

    @Test
    void aRoleThatCannotEndSessionsIsRecognised() throws SQLException {
        try (Connection connection = TestDatabase.POSTGRESQL.open("roles", "").getConnection()) {
            String query = Dialect.of(connection).roleThatCannotEndSessions().orElseThrow();
            assertThat(Jdbc.exists(connection, query)).isFalse();

            Jdbc.execute(connection, "CREATE ROLE assumed; SET ROLE assumed");
            assertThat(Jdbc.exists(connection, query)).isTrue();

            Jdbc.execute(connection, "RESET ROLE; GRANT pg_signal_backend TO assumed; SET ROLE assumed");
            assertThat(Jdbc.exists(connection, query)).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplayedTransactionIsCheckedAgainAndStartupReportsTheOption(boolean completes) throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.MARIADB);
        Arbiter arbiter = Arbiter.of(service.dataSource, JobTable.of("jobs"));
        DataSource replaying = new MariaDbDataSource(
                ((MariaDbDataSource) service.dataSource).getUrl().replace("mariadb://", "mariadb:sequential://")
                        + "&transactionReplay=true");
        FencingToken stale = arbiter.claim(JobId.of(7), "paused", Duration.ofMillis(1))
                .orElseThrow()
                .token();
        AtomicBoolean isChecked = new AtomicBoolean();
        DataSource pausing = Intercepted.of(replaying, (connection, sql, call) -> {
            Object result = call.proceed();
            if (sql.contains(".jobs ") && !isChecked.getAndSet(true)) {
                assertThat(arbiter.claim(JobId.of(7), "successor", MINUTE)).isPresent();
            }
            return result;
        });

        assertThatThrownBy(() -> Internals.inTransaction(arbiter, pausing, stale, tx -> {
                    if (completes) {
                        tx.completeOnCommit();
                    }
                    return Jdbc.update(tx.connection(), CommitShape.ADD);
                }))
                .isInstanceOf(FencedOutException.class);
        assertThat(service.quantity()).isEqualTo(10);
        try (Connection connection = replaying.getConnection()) {
            assertThat(ServerCheck.run(connection, Dialect.of(connection)))
                    .containsExactly(new StartupProblem.TransactionReplay());
        }
    }
}
