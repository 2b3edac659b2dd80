-- Guards for the declared tables, for H2, as mvn fencing:guards writes them.
-- What they refuse, and what they cannot: mvn fencing:explain -Dpage=guards
-- They may be written and run again.

DROP TRIGGER IF EXISTS fencing_guard_inventory_update;
CREATE TRIGGER fencing_guard_inventory_update AFTER UPDATE ON inventory FOR EACH ROW AS $$
import java.sql.*;
@CODE
org.h2.api.Trigger create() {
    return new org.h2.tools.TriggerAdapter() {
        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            Long before = old.getObject("writer_epoch", Long.class);
            Long after = now.getObject("writer_epoch", Long.class);
            if (after == null || before != null && (after <= before)) {
                throw new SQLException("Fenced out: an update of inventory must store a newer writer_epoch", "45FEN");
            }
        }
    };
}
$$;

DROP TRIGGER IF EXISTS fencing_guard_inventory_delete;
CREATE TRIGGER fencing_guard_inventory_delete BEFORE DELETE ON inventory FOR EACH ROW AS $$
import java.sql.*;
@CODE
org.h2.api.Trigger create() {
    return new org.h2.tools.TriggerAdapter() {
        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            Long before = old.getObject("writer_epoch", Long.class);
            try (Statement query = session.createStatement();
                    ResultSet presented = query.executeQuery("SELECT CAST(@fencing_epoch AS BIGINT)")) {
                presented.next();
                Long epoch = presented.getObject(1, Long.class);
                if (epoch == null || before != null && epoch <= before) {
                    throw new SQLException("Fenced out: a delete from inventory must present an epoch newer than the row", "45FEN");
                }
            }
        }
    };
}
$$;

DROP TRIGGER IF EXISTS fencing_guard_jobs_update;
CREATE TRIGGER fencing_guard_jobs_update AFTER UPDATE ON jobs FOR EACH ROW AS $$
import java.sql.*;
@CODE
org.h2.api.Trigger create() {
    return new org.h2.tools.TriggerAdapter() {
        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            Long before = old.getObject("lease_epoch", Long.class);
            Long after = now.getObject("lease_epoch", Long.class);
            if (after == null || before != null && (after < before)) {
                throw new SQLException("Fenced out: lease_epoch of jobs counts claims and never goes back", "45FEN");
            }
        }
    };
}
$$;
