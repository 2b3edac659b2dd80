package dev.fencing.database.guards;

import dev.fencing.database.guards.ScriptedGuard.Cause;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.SchemaChanges;
import dev.fencing.sql.schema.StoredDefinition;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.syntax.script.ScriptStatements;
import dev.fencing.sql.tables.TableName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Works out which guards a database has after a sequence of SQL scripts, by reading the scripts without running them.
 */
public final class GuardState {

    /** Captures the trigger name and the table name of a generated {@code CREATE TRIGGER}, with any quotes. */
    private static final Pattern TRIGGER_AND_TABLE = Pattern.compile(
            "(?is)TRIGGER\\s++(.{1,600}?)\\s++(?:BEFORE|AFTER)\\s.{0,300}?\\sON\\s++(.{1,600}?)\\s++FOR\\s");

    private static final Pattern QUALIFIED = Pattern.compile("(?s)(.+?)\\.(?:\"[^\"]++\"|`[^`]++`|\\w++)");

    /**
     * Matches what is removed before two definitions are compared: whitespace, quotes, semicolons and {@code OR
     * REPLACE}. These differ between releases and migration tools.
     */
    private static final Pattern IGNORED_FORMATTING =
            Pattern.compile("(?i)\\$\\w*+\\$|[\\s'\"`;]++|\\bOR\\s++REPLACE\\b");

    /**
     * A PostgreSQL function that guard triggers call.
     *
     * @param replacedBy the statement that redefined the function while an existing guard was calling it, if any
     */
    private record GuardFunction(TableName name, String definition, Optional<Cause> replacedBy) {}

    private final List<ScriptedGuard> guards = new ArrayList<>();
    private final List<GuardFunction> functions = new ArrayList<>();
    private final Set<TableName> removedTables = new HashSet<>();
    private ModeRows modes = ModeRows.NONE;

    private GuardState() {}

    /**
     * Returns the guards that a database has after running these scripts in order. To save time, parsing starts at the
     * first script that mentions a guard.
     */
    public static GuardState after(List<SqlSource> scripts) {
        GuardState state = new GuardState();
        scripts.stream().dropWhile(script -> !mentionsGuard(script)).forEach(state::run);
        return state;
    }

    /** Returns the guards that some tables should have: those that exist after running only their generated script. */
    public static GuardState generated(List<GuardedTable> tables, String dialect, GuardVersion version) {
        GuardDialect generator = GuardDialect.named(dialect);
        SqlText script = SqlText.of(generator.asScript(
                tables.stream().map(table -> generator.install(table, version)).collect(Collectors.joining())));
        return after(List.of(new SqlSource("", script, DialectNames.named(dialect))));
    }

    /** Whether a script may create, change or drop a guard, or switch its mode. */
    public static boolean mentionsGuard(SqlSource script) {
        return mentionsGuard(script.text().text());
    }

    public static boolean mentionsGuard(String text) {
        return text.contains(GuardName.PREFIX);
    }

    /** Returns every guard that the scripts created, including those that a later statement dropped. */
    public List<ScriptedGuard> guards() {
        return List.copyOf(guards);
    }

    /** Returns the guards that a table has now. */
    public List<ScriptedGuard> on(TableName table) {
        return guards.stream()
                .filter(guard -> guard.exists() && table.matches(guard.table()))
                .toList();
    }

    /** Whether the scripts dropped or renamed a table, and no other table has taken its name since. */
    public boolean isRemoved(TableName table) {
        return removedTables.stream().anyMatch(table::matches);
    }

    /**
     * Returns the mode of a table's guards, or empty if it has none. One observing trigger is enough to let writes in.
     */
    public Optional<GuardMode> mode(TableName table) {
        return on(table).stream().map(guard -> mode(guard, table)).sorted().findFirst();
    }

    private GuardMode mode(ScriptedGuard guard, TableName table) {
        String code = functionDefinition(guard).orElse(guard.definition());
        if (code.contains(ModeTable.TABLE + "where")) {
            return modes.of(table).orElse(GuardMode.ENFORCE);
        }
        return code.contains(ObservedWrites.TABLE) ? GuardMode.OBSERVE : GuardMode.ENFORCE;
    }

    /** Whether a table has a row in {@link ModeTable}. */
    public boolean hasModeRow(TableName table) {
        return modes.of(table).isPresent();
    }

    /** Whether this state has all the guards of {@code expected}, each of them enabled and with the same definition. */
    public boolean includes(GuardState expected) {
        return expected.guards.stream()
                .allMatch(wanted -> guards.stream()
                        .anyMatch(guard -> guard.isSameTrigger(wanted)
                                && guard.exists()
                                && guard.disabledBy().isEmpty()
                                && guard.definition().equals(wanted.definition())
                                && functionDefinition(guard).equals(expected.functionDefinition(wanted))));
    }

    /** Returns the definition of the function that a guard calls, in lower case and without whitespace or quotes. */
    public Optional<String> functionDefinition(ScriptedGuard guard) {
        return function(guard).map(GuardFunction::definition);
    }

    /** Returns the statement that redefined the PostgreSQL function of a guard after the guard was created, if any. */
    public Optional<Cause> functionReplacedBy(ScriptedGuard guard) {
        return function(guard).flatMap(GuardFunction::replacedBy);
    }

    private Optional<GuardFunction> function(ScriptedGuard guard) {
        return functions.stream()
                .filter(function -> calls(guard, function.name()))
                .findFirst();
    }

    private void run(SqlSource script) {
        boolean mayChangeModes = mentionsGuard(script);
        for (ScriptStatement statement : ScriptStatements.split(script.text(), script.dialect())) {
            if (mayChangeModes) {
                modes = modes.after(statement.tokens().asWritten());
            }
            if (!statement.dataOnly()) {
                SchemaChanges.in(statement, script.dialect())
                        .forEach(change -> apply(change, action -> new Cause(script.path(), change.at(), action)));
            }
        }
    }

