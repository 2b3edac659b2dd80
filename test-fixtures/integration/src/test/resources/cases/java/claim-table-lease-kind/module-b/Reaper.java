package example;

import java.sql.SQLException;
import java.sql.Statement;

// The kind of lease reaches this module with the table's declaration.
class Reaper {

    void reap(Statement sql) throws SQLException {
        // expect: UnfencedAcknowledgement
        sql.executeUpdate("UPDATE beats SET status = 'pending' WHERE marked_at < now()");

        // expect: none
        sql.executeUpdate("UPDATE beats SET status = 'pending' WHERE marked_at < now() - INTERVAL '60' SECOND");
        sql.executeUpdate("UPDATE leases SET status = 'pending' WHERE marked_at < now()");
    }
}
