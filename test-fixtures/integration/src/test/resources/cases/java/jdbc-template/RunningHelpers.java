package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.springframework.jdbc.core.JdbcTemplate;

/** What comes of a write is for the private method to look at that runs it. */
class RunningHelpers {
    private final JdbcTemplate jdbc;

    RunningHelpers(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    void run(String sku, @FencingEpoch long epoch) {
        execute("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, epoch);
    }

    private void execute(String sql, Object... args) {
        // expect: FencedResultIgnored
        jdbc.update(sql, args);
    }

    @FencedWrite("inventory")
    void checked(String sku, @FencingEpoch long epoch) {
        // expect: none
        executeOne("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, epoch);
    }

    private void executeOne(String sql, Object... args) {
        if (jdbc.update(sql, args) != 1) {
            throw new IllegalStateException("fenced out");
        }
    }

    @FencedWrite("inventory")
    void preparedChecked(Connection connection, String sku, @FencingEpoch long epoch) throws SQLException {
        // expect: none
        try (PreparedStatement ps = connection.prepareStatement("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?")) {
            ps.setString(1, sku);
            ps.setLong(2, epoch);
            one(ps);
        }
    }

    private static void one(PreparedStatement ps) throws SQLException {
        int rows = ps.executeUpdate();
        if (rows != 1) {
            throw new IllegalStateException("fenced out");
        }
    }

    @FencedWrite("inventory")
    void preparedDropped(Connection connection, String sku, @FencingEpoch long epoch) throws SQLException {
        try (PreparedStatement ps = connection.prepareStatement("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?")) {
            ps.setString(1, sku);
            ps.setLong(2, epoch);
            any(ps);
        }
    }

    private static void any(PreparedStatement ps) throws SQLException {
        // expect: FencedResultIgnored
        ps.executeUpdate();
    }
}
