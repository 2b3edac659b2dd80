package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** MySQL's driver runs no statement while a streaming result is open, so such a connection cannot be reset. */
class DiscardTest {

    @Test
    void aJobThatThrowsWhileStreamingLeavesNothingToTheNextBorrower() throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.MYSQL_DRIVER);
        FencingToken token = service.claim(7).token();
        try (HikariDataSource pool = service.pool(1)) {
            assertThatThrownBy(() -> Internals.inTransaction(service.arbiter(), pool, token, tx -> {
                        JobService.increment(tx, "A");
                        stream(tx.connection());
                        throw new IOException();
                    }))
                    .isInstanceOf(IOException.class);

            assertNothingIsSet(pool);
            assertThat(service.quantity()).isEqualTo(10);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSettingThatCannotBeWithdrawnEndsTheSession(boolean isJob) throws Exception {
        JobService service = JobService.withJobAndItem(TestDatabase.MYSQL_DRIVER);
        FencingToken token = service.claim(7).token();
        try (HikariDataSource pool = service.pool(1)) {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                AutoCloseable setting =
                        isJob ? PresentedEpoch.inTransaction(connection, token) : NonJobWrite.inTransaction(connection);
                stream(connection);
                assertThatThrownBy(setting::close).hasMessageContaining("Streaming result set");
            }

            assertNothingIsSet(pool);
        }
    }

    private static void stream(Connection connection) throws SQLException {
        Statement statement = connection.createStatement();
        statement.setFetchSize(Integer.MIN_VALUE);
        assertThat(statement.executeQuery("SELECT 1 UNION SELECT 2").next()).isTrue();
    }

    private static void assertNothingIsSet(DataSource pool) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            assertThat(Jdbc.exists(
                            connection, "SELECT 1 FROM DUAL WHERE @fencing_epoch IS NULL AND @fencing_non_job IS NULL"))
                    .isTrue();
        }
    }
}
