package dev.fencing.sqlrules.context;

import dev.fencing.finding.Migration;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaBuilder;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.parse.ParsedScript;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Records at which point in the migrations each declared table becomes protected. Only writes after that point must be
 * fenced.
 *
 * <p>Protection starts at the end of the migration that adds the epoch column. For a table that is declared without an
 * epoch column, it starts with the migration that installs its guards, or else at the end of the one that creates it.
 * With {@code requestsMayWrite}, it starts no earlier than the migration that creates the lease table. If there is no
 * such migration, the table is protected from the start. {@link #isProtectedDuring} decides whether a migration is old,
 * and {@link #isProtected} whether a statement is.
 */
public final class ProtectionTimeline {

    private static final int FROM_THE_START = -1;

    /** Matches a statement that hands SQL to the database's scheduler, which runs it long after the migration. */
    private static final Pattern SCHEDULING = Pattern.compile(
            "(?i)\\b(?:ON\\s++SCHEDULE\\b|ALTER\\s++EVENT\\b|(?:cron|dbms_job|dbms_scheduler)\\.\\w++\\s*+\\(|cron\\.job\\b|sp_\\w+_jobstep\\b)");

    private final DeclaredTables tables;
    private final TableResolver resolver;

    /**
     * Tests whether a table is protected when the script starts. Present only in the timeline of a single script, and
     * empty in the timeline of a list of migrations.
     */
    private final Optional<Predicate<DeclaredTable>> protectedAtStart;

    /** For an undo script, the index of the statement that drops each table's epoch column. */
    private final Map<DeclaredTable, Integer> endedAt = new HashMap<>();

    /** For each table, the index of the migration at whose end its protection starts. */
    private final Map<DeclaredTable, Integer> startedIn = new HashMap<>();

    /** The tables whose protection starts with their guards or the lease table, and so already in that migration. */
    private final Set<DeclaredTable> postponed = new HashSet<>();

    /** The tables that wait for the lease table. No guards refuse what their old migrations have scheduled. */
    private final Set<DeclaredTable> unguarded = new HashSet<>();

    private final List<Migration.Timing> timings = new ArrayList<>();
    private final Map<DeclaredTable, Creation> created = new LinkedHashMap<>();

    /** The statement that creates a table. */
    public record Creation(ParsedScript.Step step, SchemaChange change) {}

    private ProtectionTimeline(
            DeclaredTables tables,
            List<ParsedScript> scripts,
            Schema initial,
            Optional<Predicate<DeclaredTable>> protectedAtStart) {
        this.tables = tables;
        this.resolver = new TableResolver(tables, scripts, initial);
        this.protectedAtStart = protectedAtStart;
    }

    /** Returns the timeline of a script that has no migration history. Every declared table is protected throughout. */
    public static ProtectionTimeline forScript(DeclaredTables tables, ParsedScript script, Schema initial) {
        return new ProtectionTimeline(tables, List.of(script), initial, Optional.of(table -> true));
    }

    /** Returns the timeline of any script that has no migration history and does not change the schema. */
    public static ProtectionTimeline forSchema(DeclaredTables tables, Schema schema) {
        return new ProtectionTimeline(tables, List.of(), schema, Optional.of(table -> true));
    }

    /** Returns the timeline of an undo script, in which dropping a table's epoch column ends its protection. */
    public static ProtectionTimeline forUndoScript(
            DeclaredTables tables, ParsedScript undo, Schema initial, Predicate<DeclaredTable> protectedAtStart) {
        ProtectionTimeline timeline =
                new ProtectionTimeline(tables, List.of(undo), initial, Optional.of(protectedAtStart));
        for (ParsedScript.Step step : undo.schemaSteps()) {
            for (SchemaChange change : step.changes()) {
                if (change instanceof SchemaChange.DropColumn drop) {
                    tables.named(drop.table()).stream()
                            .filter(table -> table.epochColumn().equals(drop.column()))
                            .forEach(table -> timeline.endedAt.putIfAbsent(table, step.index()));
                }
            }
        }
        return timeline;
    }

    /**
     * Returns the timeline of a list of migrations.
     *
     * @param leaseTable empty if the lease table is to postpone nothing
     */
    public static ProtectionTimeline forHistory(
            DeclaredTables tables,
            List<Migration> migrations,
            List<ParsedScript> scripts,
            Schema initial,
            Optional<TableName> leaseTable) {
        ProtectionTimeline timeline = new ProtectionTimeline(tables, scripts, initial, Optional.empty());
        timeline.findStarts(scripts, initial);
        migrations.forEach(migration -> timeline.timings.add(migration.timing()));
        timeline.postponeUntilGuarded(scripts);
        leaseTable.ifPresent(name -> timeline.postponeUntilLeased(scripts, name));
        return timeline;
    }

    public TableResolver resolver() {
        return resolver;
    }

    /** Whether the table is protected when this statement runs. */
    public boolean isProtected(DeclaredTable table, ParsedScript.Step step) {
        if (unguarded.contains(table)
                && SCHEDULING.matcher(step.statement().tokens().asWritten()).find()) {
            return true;
        }
        return isProtectedDuring(table, step.script().migration())
                && step.index() <= endedAt.getOrDefault(table, Integer.MAX_VALUE);
    }

    /** Whether any declared table is protected when this statement runs. */
    public boolean isAnyProtected(ParsedScript.Step step) {
        return tables.all().stream().anyMatch(table -> isProtected(table, step));
    }

    /** Whether the migration with this index can run while the table is protected. */
    public boolean isProtectedDuring(DeclaredTable table, int migration) {
        if (isProtectedAfter(table, postponed.contains(table) ? migration : migration - 1)) {
            return true;
        }
        return switch (timings.isEmpty() ? Migration.Timing.IN_ORDER : timings.get(migration)) {
            case IN_ORDER -> false;
            case REPEATED -> true;
            case OUT_OF_ORDER -> {
                // An out-of-order migration may run after later ones, and so after the table has become protected.
                // There are two exceptions: the migration that creates the table and the migration that adds its epoch
                // column. Both must run before protection starts.
                Creation creation = created.get(table);
                yield !isProtectedAfter(table, migration)
                        && (creation == null
                                || migration != creation.step().script().migration());
            }
        };
    }

    /** Whether the table is protected once the migration with this index has finished. */
    public boolean isProtectedAfter(DeclaredTable table, int migration) {
        return protectedAtStart
                .map(isProtected -> isProtected.test(table))
                .orElseGet(() -> migration >= startedIn.getOrDefault(table, FROM_THE_START));
    }

    /** Returns the index of the migration that starts each table's protection, if one does. */
    public Map<DeclaredTable, Integer> starts() {
        return Collections.unmodifiableMap(startedIn);
    }

    /** Whether a migration creates the lease table, and so may start a table's protection. */
    public boolean waitsForLeaseTable() {
        return !unguarded.isEmpty();
    }

    /** Whether the table is protected after the last statement, when stored routines and triggers run. */
    public boolean isProtectedAtEnd(DeclaredTable table) {
        return isProtectedAfter(table, Integer.MAX_VALUE) && !endedAt.containsKey(table);
    }

    /** Returns the declared tables that the migrations create but never give an epoch column. */
    public Map<DeclaredTable, Creation> missingEpochColumns() {
        Map<DeclaredTable, Creation> missing = new LinkedHashMap<>(created);
        missing.keySet().removeAll(startedIn.keySet());
        missing.keySet().removeIf(table -> !table.hasEpochColumn());
        return missing;
    }

    /**
     * Handles the tables that are declared without an epoch column. If a migration installs Fencing's guard trigger on
     * such a table, the table is protected only from that migration on. Writes in earlier migrations are not reported.
     */
    private void postponeUntilGuarded(List<ParsedScript> scripts) {
        Map<DeclaredTable, Integer> guardedIn = new HashMap<>();
        for (ParsedScript script : scripts) {
            script.schemaSteps().stream()
                    .flatMap(step -> step.defines().stream())
                    .map(SchemaChange.Define::definition)
                    .filter(definition -> definition.name().name().contains("fencing_guard_"))
                    .flatMap(definition -> definition.on().stream())
                    .flatMap(table -> tables.named(table).stream())
                    .filter(table -> !table.hasEpochColumn())
                    .forEach(table -> guardedIn.putIfAbsent(table, script.migration()));
        }
        guardedIn.forEach(this::postpone);
    }

    /** A table with {@code requestsMayWrite} gets no guards, but no job had a lease before the lease table existed. */
    private void postponeUntilLeased(List<ParsedScript> scripts, TableName leaseTable) {
        Optional<ParsedScript> creating =
                scripts.stream().filter(script -> creates(script, leaseTable)).findFirst();
        for (DeclaredTable table : tables.all()) {
            if (creating.isPresent()
                    && table instanceof DeclaredTable.Fenced fenced
                    && fenced.table().requestsMayWrite()) {
                postpone(table, creating.get().migration());
                unguarded.add(table);
            }
        }
    }

    private static boolean creates(ParsedScript script, TableName table) {
        return script.schemaSteps().stream()
                .flatMap(step -> step.changes().stream())
                .anyMatch(change -> change instanceof SchemaChange.CreateTable create && table.matches(create.table()));
    }

    private void postpone(DeclaredTable table, int migration) {
        if (migration > startedIn.getOrDefault(table, FROM_THE_START)) {
            startedIn.put(table, migration);
            postponed.add(table);
        }
    }

    private void findStarts(List<ParsedScript> scripts, Schema initial) {
        Set<DeclaredTable> unprotected = new LinkedHashSet<>(tables.all());
        SchemaBuilder builder = SchemaBuilder.from(initial);
        int migration = -1;
        for (ParsedScript script : scripts) {
            if (script.migration() != migration) {
                endMigration(unprotected, builder.schema(), migration);
                migration = script.migration();
            }
            for (ParsedScript.Step step : script.schemaSteps()) {
                for (SchemaChange change : step.changes()) {
                    unprotected.removeAll(protectedBeforeHistory(change, builder.schema()));
                    builder.apply(change);
                    if (change instanceof SchemaChange.CreateTable create && !isSelectInto(create)) {
                        recordCreation(create, step, builder.schema());
                    }
                }
            }
        }
        endMigration(unprotected, builder.schema(), migration);
    }

    /**
     * Returns the tables that must have been protected before the first migration, judging by this schema change. For
     * example, if the change alters an epoch column that no migration added, that column already existed.
     */
    private List<DeclaredTable> protectedBeforeHistory(SchemaChange change, Schema schema) {
        if (change instanceof SchemaChange.CreateTable create && isSelectInto(create)) {
            return schema.tables(create.table()).isEmpty() ? tables.named(create.table()) : List.of();
        }
        if (change instanceof SchemaChange.RedefineColumn redefine) {
            return withPreexistingEpoch(redefine.table(), redefine.column(), schema);
        }
        if (change instanceof SchemaChange.RenameColumn rename) {
            return withPreexistingEpoch(rename.table(), rename.from(), schema);
        }
        return change instanceof SchemaChange.DropColumn drop
                ? withPreexistingEpoch(drop.table(), drop.column(), schema)
                : List.of();
    }

    private List<DeclaredTable> withPreexistingEpoch(TableName name, String column, Schema schema) {
        boolean addedByMigration = schema.tables(name).stream()
                .anyMatch(table -> table.created() || table.column(column).isPresent());
        return addedByMigration
                ? List.of()
                : tables.named(name).stream()
                        .filter(table -> table.epochColumn().equals(column))
                        .toList();
    }

    /**
     * Whether the table is created by {@code SELECT … INTO}. That statement is itself checked as a write, so the table
     * must count as protected already, not only from the end of the migration.
     */
    private static boolean isSelectInto(SchemaChange.CreateTable create) {
        return create.at().is(0, "SELECT");
    }

    private void recordCreation(SchemaChange.CreateTable create, ParsedScript.Step step, Schema schema) {
        for (Table table : schema.tables(create.table())) {
            for (DeclaredTable declared : resolver.declared(table, schema)) {
                created.putIfAbsent(declared, new Creation(step, create));
            }
        }
    }

    private void endMigration(Set<DeclaredTable> unprotected, Schema schema, int migration) {
        if (unprotected.isEmpty() || migration < 0) {
            return;
        }
        for (Table table : schema.tables()) {
            for (DeclaredTable declared : resolver.declared(table, schema)) {
                // If a new table's columns are unknown, assume that they include the epoch, so that later writes are
                // checked.
                boolean becomesProtected = table.column(declared.epochColumn()).isPresent()
                        || (table.created() && (!table.columnsKnown() || !declared.hasEpochColumn()));
                if (becomesProtected && unprotected.remove(declared)) {
                    startedIn.put(declared, migration);
                }
            }
        }
    }
}
