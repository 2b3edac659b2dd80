package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A presented epoch never reaches the next borrower of a connection. */
class PresentedEpochTest {

    @ParameterizedTest
    @EnumSource
    void aCommitBeforeTheCloseLeavesNothingBehind(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        FencingToken token = service.claim(7).token();
        try (HikariDataSource pool = service.pool(1)) {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                PresentedEpoch presented = PresentedEpoch.inTransaction(connection, token);
                try (presented) {
                    assertThat(isPresented(connection)).isTrue();
                    connection.commit();
                }
            }
            assertThat(OwnWork.inOwnStatement(pool, PresentedEpochTest::isPresented))
                    .isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFencedTransactionPresentsItsEpochUntilItEnds(TestDatabase database) throws Exception {
        JobService service = JobService.withJobAndItem(database);
        FencingToken token = service.claim(7).token();
        Arbiter arbiter = service.arbiter();
        try (HikariDataSource pool = service.pool(1)) {
            boolean inside = Internals.inTransaction(arbiter, pool, token, tx -> {
                PresentedEpoch.inTransaction(tx.connection(), token).close();
                return isPresented(tx.connection());
            });
            assertThat(inside).isTrue();
            assertThat(OwnWork.inOwnStatement(pool, PresentedEpochTest::isPresented))
                    .isFalse();

            assertThatThrownBy(() -> Internals.inTransaction(
                            arbiter, pool, token, tx -> Jdbc.update(tx.connection(), "DELETE FROM missing")))
                    .isInstanceOf(SQLException.class);
            assertThat(OwnWork.inOwnStatement(pool, PresentedEpochTest::isPresented))
                    .isFalse();
        }
    }

    private static boolean isPresented(Connection connection) throws SQLException {
        return Jdbc.exists(
                connection,
                Dialect.of(connection) instanceof PostgreSql
                        ? "SELECT 1 WHERE current_setting('fencing.epoch', true) = '1'"
                        : "SELECT 1 FROM DUAL WHERE @fencing_epoch = 1");
    }
}