    /** Returns the guards after one more statement, which makes these changes. */
    public GuardState then(String path, Tokens statement, List<SchemaChange> changes) {
        ModeRows nextModes = modes.after(statement.asWritten());
        if (changes.isEmpty() && nextModes.equals(modes)) {
            return this;
        }
        GuardState next = new GuardState();
        next.modes = nextModes;
        next.guards.addAll(guards);
        next.functions.addAll(functions);
        next.removedTables.addAll(removedTables);
        changes.forEach(change -> next.apply(change, action -> new Cause(path, change.at(), action)));
        return next;
    }

    private void apply(SchemaChange change, Function<String, Cause> cause) {
        if (change instanceof SchemaChange.Define define) {
            define(define, cause);
        } else if (change instanceof SchemaChange.Undefine drop && drop.kind() == StoredDefinition.Kind.TRIGGER) {
            markRemoved(
                    guard -> guard.name().matches(drop.name())
                            && drop.on().map(guard.table()::matches).orElse(true),
                    cause.apply("drops"));
        } else if (change instanceof SchemaChange.Undefine drop && drop.kind() == StoredDefinition.Kind.ROUTINE) {
            markRemoved(guard -> calls(guard, drop.name()), cause.apply("drops the function of"));
        } else if (change instanceof SchemaChange.SwitchTrigger toggle) {
            guards.replaceAll(guard -> guard.table().matches(toggle.table())
                            && toggle.trigger().map(guard.name().name()::equals).orElse(true)
                    ? guard.disabled(toggle.fires() ? Optional.empty() : Optional.of(cause.apply("disables")))
                    : guard);
        } else if (change instanceof SchemaChange.DropTable drop) {
            remove(drop.table(), cause.apply("drops the table, and with it"));
        } else if (change instanceof SchemaChange.RenameTable rename) {
            rename(rename, cause.apply("renames the table, which takes along"));
        } else if (change instanceof SchemaChange.CreateTable create) {
            removedTables.removeIf(create.table()::matches);
        }
    }

    /** Returns SQL in the form in which definitions are compared. */
    static String normalised(String sql) {
        return IGNORED_FORMATTING.matcher(sql).replaceAll("").toLowerCase(Locale.ROOT);
    }

    private void define(SchemaChange.Define define, Function<String, Cause> cause) {
        StoredDefinition definition = define.definition();
        if (!definition.name().name().contains(GuardName.PREFIX)) {
            return;
        }
        String written = define.at().asWritten();
        String text = normalised(written);
        if (definition.kind() == StoredDefinition.Kind.ROUTINE) {
            functions.removeIf(function -> function.name().matches(definition.name()));
            boolean isCalled = guards.stream().anyMatch(guard -> guard.exists() && calls(guard, definition.name()));
            functions.add(new GuardFunction(
                    definition.name(),
                    text,
                    Optional.of(cause.apply("replaces the function of")).filter(any -> isCalled)));
        } else if (definition.kind() == StoredDefinition.Kind.TRIGGER
                && definition.on().isPresent()) {
            TableName table = definition.on().get();
            boolean replaces = guards.removeIf(
                    guard -> guard.table().matches(table) && guard.name().matches(definition.name()));
            guards.add(new ScriptedGuard(
                    table,
                    qualifier(written),
                    definition.name(),
                    text,
                    definition.calls(),
                    drop(definition, written),
                    cause.apply("creates"),
                    Optional.of(cause.apply("changes the definition of")).filter(any -> replaces),
                    Optional.empty(),
                    Optional.empty()));
        }
    }

    /**
     * Builds the {@code DROP TRIGGER} statement for a trigger. Only PostgreSQL needs {@code ON table} in it, and only
     * PostgreSQL triggers call a function, so the clause is added if the trigger calls one.
     */
    private static String drop(StoredDefinition trigger, String written) {
        Matcher names = TRIGGER_AND_TABLE.matcher(written);
        boolean found = names.find();
        String table = found ? names.group(2) : trigger.on().orElseThrow().toString();
        return "DROP TRIGGER IF EXISTS " + (found ? names.group(1) : trigger.name())
                + (trigger.calls().isPresent() ? " ON " + table : "");
    }

    private static Optional<String> qualifier(String written) {
        Matcher names = TRIGGER_AND_TABLE.matcher(written);
        Matcher qualified = QUALIFIED.matcher(names.find() ? names.group(2) : "");
        return qualified.matches() ? Optional.of(qualified.group(1)) : Optional.empty();
    }

    private void rename(SchemaChange.RenameTable rename, Cause cause) {
        List<ScriptedGuard> moved = guards.stream()
                .filter(guard -> guard.exists() && guard.table().matches(rename.from()))
                .map(guard -> guard.movedTo(rename.to()))
                .toList();
        remove(rename.from(), cause);
        guards.removeIf(guard -> moved.stream().anyMatch(guard::isSameTrigger));
        guards.addAll(moved);
        removedTables.removeIf(rename.to()::matches);
        modes = modes.renamed(rename.from(), rename.to());
    }

    private void remove(TableName table, Cause cause) {
        markRemoved(guard -> guard.table().matches(table), cause);
        removedTables.add(table);
    }

    private void markRemoved(Predicate<ScriptedGuard> affected, Cause cause) {
        guards.replaceAll(guard -> affected.test(guard) ? guard.lost(cause) : guard);
    }

    private static boolean calls(ScriptedGuard guard, TableName function) {
        return guard.function().filter(function::matches).isPresent();
    }
}
