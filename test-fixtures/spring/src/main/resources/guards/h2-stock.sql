DROP TRIGGER IF EXISTS fencing_guard_stock_update
-- next statement
CREATE TRIGGER fencing_guard_stock_update AFTER UPDATE ON stock FOR EACH ROW AS '
import java.sql.*;
@CODE
org.h2.api.Trigger create() {
    return new org.h2.tools.TriggerAdapter() {
        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            try (Statement query = session.createStatement();
                    ResultSet nonJob = query.executeQuery("SELECT @fencing_non_job = 1")) {
                if (nonJob.next() && nonJob.getBoolean(1)) {
                    if (!java.util.Objects.equals(old.getObject("writer_epoch"), now.getObject("writer_epoch"))) {
                        throw new SQLException("Fenced out: a non-job writer must not change writer_epoch", "45FEN");
                    }
                    return;
                }
            }
            Long before = old.getObject("writer_epoch", Long.class);
            Long after = now.getObject("writer_epoch", Long.class);
            if (after == null || before != null && (after < before)) {
                throw new SQLException("Fenced out: an update of stock must store the writer_epoch of its claim", "45FEN");
            }
        }
    };
}
'
-- next statement
DROP TRIGGER IF EXISTS fencing_guard_stock_delete
-- next statement
CREATE TRIGGER fencing_guard_stock_delete BEFORE DELETE ON stock FOR EACH ROW AS '
import java.sql.*;
@CODE
org.h2.api.Trigger create() {
    return new org.h2.tools.TriggerAdapter() {
        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            try (Statement query = session.createStatement();
                    ResultSet nonJob = query.executeQuery("SELECT @fencing_non_job = 1")) {
                if (nonJob.next() && nonJob.getBoolean(1)) {
                    return;
                }
            }
            Long before = old.getObject("writer_epoch", Long.class);
            try (Statement query = session.createStatement();
                    ResultSet presented = query.executeQuery("SELECT CAST(@fencing_epoch AS BIGINT)")) {
                presented.next();
                Long epoch = presented.getObject(1, Long.class);
                if (epoch == null || before != null && epoch < before) {
                    throw new SQLException("Fenced out: a delete from stock must present an epoch newer than the row", "45FEN");
                }
            }
        }
    };
}
'
-- next statement
DROP TRIGGER IF EXISTS fencing_guard_stock_insert
