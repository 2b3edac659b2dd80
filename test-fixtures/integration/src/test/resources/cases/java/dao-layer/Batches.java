package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Map;

/** Batches by plain JDBC. */
class Batches {

    private static final String SET =
            "UPDATE inventory SET quantity = ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    @FencedWrite("inventory")
    int[] set(Connection con, Map<String, Integer> quantities, @FencingEpoch long epoch) throws SQLException {
        try (PreparedStatement ps = con.prepareStatement(SET)) {
            for (Map.Entry<String, Integer> each : quantities.entrySet()) {
                ps.setInt(1, each.getValue());
                ps.setLong(2, epoch);
                ps.setString(3, each.getKey());
                ps.setLong(4, epoch);
                ps.addBatch();
            }
            return ps.executeBatch();
        }
    }

    @FencedWrite("inventory")
    void setAndForget(Connection con, Map<String, Integer> quantities, @FencingEpoch long epoch) throws SQLException {
        try (PreparedStatement ps = con.prepareStatement(SET)) {
            for (Map.Entry<String, Integer> each : quantities.entrySet()) {
                ps.setInt(1, each.getValue());
                ps.setLong(2, epoch);
                ps.setString(3, each.getKey());
                ps.setLong(4, epoch);
                ps.addBatch();
            }

            // expect: FencedResultIgnored
            ps.executeBatch();
        }
    }

    @FencedWrite("inventory")
    void setAndLook(Connection con, Map<String, Integer> quantities, @FencingEpoch long epoch) throws SQLException {
        try (PreparedStatement ps = con.prepareStatement(SET)) {
            for (Map.Entry<String, Integer> each : quantities.entrySet()) {
                ps.setInt(1, each.getValue());
                ps.setLong(2, epoch);
                ps.setString(3, each.getKey());
                ps.setLong(4, epoch);
                ps.addBatch();
            }
            int[] counts = ps.executeBatch();
            if (Arrays.stream(counts).anyMatch(count -> count == 0)) {
                throw new IllegalStateException("superseded");
            }
        }
    }

    @FencedWrite("inventory")
    int total(Connection con, Map<String, Integer> quantities, @FencingEpoch long epoch) throws SQLException {
        int total = 0;
        try (PreparedStatement ps = con.prepareStatement(SET)) {
            for (Map.Entry<String, Integer> each : quantities.entrySet()) {
                ps.setInt(1, each.getValue());
                ps.setLong(2, epoch);
                ps.setString(3, each.getKey());
                ps.setLong(4, epoch);
                total += ps.executeUpdate();
            }
        }
        return total;
    }
}
