import java.sql.*;

static final String TABLE = "scratch";

void clear(Connection connection) throws SQLException {
    // expect: none
    connection.createStatement().executeUpdate("DELETE FROM " + TABLE);
}

void main() {}
