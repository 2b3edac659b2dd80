package cases.jdbcplain;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Collections;
import java.util.List;

/** The places of parameters are counted, and values are bound in loops. */
class CountedPlaces {

    private static final String ZERO =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    @FencedWrite("inventory")
    int behindList(Connection connection, List<String> skus, FencingToken token) throws SQLException {
        String marks = String.join(",", Collections.nCopies(skus.size(), "?"));
        String sql = "DELETE FROM inventory WHERE sku IN (" + marks + ") AND writer_epoch < ?";
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int next = 1;
            for (String sku : skus) {
                statement.setString(next++, sku);
            }
            statement.setLong(next, token.epoch());
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int behindListByIndex(Connection connection, List<String> skus, FencingToken token) throws SQLException {
        String marks = String.join(",", Collections.nCopies(skus.size(), "?"));
        String sql = "DELETE FROM inventory WHERE sku IN (" + marks + ") AND writer_epoch < ?";
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < skus.size(); i++) {
                statement.setString(i + 1, skus.get(i));
            }
            statement.setLong(skus.size() + 1, token.epoch());
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int behindFilter(Connection connection, String sku, String location, FencingToken token) throws SQLException {
        String sql = "DELETE FROM inventory WHERE sku = ?";
        if (location != null) {
            sql += " AND location = ?";
        }
        sql += " AND writer_epoch < ?";
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            int at = 0;
            statement.setString(++at, sku);
            if (location != null) {
                statement.setString(++at, location);
            }
            statement.setLong(++at, token.epoch());
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int array(Connection connection, String sku, FencingToken token) throws SQLException {
        Object[] values = {token.epoch(), sku, token.epoch()};
        try (PreparedStatement statement = connection.prepareStatement(ZERO)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int nullable(Connection connection, String sku, FencingToken token) throws SQLException {
        Object[] values = {token.epoch(), sku, token.epoch()};
        try (PreparedStatement statement = connection.prepareStatement(ZERO)) {
            for (int i = 0; i < values.length; i++) {
                if (values[i] == null) {
                    statement.setNull(i + 1, Types.OTHER);
                } else {
                    statement.setObject(i + 1, values[i]);
                }
            }
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int list(Connection connection, String sku, FencingToken token) throws SQLException {
        List<Object> values = List.of(token.epoch(), sku, token.epoch());
        try (PreparedStatement statement = connection.prepareStatement(ZERO)) {
            int next = 1;
            for (Object value : values) {
                statement.setObject(next++, value);
            }
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int listByClock(Connection connection, String sku, FencingToken token) throws SQLException {
        List<Object> values = List.of(System.nanoTime(), sku, token.epoch());
        try (PreparedStatement statement = connection.prepareStatement(ZERO)) {
            int next = 1;
            for (Object value : values) {
                // expect: EpochNotFromClaim
                statement.setObject(next++, value);
            }

            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int helper(Connection connection, String sku, FencingToken token) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(ZERO)) {
            bind(statement, token.epoch(), sku, token.epoch());
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int helperInOtherOrder(Connection connection, String sku, FencingToken token) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(ZERO)) {
            // expect: EpochNotFromClaim
            bind(statement, sku, token.epoch(), token.epoch());

            return statement.executeUpdate();
        }
    }

    private static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }
}
