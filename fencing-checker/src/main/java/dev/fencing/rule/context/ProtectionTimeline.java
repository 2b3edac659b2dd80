package dev.fencing.rule.context;

import dev.fencing.rule.Migration;
import dev.fencing.schema.Column;
import dev.fencing.schema.Reached;
import dev.fencing.schema.Schema;
import dev.fencing.schema.SchemaBuilder;
import dev.fencing.schema.SchemaChange;
import dev.fencing.schema.Table;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Which table of a history is which declared one, and since when it is protected.
 *
 * <p>A table is protected from the end of the migration that gives it its epoch column, or creates it if it needs none.
 * A table that no migration gives one counts as protected from the start. A renamed table stays the declared one, as
 * long as no other takes its name.
 */
public final class ProtectionTimeline {

    private static final int FROM_THE_START = -1;

    private final DeclaredTables guards;
    /** Which tables are protected where the first text begins; empty for a history, which tells since when. */
    private final Optional<Predicate<DeclaredTable>> atFirst;

    /** By the tables that a text takes the protection from, the statement that does so. */
    private final Map<DeclaredTable, Integer> takenBy = new HashMap<>();
    /** By the number of a table, the declared ones whose name it bears at any time. */
    private final Map<Integer, Set<DeclaredTable>> everNamed = new HashMap<>();

    /** By their numbers, the tables as the last statement leaves them. */
    private final Map<Integer, Table> last = new HashMap<>();

    private final List<Migration.Timing> timings = new ArrayList<>();
    private final Map<DeclaredTable, Integer> givenIn = new HashMap<>();
    private final Map<DeclaredTable, Made> created = new LinkedHashMap<>();

    /** A statement that makes something. */
    public record Made(ParsedScript.Step step, SchemaChange change) {}

    private ProtectionTimeline(DeclaredTables guards, Optional<Predicate<DeclaredTable>> atFirst) {
        this.guards = guards;
        this.atFirst = atFirst;
    }

    /** A text without a history: whatever it writes counts. */
    public static ProtectionTimeline always(DeclaredTables guards, List<ParsedScript> units, Schema known) {
        ProtectionTimeline protection = new ProtectionTimeline(guards, Optional.of(guard -> true));
        protection.learnNames(units, known);
        return protection;
    }

    /**
     * A text that takes a migration back: who drops the epoch column ends the protection by that.
     *
     * @param atFirst which tables are protected where it runs
     */
    public static ProtectionTimeline undoing(
            DeclaredTables guards, ParsedScript undo, Schema known, Predicate<DeclaredTable> atFirst) {
        ProtectionTimeline protection = new ProtectionTimeline(guards, Optional.of(atFirst));
        protection.learnNames(List.of(undo), known);
        for (ParsedScript.Step step : undo.schemaSteps()) {
            for (SchemaChange change : step.changes()) {
                if (change instanceof SchemaChange.DropColumn drop) {
                    guards.named(drop.table()).stream()
                            .filter(guard -> guard.epochColumn().equals(drop.column()))
                            .forEach(guard -> protection.takenBy.putIfAbsent(guard, step.index()));
                }
            }
        }
        return protection;
    }

    public static ProtectionTimeline since(
            DeclaredTables guards, List<Migration> migrations, List<ParsedScript> units, Schema known) {
        ProtectionTimeline protection = new ProtectionTimeline(guards, Optional.empty());
        protection.learnNames(units, known);
        protection.learnGivers(units, known);
        migrations.forEach(migration -> protection.timings.add(migration.timing()));
        protection.postponeUntilGuarded(units);
        return protection;
    }

    /** Whether a write in that statement counts. */
    public boolean holds(DeclaredTable guard, ParsedScript.Step step) {
        return holdsIn(guard, step.unit().migration())
                && step.index() <= takenBy.getOrDefault(guard, Integer.MAX_VALUE);
    }

    /** Whether a migration can run while a table is protected. */
    public boolean holdsIn(DeclaredTable guard, int migration) {
        if (holdsAfter(guard, migration - 1)) {
            return true;
        }
        return switch (timings.isEmpty() ? Migration.Timing.IN_ORDER : timings.get(migration)) {
            case IN_ORDER -> false;
            case REPEATED -> true;
            case OUT_OF_ORDER -> {
                // The epoch column cannot be added before its table has been created.
                Made creation = created.get(guard);
                yield !holdsAfter(guard, migration)
                        && (creation == null
                                || migration != creation.step().unit().migration());
            }
        };
    }

