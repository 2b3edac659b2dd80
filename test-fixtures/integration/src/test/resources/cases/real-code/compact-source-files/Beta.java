import java.sql.*;

static final String TABLE = "inventory";

void clear(Connection connection) throws SQLException {
    // expect: UnfencedWrite
    connection.createStatement().executeUpdate("DELETE FROM " + TABLE);
}

void main() {}
