package dev.fencing.database.guards;

import dev.fencing.database.guards.GuardedTable.Order;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Guards for H2 2.0 and later.
 *
 * <p>An H2 trigger is a Java class. The migration contains its source, which H2 compiles, so H2 must run on a JDK (see
 * "CREATE TRIGGER" in H2's manual). Update triggers fire after the update, when no other trigger can change the row.
 * For writes that store no epoch, such as deletes, the session puts its epoch in {@code @fencing_epoch}.
 */
final class H2Guards implements GuardDialect {

    private static final RowTriggers TRIGGERS = new RowTriggers(256, H2Guards::quoted, H2Guards::quotedIfNeeded);

    private static final Pattern SIMPLE_NAME = Pattern.compile("[a-z_][a-z0-9_]*");

    private static final String SOURCE = """
            import java.sql.*;
            @CODE
            org.h2.api.Trigger create() {
                return new org.h2.tools.TriggerAdapter() {
                    @Override
                    public void fire(Connection session, ResultSet old, ResultSet now) throws SQLException {
            {checks}        }
                };
            }
            """;

    private static final String NON_JOB_CHECK = """
            try (Statement query = session.createStatement();
                    ResultSet nonJob = query.executeQuery("SELECT @fencing_non_job = 1")) {
                if (nonJob.next() && nonJob.getBoolean(1)) {
            {checks}        return;
                }
            }
            """;

    private static final String UNCHANGED_COLUMN_CHECK = """
            if (!java.util.Objects.equals(old.getObject("{column}"), now.getObject("{column}"))) {
                throw new SQLException("Fenced out: a non-job writer must not change {column}", "{state}");
            }
            """;

    private static final String UPDATE = """
            Long before = old.getObject("{epoch}", Long.class);
            Long after = now.getObject("{epoch}", Long.class);
            if (after == null || before != null && ({refused})) {
                throw new SQLException("{message}", "{state}");
            }
            """;

    private static final String SESSION_EPOCH_CHECK = """
            try (Statement query = session.createStatement();
                    ResultSet presented = query.executeQuery("SELECT CAST(@fencing_epoch AS BIGINT)")) {
                presented.next();
                Long epoch = presented.getObject(1, Long.class);
                if (epoch == null{stale}) {
                    throw new SQLException("{message}", "{state}");
                }
            }
            """;

    /**
     * A Java condition for the generated trigger: true if an update does not increase the sequence column, which orders
     * the writes of one claim. Such an update is refused unless it increases the epoch.
     */
    private static final String SEQUENCE_NOT_INCREASED =
            "now.getObject(\"{sequence}\") == null || old.getObject(\"{sequence}\") != null"
                    + " && now.getLong(\"{sequence}\") <= old.getLong(\"{sequence}\")";

    private static final String SEQUENCE_DECREASED = "old.getObject(\"{sequence}\") != null"
            + " && now.getObject(\"{sequence}\") != null"
            + " && now.getLong(\"{sequence}\") < old.getLong(\"{sequence}\")";

    @Override
    public String product() {
        return "H2";
    }

    @Override
    public String undo(List<GuardedTable> tables) {
        return TRIGGERS.undo(tables);
    }

    /** H2 bounds every wait by itself, to two seconds by default. */
    @Override
    public LockWait lockWait(List<GuardedTable> tables, boolean exclusive, String delimiter) {
        return LockWait.NONE;
    }

    @Override
    public String createTables(GuardedTable table) {
        String modes = beside(table, ModeTable.TABLE);
        return "\n" + ModeTable.create(modes) + ";\nGRANT SELECT ON " + modes + " TO PUBLIC;\n"
                + H2Recording.create(beside(table, ObservedWrites.TABLE));
    }

    @Override
    public String addMode(GuardedTable table, GuardMode mode) {
        return "\nINSERT INTO %1$s SELECT %2$s, '%3$s' WHERE NOT EXISTS (SELECT 1 FROM %1$s WHERE table_name = %2$s);\n"
                .formatted(beside(table, ModeTable.TABLE), modeKey(table), mode.id());
    }

    @Override
    public String beside(GuardedTable table, String name) {
        return TRIGGERS.schema(table) + name;
    }

    /**
     * Writes each trigger's Java source as a {@code '…'} string, because Liquibase would split a {@code $$…$$} string
     * at its semicolons.
     */
    @Override
    public String install(GuardedTable table, GuardVersion version) {
        return TRIGGERS.install(
                table, triggers(table, version), body -> " AS '\n" + body.replace("'", "''") + "'", delimiter());
    }

    @Override
    public String tableName(GuardedTable table) {
        return TRIGGERS.tableName(table);
    }

    @Override
    public String columnName(String column, Optional<String> exact) {
        return exact.map(H2Guards::quoted).orElseGet(() -> quotedIfNeeded(column));
    }

    @Override
    public List<GuardTrigger> triggers(GuardedTable table, GuardVersion version) {
        return table.events().stream()
                .map(event -> TRIGGERS.trigger(table, event, source(table, event, version)))
                .toList();
    }

    private static String source(GuardedTable table, RowEvent event, GuardVersion version) {
        String nonJob = version != GuardVersion.JOBS_ONLY && table.isFenced() ? nonJobChecks(table, event) : "";
        String source = switch (version) {
            case CURRENT, WITH_REPAIR_ADVICE, WITHOUT_REPAIR_ADVICE -> H2Recording.SWITCHABLE;
            case OBSERVING -> H2Recording.OBSERVING;
            case ENFORCING, JOBS_ONLY -> SOURCE;
        };
        return source.replace("{checks}", (nonJob + jobChecks(table, event)).indent(12))
                .replace("{operation}", event.name())
                .replace("{table}", escapeJava(table.name().name()))
                .replace("{epoch}", escapeJava(table.exactEpoch()))
                .replace(
                        "{sequence}",
                        table.exactSequence().map(H2Guards::escapeJava).orElse(""))
                .replace("{message}", escapeJava(new GuardMessage(table, version, GuardMessage.SET_VARIABLE).of(event)))
                .replace("{state}", SQL_STATE);
    }

    private static String nonJobChecks(GuardedTable table, RowEvent event) {
        String checks = "";
        if (event == RowEvent.UPDATE && table.order() != Order.TRANSACTION) {
            checks = UNCHANGED_COLUMN_CHECK.replace("{column}", "{epoch}")
                    + (table.sequence().isPresent() ? UNCHANGED_COLUMN_CHECK.replace("{column}", "{sequence}") : "");
        }
        return NON_JOB_CHECK.replace("{checks}", checks.indent(8));
    }

    private static String jobChecks(GuardedTable table, RowEvent event) {
        if (table.order() == Order.TRANSACTION) {
            return SESSION_EPOCH_CHECK.replace("{stale}", "");
        }
        if (event == RowEvent.UPDATE) {
            return UPDATE.replace("{refused}", refusedUpdate(table));
        }
        return "Long before = old.getObject(\"{epoch}\", Long.class);\n"
                + SESSION_EPOCH_CHECK.replace(
                        "{stale}",
                        " || before != null && epoch " + (table.order() == Order.STRICT ? "<=" : "<") + " before");
    }

    private static String refusedUpdate(GuardedTable table) {
        boolean isSequenced = table.sequence().isPresent();
        if (table.order() == Order.STRICT) {
            return isSequenced
                    ? "after < before || after.equals(before) && (" + SEQUENCE_NOT_INCREASED + ")"
                    : "after <= before";
        }
        return isSequenced ? "after < before || after.equals(before) && " + SEQUENCE_DECREASED : "after < before";
    }

    /**
     * Quotes a name only if it has special characters. An unquoted name works whether H2 is set to store names in upper
     * case, in lower case or as they are written. So does one in backticks, which also protect a reserved word.
     */
    private static String quotedIfNeeded(String name) {
        if (SIMPLE_NAME.matcher(name).matches()) {
            return name;
        }
        return SIMPLE_NAME.matcher(name.toLowerCase(Locale.ROOT)).matches() ? "`" + name + "`" : quoted(name);
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** Escapes text for a Java string literal. */
    private static String escapeJava(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }
}
