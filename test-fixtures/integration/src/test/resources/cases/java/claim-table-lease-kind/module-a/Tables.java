package example;

import static dev.fencing.annotations.LeaseKind.HEARTBEAT;

import dev.fencing.annotations.ClaimTable;
import dev.fencing.annotations.LeaseKind;
import java.sql.SQLException;
import java.sql.Statement;

@ClaimTable(value = "beats", leaseColumn = "marked_at", leaseKind = HEARTBEAT)
@ClaimTable(value = "leases", leaseColumn = "marked_at", leaseKind = LeaseKind.EXPIRY)
@ClaimTable(value = "inferred", leaseColumn = "marked_at", leaseKind = LeaseKind.INFERRED)
public class Tables {

    // A lease that starts at the present time suggests a heartbeat, but a declaration takes precedence.
    // expect: none
    void claim(Statement sql) throws SQLException {
        sql.executeUpdate("UPDATE leases SET status = 'claimed', marked_at = now(), lease_epoch = lease_epoch + 1 WHERE status = 'pending'");
        sql.executeUpdate("UPDATE inferred SET status = 'claimed', marked_at = now(), lease_epoch = lease_epoch + 1 WHERE status = 'pending'");
    }

    void reap(Statement sql) throws SQLException {
        // expect: UnfencedAcknowledgement
        sql.executeUpdate("UPDATE beats SET status = 'pending' WHERE marked_at < now()");

        // expect: UnfencedAcknowledgement
        sql.executeUpdate("UPDATE inferred SET status = 'pending' WHERE marked_at < now()");

        // expect: none
        sql.executeUpdate("UPDATE leases SET status = 'pending' WHERE marked_at < now()");
    }
}