    /** Whether a write counts that runs behind that migration and before the next one. */
    public boolean holdsAfter(DeclaredTable guard, int migration) {
        return atFirst.map(protectedThen -> protectedThen.test(guard))
                .orElseGet(() -> migration >= givenIn.getOrDefault(guard, FROM_THE_START));
    }

    /** Whether a write counts that lives on behind the last migration. */
    public boolean holdsInTheEnd(DeclaredTable guard) {
        return holdsAfter(guard, Integer.MAX_VALUE) && !takenBy.containsKey(guard);
    }

    /** Whether a write in that statement to a table that nobody can name may count. */
    public boolean holdsAny(ParsedScript.Step step) {
        return guards.all().stream().anyMatch(g -> holds(g, step));
    }

    /** The statements that create declared tables which never get their epoch column. */
    public Map<DeclaredTable, Made> neverGiven() {
        Map<DeclaredTable, Made> never = new LinkedHashMap<>(created);
        never.keySet().removeAll(givenIn.keySet());
        never.keySet().removeIf(guard -> !guard.hasEpochColumn());
        return never;
    }

    /** The declared tables that a table is. */
    public List<DeclaredTable> declared(Table table, Schema now) {
        List<DeclaredTable> direct = guards.named(table.name());
        if (!direct.isEmpty()) {
            return direct;
        }
        List<DeclaredTable> once = new ArrayList<>();
        for (DeclaredTable guard : everNamed.getOrDefault(table.id(), Set.of())) {
            if (now.tables(guard.name()).isEmpty()) {
                once.add(guard);
            }
        }
        return once;
    }

    /**
     * The declared tables that a table is or is going to be: one that is made to change places with a declared one, or
     * to become a part of it, brings along what is written into it before.
     */
    public List<DeclaredTable> declaredOrBecoming(Table table, Schema now) {
        List<DeclaredTable> declared = declared(table, now);
        Table later = last.get(table.id());
        if (!declared.isEmpty() || later == null) {
            return declared;
        }
        Set<DeclaredTable> becoming = new LinkedHashSet<>();
        for (TableName name : later.names()) {
            if (!table.names().contains(name)) {
                becoming.addAll(guards.named(name));
            }
        }
        for (int parent : later.everParents()) {
            if (!table.everParents().contains(parent)) {
                now.table(parent).ifPresent(p -> becoming.addAll(declared(p, now)));
            }
        }
        return List.copyOf(becoming);
    }

    /** The declared tables that a statement writes when it writes under this name, and how it sees them. */
    public List<Hit> written(TableName name, Schema now) {
        List<DeclaredTable> direct = guards.named(name);
        if (!direct.isEmpty() || !now.knows(name)) {
            return direct.stream().map(g -> Hit.direct(g)).toList();
        }
        return now.reached(name, reached -> !declared(reached, now).isEmpty()).stream()
                .flatMap(reached -> declared(reached, now).stream().map(g -> Hit.through(g, name, reached)))
                .toList();
    }

    private List<DeclaredTable> declared(Reached reached, Schema now) {
        return reached.table().map(t -> declaredOrBecoming(t, now)).orElseGet(() -> guards.named(reached.name()));
    }

    /**
     * A declared table under the name by which a statement calls it.
     *
     * @param epochColumn the name by which the statement sees the epoch column; empty if it does not see it
     */
    public record Hit(DeclaredTable guard, TableName as, Optional<String> epochColumn) {

        static Hit direct(DeclaredTable guard) {
            return new Hit(guard, guard.name(), Optional.of(guard.epochColumn()));
        }

        static Hit through(DeclaredTable guard, TableName as, Reached reached) {
            return new Hit(guard, as, reached.shows(guard.epochColumn()));
        }
    }

    private void learnNames(List<ParsedScript> units, Schema known) {
        SchemaBuilder fold = SchemaBuilder.from(known);
        units.forEach(u -> u.schemaSteps().forEach(s -> s.changes().forEach(fold::apply)));
        for (Table table : fold.everyTable()) {
            last.put(table.id(), table);
            for (TableName name : table.names()) {
                for (DeclaredTable guard : guards.named(name)) {
                    everNamed
                            .computeIfAbsent(table.id(), i -> new LinkedHashSet<>())
                            .add(guard);
                }
            }
        }
    }

