package dev.fencing.database.guards;

/**
 * The Java source of a guard on H2 that can record a row in {@link ObservedWrites}.
 *
 * <p>H2 has no named locks, so each trigger remembers which open session uses which lane. A trigger has only the
 * writer's privileges, so every user may write the records.
 */
final class H2Recording {

    private static final String MERGE = "MERGE INTO %s." + ObservedWrites.TABLE
            + " t USING (VALUES (CAST(?1 AS INT), CAST(?2 AS INT))) s (lane, writer_hash)"
            + " ON t.lane = s.lane AND t.table_name = ?3 AND t.operation = ?4 AND t.writer_hash = s.writer_hash"
            + " WHEN MATCHED THEN UPDATE"
            + " SET shared = shared OR db_user <> ?5, db_user = ?5, writes = writes + 1, last_utc = ?6"
            + " WHEN NOT MATCHED THEN INSERT VALUES (s.lane, ?3, ?4, s.writer_hash, ?5, ?7, FALSE, 1, ?6)";

    private static final String SOURCE = """
            import java.sql.*;
            @CODE
            org.h2.api.Trigger create() {
                return new org.h2.tools.TriggerAdapter() {
                    private final Connection[] owners = new Connection[1000];
                    private final int[] ownerIds = new int[1000];

                    @Override
                    public void fire(Connection session, ResultSet old, ResultSet now){throws} {
                        try {
                            check(session, old, now);
                        } catch (SQLException refused) {
            {refuse}                try {
                                count(session);
                            } catch (SQLException | RuntimeException notRecorded) {
                                // The write goes ahead without a record.
                            }
                        }
                    }

                    private void check(Connection session, ResultSet old, ResultSet now) throws SQLException {
            {checks}        }

                    private void count(Connection session) throws SQLException {
                        try (Statement query = session.createStatement();
                                ResultSet writer = query.executeQuery("{writer}");
                                PreparedStatement merge = session.prepareStatement(
                                        String.format("{merge}", query.enquoteIdentifier(schemaName, true)))) {
                            writer.next();
                            merge.setInt(1, lane(session, writer.getInt(1)));
                            merge.setInt(2, Math.floorMod(writer.getString(2).hashCode(), {writers}));
                            merge.setString(3, "{table}");
                            merge.setString(4, "{operation}");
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
            """.replace("{merge}", MERGE)
            .replace("{writer}", "SELECT SESSION_ID(), CURRENT_USER")
            .replace("{writers}", String.valueOf(ObservedWrites.WRITERS));

    private static final String REFUSE_UNLESS_OBSERVING = """
            try (Statement names = session.createStatement();
                    PreparedStatement modes = session.prepareStatement("SELECT 1 FROM "
                            + names.enquoteIdentifier(schemaName, true) + ".%s WHERE table_name = ? AND mode = ?")) {
                modes.setString(1, "{table}");
                modes.setString(2, "observe");
                if (!modes.executeQuery().next()) {
                    throw refused;
                }
            } catch (SQLException notObserving) {
                throw refused;
            }
            """.formatted(ModeTable.TABLE);

    /** The source of {@link GuardVersion#CURRENT}. */
    static final String SWITCHABLE =
            SOURCE.replace("{throws}", " throws SQLException").replace("{refuse}", REFUSE_UNLESS_OBSERVING.indent(16));

    /** The source of {@link GuardVersion#OBSERVING}. */
    static final String OBSERVING = SOURCE.replace("{throws}", "").replace("{refuse}", "");

    private H2Recording() {}

    static String create(String name) {
        return "\n" + ObservedWrites.create(name, "TIMESTAMP(3)") + ";\nGRANT SELECT, INSERT, UPDATE ON " + name
                + " TO PUBLIC;\n";
    }
}
