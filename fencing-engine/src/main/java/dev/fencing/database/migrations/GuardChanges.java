package dev.fencing.database.migrations;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.ModeTable;
import dev.fencing.database.guards.ScriptedGuard;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.tables.TableOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The guards that one database lacks after the existing migrations, or has in the wrong mode or version, or no longer
 * needs.
 *
 * @param sql the statements, each ending with the dialect's delimiter
 * @param switches the statements that switch modes, each ending with a semicolon, if nothing else changes
 * @param transitions an entry for each table that gets guards, even if its guards stay as they are
 * @param locked the tables whose triggers are created, or from which the last guards are dropped
 * @param exclusive whether existing triggers may be dropped
 * @param removed the undeclared tables that lose their guards
 * @param requested the mode that the user asked for
 * @param summary a phrase for each change
 */
public record GuardChanges(
        String sql,
        String switches,
        List<Transition> transitions,
        List<GuardedTable> locked,
        boolean exclusive,
        List<TableName> removed,
        Optional<GuardMode> requested,
        List<String> summary) {

    private static final Pattern DROPPED_FROM = Pattern.compile(" ON (?:(.+)\\.)?(?:\"([^\"]+)\"|\\w+)$");

    /** The mode of a table's guards before the new migration, if it has any, and after it. */
    public record Transition(GuardedTable table, Optional<GuardMode> before, GuardMode after) {

        private String phrase() {
            if (before.isEmpty() || before.get() == after) {
                return (after == GuardMode.OBSERVE ? "observes " : "guards ") + table.name();
            }
            return (after == GuardMode.OBSERVE ? "STOPS ENFORCING the guards of " : "enforces the guards of ")
                    + table.name();
        }
    }

    /** @param isGone whether a table that is not among the declared ones may lose its guards */
    static GuardChanges of(
            String dialect,
            List<GuardedTable> declared,
            ModeChoice modes,
            Predicate<TableName> isGone,
            List<List<MigrationStep>> histories) {
        GuardDialect generator = GuardDialect.named(dialect);
        List<GuardState> states = after(histories).toList();
        StringBuilder rows = new StringBuilder();
        StringBuilder triggers = new StringBuilder();
        List<Transition> transitions = new ArrayList<>();
        List<GuardedTable> needRows = new ArrayList<>();
        Map<GuardMode, List<GuardedTable>> switched = new EnumMap<>(GuardMode.class);
        List<GuardedTable> locked = new ArrayList<>();
        List<String> summary = new ArrayList<>();
        List<GuardedTable> guardable =
                declared.stream().filter(table -> !table.requestsMayWrite()).toList();
        for (GuardedTable table : modes.wantsGuards() ? guardable : List.<GuardedTable>of()) {
            Optional<GuardMode> before = modeBefore(table, states);
            GuardMode mode = modes.of(table.name()).or(() -> before).orElse(GuardMode.ENFORCE);
            Transition transition = new Transition(table, before, mode);
            transitions.add(transition);
            Optional<GuardedTable> current = intact(table, states, dialect, GuardVersion.CURRENT)
                    .or(() -> intact(table, states, dialect, GuardVersion.WITH_REPAIR_ADVICE))
                    .or(() -> intact(table, states, dialect, GuardVersion.WITHOUT_REPAIR_ADVICE));
            boolean keepsMode = before.equals(Optional.of(mode));
            if (current.isPresent() && keepsMode) {
                continue;
            }
            Optional<GuardedTable> earlier = intact(table, states, dialect, GuardVersion.ENFORCING)
                    .or(() -> intact(table, states, dialect, GuardVersion.OBSERVING));
            Optional<GuardedTable> upgraded =
                    earlier.filter(each -> generator.upgrade(each).isPresent());
            GuardedTable placed = current.or(() -> upgraded).orElse(table);
            if (current.isEmpty() && upgraded.isEmpty()) {
                triggers.append(generator.install(table, GuardVersion.CURRENT));
                locked.add(table);
            } else if (current.isEmpty()) {
                triggers.append(generator.upgrade(placed).orElseThrow());
            }
            if (current.isEmpty() || states.stream().noneMatch(state -> state.hasModeRow(table.name()))) {
                needRows.add(placed);
                rows.append(generator.addMode(placed, mode));
            }
            // Replacing guards must not undo a switch that an operator has made in the database.
            if (!keepsMode || modes.of(table.name()).isPresent()) {
                switched.computeIfAbsent(mode, any -> new ArrayList<>()).add(placed);
            }
            summary.add(
                    keepsMode && earlier.isPresent() ? "upgrades the guards of " + table.name() : transition.phrase());
        }
        Predicate<TableName> isDeclared =
                table -> declared.stream().anyMatch(each -> each.name().matches(table));
        Predicate<TableName> isOfRequests = isDeclared.and(
                table -> guardable.stream().noneMatch(each -> each.name().matches(table)));
        // Even the mode none drops the guards that would refuse requests.
        Predicate<TableName> mayLoseGuards = modes.wantsGuards() ? isDeclared.or(isGone) : isOfRequests;
        List<ScriptedGuard> obsolete = obsolete(dialect, guardable, states).stream()
                .filter(guard -> mayLoseGuards.test(guard.table()))
                .toList();
        List<TableName> dropped =
                obsolete.stream().map(ScriptedGuard::table).distinct().toList();
        for (TableName table : dropped) {
            if (isOfRequests.test(table)) {
                summary.add("REMOVES the guards of " + table + ", which has requestsMayWrite");
            } else if (isDeclared.test(table)) {
                summary.add("drops outdated guards of " + table);
            } else {
                summary.add("REMOVES the guards of " + table + ", which is no longer declared");
            }
        }
        // Dropping the triggers of one table after another could deadlock with the application's transactions.
        obsolete.stream()
                .filter(guard -> guardable.isEmpty() || isOfRequests.test(guard.table()))
                .flatMap(guard -> tableOf(guard).stream())
                .distinct()
                .forEach(locked::add);
        // They are dropped first, because one on a renamed table may have the name of a new guard.
        String drops = obsolete.stream()
                .map(guard -> "\n" + guard.drop() + generator.delimiter() + "\n")
                .distinct()
                .collect(Collectors.joining());
        boolean onlySwitches = drops.isEmpty() && needRows.isEmpty();
        String updates = switched.entrySet().stream()
                .flatMap(each -> ModeTable.switches(generator, each.getValue(), each.getKey()).stream())
                .map(update -> "\n" + update + (onlySwitches ? ";" : generator.delimiter()) + "\n")
                .collect(Collectors.joining());
        // A trigger must find its mode as soon as it exists, and MySQL commits each statement.
        return new GuardChanges(
                onlySwitches ? "" : drops + generator.createTables(needRows) + rows + updates + triggers,
                onlySwitches ? updates : "",
                List.copyOf(transitions),
                List.copyOf(locked),
                // A plain script has no history, and may run on a database that has guards.
                histories.isEmpty()
                        || guardable.isEmpty()
                        || dropped.stream().anyMatch(isOfRequests)
                        || transitions.stream()
                                .anyMatch(each -> each.before().isPresent() && locked.contains(each.table())),
                dropped.stream().filter(isDeclared.negate()).toList(),
                modes.mode(),
                List.copyOf(summary));
    }

    /** Returns the table as PostgreSQL's {@code DROP TRIGGER} names it. Only that name is used, for a lock. */
    private static List<GuardedTable> tableOf(ScriptedGuard guard) {
        return DROPPED_FROM
                .matcher(guard.drop())
                .results()
                .flatMap(name -> GuardedTable.of(TableOptions.parse("t:-:TRANSACTION", "")).stream()
                        .map(table -> table.named(guard.table().name())
                                .at(Optional.ofNullable(name.group(1)), Optional.ofNullable(name.group(2)))))
                .toList();
    }

    /** Returns the guards that each history leaves. */
    public static Stream<GuardState> after(List<List<MigrationStep>> histories) {
        return histories.stream()
                .map(history ->
                        GuardState.after(MigrationStep.textsOf(List.of(history)).toList()));
    }

    /** Guards that name no schema may be on a namesake of a table whose {@code CREATE TABLE} names one. */
    private static Optional<GuardMode> modeBefore(GuardedTable table, List<GuardState> states) {
        return states.stream()
                .filter(state -> !table.isRelocated()
                        || state.guards().stream()
                                .anyMatch(guard -> guard.qualifier().isPresent()
                                        && table.name().matches(guard.table())))
                .flatMap(state -> state.mode(table.name()).stream())
                .min(Comparator.naturalOrder());
    }

    /** Returns the table as its guards name it, if they are intact and of this version. */
    private static Optional<GuardedTable> intact(
            GuardedTable table, List<GuardState> states, String dialect, GuardVersion version) {
        if (has(states, spellings(table, states), dialect, version)) {
            return Optional.of(table);
        }
        // Installed guards may not qualify a table in the usual schema, and remain valid.
        return Optional.of(table.at(Optional.empty(), table.spelling().table()))
                .filter(released -> !table.isRelocated() && has(states, List.of(released), dialect, version));
    }

    /** Returns the ways in which existing guards may name the table. A placeholder's value varies with the profile. */
    private static List<GuardedTable> spellings(GuardedTable table, List<GuardState> states) {
        if (table.schemaSql().filter(schema -> schema.contains("${")).isEmpty()) {
            return List.of(table);
        }
        return states.stream()
                .flatMap(state -> state.guards().stream())
                .filter(guard ->
                        table.name().matches(guard.table()) && guard.qualifier().isPresent())
                .map(guard -> table.at(guard.qualifier(), table.spelling().table()))
                .distinct()
                .toList();
    }

    private static boolean has(
            List<GuardState> states, List<GuardedTable> spellings, String dialect, GuardVersion version) {
        return spellings.stream()
                .map(table -> GuardState.generated(List.of(table), dialect, version))
                .anyMatch(expected -> states.stream().anyMatch(state -> state.includes(expected)));
    }

    /** Returns the guards that would go on refusing writes although no declaration needs them. */
    private static List<ScriptedGuard> obsolete(String dialect, List<GuardedTable> declared, List<GuardState> states) {
        List<ScriptedGuard> needed = declared.stream()
                .flatMap(table -> GuardState.generated(List.of(table), dialect, GuardVersion.CURRENT).guards().stream())
                .toList();
        return states.stream()
                .flatMap(state -> state.guards().stream())
                .filter(guard -> guard.exists()
                        && guard.function().isPresent() == dialect.equals("postgresql")
                        && needed.stream().noneMatch(guard::isSameTrigger))
                .toList();
    }
}