    private void learnGivers(List<ParsedScript> units, Schema known) {
        Set<DeclaredTable> waiting = new LinkedHashSet<>(guards.all());
        SchemaBuilder fold = SchemaBuilder.from(known);
        int migration = -1;
        for (ParsedScript unit : units) {
            if (unit.migration() != migration) {
                settle(waiting, fold.schema(), migration);
                migration = unit.migration();
            }
            for (ParsedScript.Step step : unit.schemaSteps()) {
                for (SchemaChange change : step.changes()) {
                    waiting.removeAll(alreadyGiven(change, fold.schema()));
                    fold.apply(change);
                    if (change instanceof SchemaChange.CreateTable create && !fills(create)) {
                        noteCreated(create, step, fold.schema());
                    }
                }
            }
        }
        settle(waiting, fold.schema(), migration);
    }

    /**
     * A table without an epoch column was not fenced yet in the migrations before the one that installs its first
     * guard.
     */
    private void postponeUntilGuarded(List<ParsedScript> scripts) {
        Map<DeclaredTable, Integer> guardedIn = new HashMap<>();
        for (ParsedScript script : scripts) {
            script.schemaSteps().stream()
                    .flatMap(step -> step.defines().stream())
                    .map(SchemaChange.Define::definition)
                    .filter(definition -> definition.name().name().contains("fencing_guard_"))
                    .flatMap(definition -> definition.on().stream())
                    .flatMap(table -> guards.named(table).stream())
                    .filter(table -> !table.hasEpochColumn())
                    .forEach(table -> guardedIn.putIfAbsent(table, script.migration()));
        }
        // A migration that can run late may run after the guards.
        guardedIn.values().removeIf(at -> at > 0 && timings.get(at - 1) == Migration.Timing.OUT_OF_ORDER);
        guardedIn.forEach((table, migration) -> givenIn.merge(table, migration - 1, Math::max));
    }

    /** The declared tables whose epoch column a statement changes that no migration has given: it was there before. */
    private List<DeclaredTable> alreadyGiven(SchemaChange change, Schema now) {
        if (change instanceof SchemaChange.CreateTable create && fills(create)) {
            return now.tables(create.table()).isEmpty() ? guards.named(create.table()) : List.of();
        }
        TableName table;
        String column;
        if (change instanceof SchemaChange.RedefineColumn redefine) {
            table = redefine.table();
            column = redefine.column();
        } else if (change instanceof SchemaChange.RenameColumn rename) {
            table = rename.table();
            column = rename.from();
        } else if (change instanceof SchemaChange.DropColumn drop) {
            table = drop.table();
            column = drop.column();
        } else {
            return List.of();
        }
        boolean made = now.tables(table).stream()
                .anyMatch(t -> t.created() || t.column(column).isPresent());
        return made
                ? List.of()
                : guards.named(table).stream()
                        .filter(guard -> guard.epochColumn().equals(column))
                        .toList();
    }

    /** Who writes SELECT … INTO means the rows. That it makes the table as well does not begin its protection. */
    private static boolean fills(SchemaChange.CreateTable create) {
        return create.at().is(0, "SELECT");
    }

    private void noteCreated(SchemaChange.CreateTable create, ParsedScript.Step step, Schema now) {
        for (Table table : now.tables(create.table())) {
            for (DeclaredTable guard : declared(table, now)) {
                created.putIfAbsent(guard, new Made(step, create));
            }
        }
    }

    private void settle(Set<DeclaredTable> waiting, Schema now, int migration) {
        if (waiting.isEmpty() || migration < 0) {
            return;
        }
        Set<DeclaredTable> given = new LinkedHashSet<>();
        for (Table table : now.tables()) {
            for (DeclaredTable guard : declared(table, now)) {
                Optional<Column> epoch = table.column(guard.epochColumn());
                // Columns that nobody can list may hold the epoch; then it is safer to take it that they do.
                if (waiting.contains(guard)
                        && (epoch.isPresent()
                                || (table.created() && (!table.columnsKnown() || !guard.hasEpochColumn())))) {
                    given.add(guard);
                }
            }
        }
        given.forEach(g -> givenIn.put(g, migration));
        waiting.removeAll(given);
    }

    /** The fenced table as a statement sees it, so that the proof looks for the names that the statement uses. */
    public static FencedTable seen(FencedTable table, Hit hit) {
        return new FencedTable(
                hit.as(),
                // A column that the view hides has no name here that a condition could use.
                hit.epochColumn().orElse(" "),
                table.comparison(),
                table.sequenceColumn(),
                table.repository(),
                table.fence());
    }
}
