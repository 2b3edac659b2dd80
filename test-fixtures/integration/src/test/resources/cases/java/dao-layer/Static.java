package cases.daolayer;

import java.sql.Connection;
import java.sql.SQLException;

/** Static initializers, computed constants. */
class Static {

    private static final String CLEAR;
    private static final String ANSWERED;

    static {
        // expect: UnfencedWrite
        StringBuilder sql = new StringBuilder();
        sql.append("DELETE ").append("FROM ");
        sql.append("inventory");
        CLEAR = sql.toString();
        ANSWERED = "DELETE FROM request WHERE answered";
    }

    void clear(Connection con) throws SQLException {
        con.createStatement().executeUpdate(CLEAR);
    }

    void answered(Connection con) throws SQLException {
        con.createStatement().executeUpdate(ANSWERED);
    }
}
