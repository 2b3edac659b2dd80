package cases.daolayer;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** A DAO of fifteen years. */
public class Legacy {

    private static final String SQL_FIND = "select quantity from inventory where sku = ?";
    private static final String SQL_SET = "update inventory set quantity = ? where sku = ?";
    private static final String SQL_LOG = "insert into stock_log (sku, quantity) values (?, ?)";

    private Connection connection;
    private String lastSql;

    public void setConnection(Connection connection) {
        this.connection = connection;
    }

    public int find(String sku) throws SQLException {
        PreparedStatement ps = null;
        ResultSet rs = null;
        try {
            lastSql = SQL_FIND;
            ps = connection.prepareStatement(SQL_FIND);
            ps.setString(1, sku);
            rs = ps.executeQuery();
            return rs.next() ? rs.getInt(1) : 0;
        } finally {
            if (rs != null) {
                rs.close();
            }
            if (ps != null) {
                ps.close();
            }
        }
    }

    public void set(String sku, int quantity) throws SQLException {
        // expect: UnfencedWrite
        PreparedStatement ps = connection.prepareStatement(SQL_SET);

        ps.setInt(1, quantity);
        ps.setString(2, sku);
        ps.executeUpdate();
        ps.close();
    }

    public void log(String sku, int quantity) throws SQLException {
        Statement st = connection.createStatement();
        lastSql = "insert into stock_log (sku, quantity) values ('" + sku + "', " + quantity + ")";
        st.executeUpdate(lastSql);
        st.close();
    }

    public void purge() throws SQLException {
        Statement st = connection.createStatement();

        // expect: UnfencedWrite
        String sql = "delete from inventory ";
        sql = sql + "where quantity = 0 ";
        st.execute(sql);
        st.close();
    }

    public String getLastSql() {
        return lastSql;
    }
}
