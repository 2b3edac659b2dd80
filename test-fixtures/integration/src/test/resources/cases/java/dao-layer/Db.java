package cases.daolayer;

import dev.fencing.annotations.ExecutesSql;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs what other classes of the application pass, and binds what they pass with it. */
final class Db {

    interface Binder {
        void bind(PreparedStatement statement) throws SQLException;
    }

    private final DataSource source;

    Db(DataSource source) {
        this.source = source;
    }

    int update(@ExecutesSql String sql, Object... values) {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    int bound(@ExecutesSql String sql, Binder binder) {
        try (Connection connection = source.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            binder.bind(statement);
            return statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    void run(@ExecutesSql String sql, Object... values) {
        update(sql, values);
    }
}
