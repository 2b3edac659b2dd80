DROP TRIGGER IF EXISTS fencing_guard_product_insert
-- next statement
CREATE TRIGGER fencing_guard_product_insert BEFORE INSERT ON product FOR EACH ROW AS '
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
            try (Statement query = session.createStatement();
                    ResultSet presented = query.executeQuery("SELECT CAST(@fencing_epoch AS BIGINT)")) {
                presented.next();
                Long epoch = presented.getObject(1, Long.class);
                if (epoch == null) {
                    throw new SQLException("Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite", "45FEN");
                }
            }
        }
    };
}
'
-- next statement
DROP TRIGGER IF EXISTS fencing_guard_product_update
-- next statement
CREATE TRIGGER fencing_guard_product_update AFTER UPDATE ON product FOR EACH ROW AS '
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
            try (Statement query = session.createStatement();
                    ResultSet presented = query.executeQuery("SELECT CAST(@fencing_epoch AS BIGINT)")) {
                presented.next();
                Long epoch = presented.getObject(1, Long.class);
                if (epoch == null) {
                    throw new SQLException("Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite", "45FEN");
                }
            }
        }
    };
}
'
-- next statement
DROP TRIGGER IF EXISTS fencing_guard_product_delete
-- next statement
CREATE TRIGGER fencing_guard_product_delete BEFORE DELETE ON product FOR EACH ROW AS '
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
            try (Statement query = session.createStatement();
                    ResultSet presented = query.executeQuery("SELECT CAST(@fencing_epoch AS BIGINT)")) {
                presented.next();
                Long epoch = presented.getObject(1, Long.class);
                if (epoch == null) {
                    throw new SQLException("Fenced out: a write to product needs a fenced transaction, a presented epoch or NonJobWrite", "45FEN");
                }
            }
        }
    };
}
'
