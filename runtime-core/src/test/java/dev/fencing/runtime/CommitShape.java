package dev.fencing.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;

/**
 * The ways in which JDBC code commits. Each adds one to the quantity of item A, and runs the pause as late as it can
 * before the commit.
 */
enum CommitShape {
    AUTO_COMMIT((connection, pause) -> {
        pause.close();
        assertThat(Jdbc.update(connection, CommitShape.ADD)).isOne();
        assertThat(connection.getAutoCommit()).isTrue();
    }),
    PREPARED_BATCH((connection, pause) -> {
        try (PreparedStatement statement = connection.prepareStatement(CommitShape.ADD)) {
            statement.addBatch();
            pause.close();
            assertThat(statement.executeBatch()).containsExactly(1);
        }
    }),
    PLAIN_BATCH((connection, pause) -> {
        try (Statement statement = connection.createStatement()) {
            statement.addBatch(CommitShape.ADD);
            pause.close();
            statement.executeBatch();
        }
    }),
    UPDATABLE_ROWS((connection, pause) -> {
        try (Statement statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
                ResultSet row = statement.executeQuery("SELECT sku, quantity FROM inventory")) {
            assertThat(row.next()).isTrue();
            row.updateInt(2, row.getInt(2) + 1);
            pause.close();
            row.updateRow();
        }
    }),
    COMMIT((connection, pause) -> {
        write(connection, pause);
        connection.commit();
    }),
    SECOND_TRANSACTION((connection, pause) -> {
        write(connection, () -> {});
        connection.rollback();
        write(connection, pause);
        connection.commit();
    }),
    AUTO_COMMIT_TURNED_ON((connection, pause) -> {
        write(connection, pause);
        connection.setAutoCommit(true);
    }),
    AFTER_SAVEPOINT((connection, pause) -> {
        connection.setAutoCommit(false);
        Savepoint start = connection.setSavepoint();
        Jdbc.update(connection, CommitShape.ADD);
        connection.rollback(start);
        write(connection, pause);
        connection.commit();
    }),
    THROUGH_A_RESULT((connection, pause) -> {
        write(connection, pause);
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT 1")) {
            row.getStatement().getConnection().unwrap(Connection.class).commit();
        }
    }),
    THROUGH_METADATA((connection, pause) -> {
        write(connection, pause);
        connection.getMetaData().getConnection().commit();
    }),
    COMMIT_AS_SQL((connection, pause) -> {
        write(connection, pause);
        Jdbc.execute(connection, "/* done */ COMMIT");
    }),
    BEGIN_AS_SQL((connection, pause) -> {
        Jdbc.execute(connection, "BEGIN");
        Jdbc.update(connection, CommitShape.ADD);
        Jdbc.execute(connection, "ROLLBACK");
        Jdbc.execute(connection, "BEGIN");
        Jdbc.update(connection, CommitShape.ADD);
        pause.close();
        Jdbc.execute(connection, "COMMIT");
        assertThat(connection.getAutoCommit()).isTrue();
    }),
    /** DDL commits the open transaction on MySQL, MariaDB and H2. */
    DDL((connection, pause) -> {
        write(connection, pause);
        Jdbc.execute(connection, "DROP TABLE IF EXISTS scratch");
        connection.commit();
    }),
    /** The transaction reads before it writes, and its claim check must not fail on its own snapshot. */
    SERIALIZABLE((connection, pause) -> {
        connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
        connection.setAutoCommit(false);
        pause.close();
        assertThat(Jdbc.exists(connection, "SELECT 1 FROM inventory")).isTrue();
        Jdbc.update(connection, CommitShape.ADD);
        connection.commit();
    });

    static final String ADD = "UPDATE inventory SET quantity = quantity + 1";

    @SuppressWarnings("ImmutableEnumChecker") // The lambdas capture nothing.
    private final Steps steps;

    CommitShape(Steps steps) {
        this.steps = steps;
    }

    void run(Connection connection, Jdbc.Cleanup pause) throws SQLException {
        steps.run(connection, pause);
    }

    private static void write(Connection connection, Jdbc.Cleanup pause) throws SQLException {
        connection.setAutoCommit(false);
        Jdbc.update(connection, ADD);
        pause.close();
    }

    private interface Steps {
        void run(Connection connection, Jdbc.Cleanup pause) throws SQLException;
    }
}
