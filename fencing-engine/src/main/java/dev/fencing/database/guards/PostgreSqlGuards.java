package dev.fencing.database.guards;

import dev.fencing.database.guards.GuardedTable.Order;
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

    private static final RefusalConditions.Syntax SYNTAX = new RefusalConditions.Syntax(
            PostgreSqlGuards::quoted,
            "NULLIF(current_setting('fencing.epoch', true), '')::bigint",
            "current_setting('fencing.non_job', true) = 'on'",
            "NEW.%1$s IS DISTINCT FROM OLD.%1$s");

    private static final String RAISE = "RAISE EXCEPTION USING ERRCODE = '" + SQL_STATE + "', MESSAGE = TG_ARGV[0];";

    /**
     * Temporary tables go to the end of the search path, so that no writer can supply its own mode.
     *
     * <p>Above {@code READ COMMITTED}, a transaction that began before the migration cannot see the row. It is refused
     * only if its snapshot has a guard that refuses, so that installing observing guards fails no request.
     */
    private static final String REFUSE_UNLESS_OBSERVING = """
            DECLARE
                observing boolean;
            BEGIN
                PERFORM pg_catalog.set_config('search_path', pg_catalog.current_setting('search_path') || ', pg_temp', true);
                BEGIN
                    observing := (SELECT mode = 'observe' FROM {modes} WHERE table_name = {table});
                EXCEPTION WHEN undefined_table THEN NULL;
                END;
                IF observing IS NULL THEN
                    observing := NOT EXISTS (SELECT 1 FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
                        WHERE t.tgrelid = TG_RELID AND t.tgname = TG_NAME AND strpos(p.prosrc, '{state}') > 0);
                END IF;
                IF NOT observing THEN
                    {raise}
                END IF;
            END;
            """;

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
            return !version.fixedMode().equals(Optional.of(GuardMode.ENFORCE)) && this != STORED;
        }

        String body(GuardedTable table, GuardVersion version) {
            // The startup check of an older instance may take a trigger with "RETURN OLD" for one that swallows
            // updates.
            String action = switch (version) {
                case CURRENT, WITH_REPAIR_ADVICE, WITHOUT_REPAIR_ADVICE ->
                    REFUSE_UNLESS_OBSERVING
                                    .replace("{raise}", RAISE)
                                    .replace("{state}", SQL_STATE)
                                    .replace("{modes}", ModeTable.TABLE)
                                    .replace("{table}", new PostgreSqlGuards().modeKey(table))
                            + PostgreSqlRecording.block(table) + "RETURN COALESCE(NEW, OLD);";
                case OBSERVING ->
                    PostgreSqlRecording.block(table)
                            + "IF TG_OP = 'DELETE' THEN\n    RETURN OLD;\nEND IF;\nRETURN NEW;";
                case ENFORCING, JOBS_ONLY -> RAISE;
            };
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
    public String createTables(GuardedTable table) {
        String modes = beside(table, ModeTable.TABLE);
        return "\n" + ModeTable.create(modes) + ";\nGRANT SELECT ON " + modes + " TO PUBLIC;\n\n"
                + ObservedWrites.create(inSchema(table, ObservedWrites.TABLE), "TIMESTAMP(3)") + ";\n";
    }

    @Override
    public String addMode(GuardedTable table, GuardMode mode) {
        return "\nINSERT INTO " + beside(table, ModeTable.TABLE) + " VALUES (" + modeKey(table) + ", '" + mode.id()
                + "') ON CONFLICT DO NOTHING;\n";
    }

    @Override
    public String beside(GuardedTable table, String name) {
        return prefix(table) + name;
    }

    /** These versions have the same triggers, and differ only in the functions. */
    @Override
    public Optional<String> upgrade(GuardedTable table) {
        return Optional.of(functions(table, GuardVersion.CURRENT));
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
        RefusalConditions comparison = new RefusalConditions(table, SYNTAX, version);
        GuardMessage message = new GuardMessage(table, version, "SET LOCAL fencing.non_job = 'on'");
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
        return prefix(table) + quoted(name);
    }

    private static String prefix(GuardedTable table) {
        return schema(table).map(schema -> schema + ".").orElse("");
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
