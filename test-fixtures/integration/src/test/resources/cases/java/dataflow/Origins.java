import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import org.springframework.jdbc.core.JdbcTemplate;

class Origins {
    private static final String DROP = "DELETE FROM inventory WHERE id = ? AND writer_epoch < ?";
    private static final int ID = 1;
    private static final int EPOCH = ID + 1;
    private JdbcTemplate jdbc;

    // expect: none
    @FencedWrite("inventory")
    int constantIndexes(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        PreparedStatement p = c.prepareStatement(DROP);
        p.setLong(ID, id);
        p.setLong(EPOCH, epoch);
        return p.executeUpdate();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int swappedIndexes(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        PreparedStatement p = c.prepareStatement(DROP);
        p.setLong(EPOCH, id);
        p.setLong(ID, epoch);
        return p.executeUpdate();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int unknownIndexes(Connection c, long id, @FencingEpoch long epoch) throws SQLException {
        PreparedStatement p = c.prepareStatement(DROP);
        p.setLong(c.getHoldability(), id);
        p.setLong(c.getNetworkTimeout(), epoch);
        return p.executeUpdate();
    }

    @FencedWrite("inventory")
    int drop(long id, @FencingEpoch long epoch) {
        return jdbc.update(DROP, id, epoch);
    }

    // expect: none
    int claimThroughHelper(long id, @FencingEpoch long epoch) {
        return helper(id, recursive(epoch, 3));
    }

    // expect: EpochNotFromClaim
    int clockThroughHelper(long id) {
        return helper(id, System.nanoTime());
    }

    private int helper(long id, long epoch) {
        return drop(id, epoch);
    }

    private long recursive(long epoch, int n) {
        return n == 0 ? epoch : recursive(epoch, n - 1);
    }

    // expect: none
    @FencedWrite("inventory")
    int optionalArgument(String sku, @FencingEpoch long epoch) {
        StringBuilder sql = new StringBuilder("DELETE FROM inventory WHERE quantity = 0");
        List<Object> arguments = new ArrayList<>();
        if (sku != null) {
            sql.append(" AND sku = ?");
            arguments.add(sku);
        }
        fence(sql, arguments, epoch);
        return jdbc.update(sql.toString(), arguments.toArray());
    }

    private void fence(StringBuilder sql, List<Object> arguments, long epoch) {
        sql.append(" AND writer_epoch < ?");
        arguments.add(epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    int edited(long id, String pattern, @FencingEpoch long epoch) {
        return jdbc.update(DROP.replaceAll(pattern, ""), id, epoch);
    }
}
