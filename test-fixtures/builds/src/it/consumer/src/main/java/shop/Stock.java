package shop;

import dev.fencing.annotations.FencedTable;
import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.JobId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

@FencedTable("inventory")
public final class Stock {

    int clear(Statement statement) throws SQLException {
        return statement.executeUpdate("DELETE FROM inventory");
    }

    /** The cast makes the checks use their SQL parser. */
    @FencedWrite("inventory")
    boolean empty(Connection connection, FencingToken token) throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE writer_epoch < CAST(? AS BIGINT)")) {
            update.setLong(1, token.epoch());
            update.setLong(2, token.epoch());
            return update.executeUpdate() > 0;
        }
    }

    public static void main(String[] arguments) {
        System.out.println(JobId.of("restock") + " from " + JobId.class.getModule());
    }
}
