package dev.fencing.guard;

import dev.fencing.guard.GuardedTable.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Guards for PostgreSQL 13 and later.
 *
 * <p>Each condition is in a trigger's {@code WHEN} clause, so that most accepted writes call no function. Triggers fire
 * in name order (see "Overview of Trigger Behavior" in PostgreSQL's manual), so the prefix {@code zz_} lets the guards
 * see the changes that other triggers make to the row. For writes that store no epoch, such as deletes, the session
 * puts its epoch in the setting {@code fencing.epoch}.
 */
final class PostgreSqlGuards implements GuardDialect {

    private static final int MAX_NAME_LENGTH = 63;

    private static final String PREFIX = "zz_fencing_guard";

    private static final List<String> SUFFIXES =
            List.of("_insert", "_update", "_stored", "_unstored", "_delete", "_truncate");

    private static final Comparison.Syntax SYNTAX = new Comparison.Syntax(
            PostgreSqlGuards::quoted,
            "NULLIF(current_setting('fencing.epoch', true), '')::bigint",
            "current_setting('fencing.non_job', true) = 'on'",
            "NEW.%1$s IS DISTINCT FROM OLD.%1$s");

    /** The PL/pgSQL functions that the guard triggers call, each with the suffix of its name and its body. */
    private enum Routine {
        REFUSE("", """
                BEGIN
                    {action}
                END
                """),
        STORED("_stored", """
                BEGIN
                    PERFORM set_config('fencing.stored', 'yes', true);
                    RETURN NEW;
                END
                """),
        UNSTORED("_unstored", """
                BEGIN
                    IF current_setting('fencing.stored', true) IS DISTINCT FROM 'yes' THEN
                        {action}
                    END IF;
                    PERFORM set_config('fencing.stored', 'no', true);
                    RETURN NEW;
                END
                """);

        private final String suffix;
        private final String template;

        Routine(String suffix, String template) {
            this.suffix = suffix;
            this.template = template;
        }

        boolean records(GuardVersion version) {
            return version == GuardVersion.OBSERVING && this != STORED;
        }

        String body(GuardedTable table, GuardVersion version) {
            if (!records(version)) {
                return template.replace(
                        "{action}", "RAISE EXCEPTION USING ERRCODE = '" + SQL_STATE + "', MESSAGE = TG_ARGV[0];");
            }
            String action = PostgreSqlRecording.block(table)
                    + "IF TG_OP = 'DELETE' THEN\n    RETURN OLD;\nEND IF;\nRETURN NEW;";
            return template.replace(
                    "{action}", action.indent(this == REFUSE ? 4 : 8).strip());
        }
    }

    private record Trigger(String suffix, String event, String condition, Routine routine, String message) {}

    @Override
    public String product() {
        return "PostgreSQL";
    }

    @Override
    public LockWait lockWait(List<GuardedTable> tables, boolean exclusive, String delimiter) {
        return PostgreSqlLocks.on(tables.stream().map(this::tableName).toList(), exclusive);
    }

    @Override
    public String createRecords(GuardedTable table) {
        return "\n" + ObservedWrites.create(inSchema(table, ObservedWrites.TABLE), "TIMESTAMP(3)") + ";\n";
    }

    /** Both modes have the same triggers, and differ only in the functions. */
    @Override
    public Optional<String> switchTo(GuardedTable table, GuardMode mode) {
        return Optional.of(functions(table, mode.version()));
    }

    @Override
    public String undo(List<GuardedTable> tables) {
        StringBuilder undo = new StringBuilder();
        for (GuardedTable table : tables) {
            undo.append('\n');
            SUFFIXES.forEach(suffix -> undo.append(drop(table, suffix)));
            for (Routine routine : Routine.values()) {
                undo.append("DROP FUNCTION IF EXISTS " + function(table, routine) + "();\n");
            }
        }
        return undo.toString();
    }

    @Override
    public List<GuardTrigger> triggers(GuardedTable table, GuardVersion version) {
        return plan(table, version).stream()
                .map(each -> new GuardTrigger(
                        PREFIX + each.suffix(),
                        each.event(),
                        each.condition(),
                        each.routine().body(table, version)))
                .toList();
    }

    private static List<Trigger> plan(GuardedTable table, GuardVersion version) {
        Comparison comparison = new Comparison(table, SYNTAX, version);
        GuardMessage message = new GuardMessage(table);
        List<Trigger> triggers = new ArrayList<>();
        for (RowEvent event : table.events()) {
            triggers.add(new Trigger(
                    event.suffix(),
                    "BEFORE " + event,
                    when(comparison.refused(event)),
                    Routine.REFUSE,
                    message.of(event)));
        }
        if (table.order() == Order.REENTRANT) {
            // Here one claim may write a row twice, so an update may keep the epoch, but only if it assigns the epoch
            // column. An UPDATE OF trigger ("_stored") detects the assignment and sets a flag. The next trigger
            // ("_unstored") refuses the row if the flag is not set.
            String same = when(comparison.sameEpoch());
            triggers.add(
                    new Trigger("_stored", "BEFORE UPDATE OF " + quoted(table.exactEpoch()), same, Routine.STORED, ""));
            triggers.add(
                    new Trigger("_unstored", "BEFORE UPDATE", same, Routine.UNSTORED, message.of(RowEvent.UPDATE)));
        }
        if (table.isFenced()) {
            triggers.add(new Trigger(
                    "_truncate", "BEFORE TRUNCATE", "FOR EACH STATEMENT", Routine.REFUSE, message.truncate()));
        }
        return triggers;
    }

    @Override
    public String tableName(GuardedTable table) {
        return inSchema(table, table.exactName());
    }

    @Override
    public String columnName(String column, Optional<String> exact) {
        return quoted(exact.orElse(column));
    }

    @Override
    public String install(GuardedTable table, GuardVersion version) {
        List<Trigger> triggers = plan(table, version);
        StringBuilder sql = new StringBuilder(functions(table, version));
        // Drop the guard triggers of every kind, even those that are not created again: they may remain from a time
        // when the table was declared differently.
        for (String suffix : SUFFIXES) {
            sql.append('\n').append(drop(table, suffix));
            triggers.stream()
                    .filter(each -> each.suffix().equals(suffix))
                    .forEach(each -> sql.append(create(table, each)));
        }
        return sql.toString();
    }

    private static String functions(GuardedTable table, GuardVersion version) {
        return plan(table, version).stream()
                .map(Trigger::routine)
                .distinct()
                .map(routine -> "\nCREATE OR REPLACE FUNCTION " + function(table, routine)
                        + "() RETURNS trigger LANGUAGE plpgsql"
                        + (routine.records(version)
                                ? PostgreSqlRecording.attributes(table) + " AS "
                                        + codeLiteral(routine.body(table, version)) + ";\n"
                                : " AS $guard$\n" + routine.body(table, version) + "$guard$;\n"))
                .collect(Collectors.joining());
    }

    private static String create(GuardedTable table, Trigger trigger) {
        String argument =
                trigger.message().isEmpty() ? "" : "'" + trigger.message().replace("'", "''") + "'";
        return "CREATE TRIGGER " + PREFIX + trigger.suffix() + " " + trigger.event() + " ON "
                + inSchema(table, table.exactName()) + " " + trigger.condition() + "\n    EXECUTE FUNCTION "
                + function(table, trigger.routine()) + "(" + argument + ");\n";
    }

    private static String when(String condition) {
        return "FOR EACH ROW\n    WHEN (" + condition + ")";
    }

    private static String drop(GuardedTable table, String suffix) {
        return "DROP TRIGGER IF EXISTS " + PREFIX + suffix + " ON " + inSchema(table, table.exactName()) + ";\n";
    }

    private static String function(GuardedTable table, Routine routine) {
        return inSchema(table, GuardName.of(table.name(), routine.suffix, MAX_NAME_LENGTH));
    }

    private static String inSchema(GuardedTable table, String name) {
        return schema(table).map(schema -> schema + ".").orElse("") + quoted(name);
    }

    static Optional<String> schema(GuardedTable table) {
        return table.schemaSql().or(() -> table.exactSchema().map(PostgreSqlGuards::quoted));
    }

    /** Quotes PL/pgSQL with nested blocks. Liquibase would split it at a semicolon if it were in dollar quotes. */
    static String codeLiteral(String code) {
        return "'\n" + code.replace("'", "''") + "'";
    }

    static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
