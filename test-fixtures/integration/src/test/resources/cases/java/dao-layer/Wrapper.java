package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The team's own thin layer over JDBC. */
class Wrapper {

    interface Binder {
        void bind(PreparedStatement ps) throws SQLException;
    }

    private final DataSource source;

    Wrapper(DataSource source) {
        this.source = source;
    }

    private int update(String sql, Binder binder) {
        try (Connection con = source.getConnection();
                PreparedStatement ps = con.prepareStatement(sql)) {
            binder.bind(ps);
            return ps.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException("failed: " + sql, e);
        }
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", ps -> {
            ps.setLong(1, token.epoch());
            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
        });
    }

    @FencedWrite("inventory")
    void zeroAndForget(String sku, FencingToken token) {
        // expect: FencedResultIgnored
        update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?", ps -> {
            ps.setLong(1, token.epoch());
            ps.setString(2, sku);
            ps.setLong(3, token.epoch());
        });
    }

    int drop(String sku) {
        // expect: UnfencedWrite
        return update("DELETE FROM inventory WHERE sku = ?", ps -> ps.setString(1, sku));
    }

    int answer(String sku) {
        return update("UPDATE request SET answered = true WHERE sku = ?", ps -> ps.setString(1, sku));
    }
}
