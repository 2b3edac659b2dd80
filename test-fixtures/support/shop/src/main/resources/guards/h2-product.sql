CREATE TABLE IF NOT EXISTS fencing_guard_mode (
    table_name VARCHAR(128) PRIMARY KEY,
    mode       VARCHAR(8) NOT NULL CHECK (mode IN ('observe', 'enforce'))
)
-- next statement
GRANT SELECT ON fencing_guard_mode TO PUBLIC
-- next statement
CREATE TABLE IF NOT EXISTS fencing_observed_write (
    lane        INT NOT NULL,
    table_name  VARCHAR(128) NOT NULL,
    operation   VARCHAR(8) NOT NULL,
    writer_hash INT NOT NULL,
    db_user     VARCHAR(200) NOT NULL,
    client      VARCHAR(300) NOT NULL,
    shared      BOOLEAN NOT NULL,
    writes      BIGINT NOT NULL,
    last_utc    TIMESTAMP(3) NOT NULL,
    PRIMARY KEY (lane, table_name, operation, writer_hash)
)
-- next statement
GRANT SELECT, INSERT, UPDATE ON fencing_observed_write TO PUBLIC
-- next statement
INSERT INTO fencing_guard_mode SELECT 'product', 'enforce' WHERE NOT EXISTS (SELECT 1 FROM fencing_guard_mode WHERE table_name = 'product')
-- next statement
UPDATE fencing_guard_mode SET mode = 'enforce' WHERE table_name IN ('product')
-- next statement
DROP TRIGGER IF EXISTS fencing_guard_product_insert
-- next statement
CREATE TRIGGER fencing_guard_product_insert BEFORE INSERT ON product FOR EACH ROW AS '
import java.sql.*;
@CODE
org.h2.api.Trigger create() {
    return new org.h2.tools.TriggerAdapter() {
        private final Connection[] owners = new Connection[1000];
        private final int[] ownerIds = new int[1000];

        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            try {
                check(session, old, now);
            } catch (SQLException refused) {
                try (Statement names = session.createStatement();
                        PreparedStatement modes = session.prepareStatement("SELECT 1 FROM "
                                + names.enquoteIdentifier(schemaName, true) + ".fencing_guard_mode WHERE table_name = ? AND mode = ?")) {
                    modes.setString(1, "product");
                    modes.setString(2, "observe");
                    if (!modes.executeQuery().next()) {
                        throw refused;
                    }
                } catch (SQLException notObserving) {
                    throw refused;
                }
                try {
                    count(session);
                } catch (SQLException | RuntimeException notRecorded) {
                    // The write goes ahead without a record.
                }
            }
        }

        private void check(Connection session, ResultSet old, ResultSet now) throws SQLException {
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
                    throw new SQLException("Fenced out: a write to product needs a fenced transaction. For manual edits only: SET @fencing_non_job = 1", "45FEN");
                }
            }
        }

        private void count(Connection session) throws SQLException {
            try (Statement query = session.createStatement();
                    ResultSet writer = query.executeQuery("SELECT SESSION_ID(), CURRENT_USER");
                    PreparedStatement merge = session.prepareStatement(
                            String.format("MERGE INTO %s.fencing_observed_write t USING (VALUES (CAST(?1 AS INT), CAST(?2 AS INT))) s (lane, writer_hash) ON t.lane = s.lane AND t.table_name = ?3 AND t.operation = ?4 AND t.writer_hash = s.writer_hash WHEN MATCHED THEN UPDATE SET shared = shared OR db_user <> ?5, db_user = ?5, writes = writes + 1, last_utc = ?6 WHEN NOT MATCHED THEN INSERT VALUES (s.lane, ?3, ?4, s.writer_hash, ?5, ?7, FALSE, 1, ?6)", query.enquoteIdentifier(schemaName, true)))) {
                writer.next();
                merge.setInt(1, lane(session, writer.getInt(1)));
                merge.setInt(2, Math.floorMod(writer.getString(2).hashCode(), 1024));
                merge.setString(3, "product");
                merge.setString(4, "INSERT");
                merge.setString(5, writer.getString(2));
                merge.setObject(6, java.time.LocalDateTime.now(java.time.ZoneOffset.UTC));
                merge.setString(7, "unknown");
                merge.executeUpdate();
            }
        }

        private synchronized int lane(Connection session, int id) throws SQLException {
            for (int attempt = 0; attempt < 64; attempt++) {
                int lane = (id + attempt * 17) % 1000;
                if (owners[lane] == null || ownerIds[lane] == id || owners[lane].isClosed()) {
                    owners[lane] = session;
                    ownerIds[lane] = id;
                    return lane;
                }
            }
            throw new SQLException("No lane is free");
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
        private final Connection[] owners = new Connection[1000];
        private final int[] ownerIds = new int[1000];

        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            try {
                check(session, old, now);
            } catch (SQLException refused) {
                try (Statement names = session.createStatement();
                        PreparedStatement modes = session.prepareStatement("SELECT 1 FROM "
                                + names.enquoteIdentifier(schemaName, true) + ".fencing_guard_mode WHERE table_name = ? AND mode = ?")) {
                    modes.setString(1, "product");
                    modes.setString(2, "observe");
                    if (!modes.executeQuery().next()) {
                        throw refused;
                    }
                } catch (SQLException notObserving) {
                    throw refused;
                }
                try {
                    count(session);
                } catch (SQLException | RuntimeException notRecorded) {
                    // The write goes ahead without a record.
                }
            }
        }

        private void check(Connection session, ResultSet old, ResultSet now) throws SQLException {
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
                    throw new SQLException("Fenced out: a write to product needs a fenced transaction. For manual edits only: SET @fencing_non_job = 1", "45FEN");
                }
            }
        }

        private void count(Connection session) throws SQLException {
            try (Statement query = session.createStatement();
                    ResultSet writer = query.executeQuery("SELECT SESSION_ID(), CURRENT_USER");
                    PreparedStatement merge = session.prepareStatement(
                            String.format("MERGE INTO %s.fencing_observed_write t USING (VALUES (CAST(?1 AS INT), CAST(?2 AS INT))) s (lane, writer_hash) ON t.lane = s.lane AND t.table_name = ?3 AND t.operation = ?4 AND t.writer_hash = s.writer_hash WHEN MATCHED THEN UPDATE SET shared = shared OR db_user <> ?5, db_user = ?5, writes = writes + 1, last_utc = ?6 WHEN NOT MATCHED THEN INSERT VALUES (s.lane, ?3, ?4, s.writer_hash, ?5, ?7, FALSE, 1, ?6)", query.enquoteIdentifier(schemaName, true)))) {
                writer.next();
                merge.setInt(1, lane(session, writer.getInt(1)));
                merge.setInt(2, Math.floorMod(writer.getString(2).hashCode(), 1024));
                merge.setString(3, "product");
                merge.setString(4, "UPDATE");
                merge.setString(5, writer.getString(2));
                merge.setObject(6, java.time.LocalDateTime.now(java.time.ZoneOffset.UTC));
                merge.setString(7, "unknown");
                merge.executeUpdate();
            }
        }

        private synchronized int lane(Connection session, int id) throws SQLException {
            for (int attempt = 0; attempt < 64; attempt++) {
                int lane = (id + attempt * 17) % 1000;
                if (owners[lane] == null || ownerIds[lane] == id || owners[lane].isClosed()) {
                    owners[lane] = session;
                    ownerIds[lane] = id;
                    return lane;
                }
            }
            throw new SQLException("No lane is free");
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
        private final Connection[] owners = new Connection[1000];
        private final int[] ownerIds = new int[1000];

        @Override
        public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            try {
                check(session, old, now);
            } catch (SQLException refused) {
                try (Statement names = session.createStatement();
                        PreparedStatement modes = session.prepareStatement("SELECT 1 FROM "
                                + names.enquoteIdentifier(schemaName, true) + ".fencing_guard_mode WHERE table_name = ? AND mode = ?")) {
                    modes.setString(1, "product");
                    modes.setString(2, "observe");
                    if (!modes.executeQuery().next()) {
                        throw refused;
                    }
                } catch (SQLException notObserving) {
                    throw refused;
                }
                try {
                    count(session);
                } catch (SQLException | RuntimeException notRecorded) {
                    // The write goes ahead without a record.
                }
            }
        }

        private void check(Connection session, ResultSet old, ResultSet now) throws SQLException {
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
                    throw new SQLException("Fenced out: a write to product needs a fenced transaction. For manual edits only: SET @fencing_non_job = 1", "45FEN");
                }
            }
        }

        private void count(Connection session) throws SQLException {
            try (Statement query = session.createStatement();
                    ResultSet writer = query.executeQuery("SELECT SESSION_ID(), CURRENT_USER");
                    PreparedStatement merge = session.prepareStatement(
                            String.format("MERGE INTO %s.fencing_observed_write t USING (VALUES (CAST(?1 AS INT), CAST(?2 AS INT))) s (lane, writer_hash) ON t.lane = s.lane AND t.table_name = ?3 AND t.operation = ?4 AND t.writer_hash = s.writer_hash WHEN MATCHED THEN UPDATE SET shared = shared OR db_user <> ?5, db_user = ?5, writes = writes + 1, last_utc = ?6 WHEN NOT MATCHED THEN INSERT VALUES (s.lane, ?3, ?4, s.writer_hash, ?5, ?7, FALSE, 1, ?6)", query.enquoteIdentifier(schemaName, true)))) {
                writer.next();
                merge.setInt(1, lane(session, writer.getInt(1)));
                merge.setInt(2, Math.floorMod(writer.getString(2).hashCode(), 1024));
                merge.setString(3, "product");
                merge.setString(4, "DELETE");
                merge.setString(5, writer.getString(2));
                merge.setObject(6, java.time.LocalDateTime.now(java.time.ZoneOffset.UTC));
                merge.setString(7, "unknown");
                merge.executeUpdate();
            }
        }

        private synchronized int lane(Connection session, int id) throws SQLException {
            for (int attempt = 0; attempt < 64; attempt++) {
                int lane = (id + attempt * 17) % 1000;
                if (owners[lane] == null || ownerIds[lane] == id || owners[lane].isClosed()) {
                    owners[lane] = session;
                    ownerIds[lane] = id;
                    return lane;
                }
            }
            throw new SQLException("No lane is free");
        }
    };
}
'
