package shop;

import dev.fencing.annotations.FencedTable;
import dev.fencing.runtime.JobId;
import java.sql.SQLException;
import java.sql.Statement;

@FencedTable("inventory")
public final class Stock {

    int clear(Statement statement) throws SQLException {
        return statement.executeUpdate("DELETE FROM inventory");
    }

    public static void main(String[] arguments) {
        System.out.println(JobId.of("restock") + " from " + JobId.class.getModule());
    }
}
