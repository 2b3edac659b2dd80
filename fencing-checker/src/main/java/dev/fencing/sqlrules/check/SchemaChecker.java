package dev.fencing.sqlrules.check;

import dev.fencing.finding.Indirection;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.DataType;
import dev.fencing.sql.schema.ForeignKey;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.ProtectionTimeline;
import dev.fencing.sqlrules.context.TableResolver;
import dev.fencing.sqlrules.message.Diagnostic;
import dev.fencing.sqlrules.message.SchemaMessages;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for schema changes. {@code EpochColumnChanged} is reported at the change. {@code EpochColumnNullable},
 * {@code EpochColumnMissing} and {@code IndirectWrite} through a cascade depend on the final schema.
 */
final class SchemaChecker {

    private final DeclaredTables tables;
    private final ProtectionTimeline timeline;
    private final TableResolver resolver;
    private final List<PendingResult> results = new ArrayList<>();
    /** The tables dropped in the current migration, which may still create them again. */
    private final Map<DeclaredTable, PendingResult> dropped = new LinkedHashMap<>();
    /**
     * The declared tables renamed in the current migration. Another table may still take the old name before the
     * migration ends.
     */
    private final Map<DeclaredTable, Renamed> renamed = new LinkedHashMap<>();
    /**
     * For each table whose epoch column is currently nullable, the finding to report if it stays so. The key is the
     * table's id.
     */
    private final Map<Integer, PendingResult> nullable = new LinkedHashMap<>();

    private final IdentityHashMap<Tokens, Step> foreignKeys = new IdentityHashMap<>();

    /**
     * A declared table that was renamed.
     *
     * @param table its id; empty if the schema does not know the table
     */
    private record Renamed(Optional<Integer> table, PendingResult pending) {}

    SchemaChecker(DeclaredTables tables, ProtectionTimeline timeline) {
        this.tables = tables;
        this.timeline = timeline;
        this.resolver = timeline.resolver();
    }

    /** Checks a schema change before it is applied, and reports it if it drops, renames or weakens an epoch column. */
    void before(SchemaChange change, Step step, Schema schema) {
        if (change instanceof SchemaChange.DropColumn drop) {
            for (DeclaredTable declared : withEpochColumn(drop.table(), drop.column(), step, schema)) {
                results.add(columnChanged(
                        step,
                        drop.at(),
                        declared,
                        "is dropped",
                        "Keep the column as long as the table is declared as fenced."));
            }
        } else if (change instanceof SchemaChange.RenameColumn rename) {
            for (DeclaredTable declared : withEpochColumn(rename.table(), rename.from(), step, schema)) {
                results.add(columnChanged(
                        step,
                        rename.at(),
                        declared,
                        "is renamed to " + rename.to(),
                        "Keep the name, or change the declaration to " + rename.to() + " in the same release."));
            }
        } else if (change instanceof SchemaChange.RedefineColumn redefine) {
            for (DeclaredTable declared : withEpochColumn(redefine.table(), redefine.column(), step, schema)) {
                if (!hasTicket(declared)) {
                    checkRedefinition(redefine, declared, oldColumn(redefine, schema), step);
                }
            }
        } else if (change instanceof SchemaChange.ReplaceValues values) {
            for (DeclaredTable declared : declarationsOf(values.table(), schema)) {
                // Discarded epochs have a rule of their own.
                if (declared instanceof DeclaredTable.Fenced
                        && timeline.isProtected(declared, step)
                        && !(values.discards() && declared.epochColumn().equals(values.column()))) {
                    results.add(result(
                            step,
                            values.at(),
                            declared,
                            SchemaMessages.valuesComputed(declared.name(), values.column())));
                }
            }
        } else if (change instanceof SchemaChange.DropTable drop) {
            for (DeclaredTable declared : declarationsOf(drop.table(), schema)) {
                if (declared instanceof DeclaredTable.Fenced && timeline.isProtected(declared, step)) {
                    dropped.putIfAbsent(
                            declared, result(step, drop.at(), declared, SchemaMessages.tableDropped(declared)));
                }
            }
            schema.tables(drop.table()).forEach(each -> nullable.remove(each.id()));
        } else if (change instanceof SchemaChange.RenameTable rename) {
            recordRename(rename, step, schema);
        }
    }

    /** A ticket may have any type, and is NULL while nobody holds the row. */
    private static boolean hasTicket(DeclaredTable declared) {
        return declared instanceof DeclaredTable.Claims claims && claims.table().hasTicket();
    }

    private void recordRename(SchemaChange.RenameTable rename, Step step, Schema schema) {
        Optional<Integer> table =
                schema.tables(rename.from()).stream().findFirst().map(Table::id);
        for (DeclaredTable declared : declarationsOf(rename.from(), schema)) {
            if (declared instanceof DeclaredTable.Fenced fenced
                    && timeline.isProtected(declared, step)
                    && declared.hasEpochColumn()) {
                PendingResult pending =
                        result(step, rename.at(), declared, SchemaMessages.tableReplaced(fenced.table()));
                renamed.putIfAbsent(declared, new Renamed(table, pending));
            }
        }
    }

    /** Returns the declared tables whose epochs a schema change overwrites, each with the position to report. */
    Map<DeclaredTable, PendingResult> resetEpochs(SchemaChange.ReplaceValues values, Step step, Schema schema) {
        Map<DeclaredTable, PendingResult> resets = new LinkedHashMap<>();
        for (DeclaredTable declared : withEpochColumn(values.table(), values.column(), step, schema)) {
            resets.put(declared, PendingResult.ofChange(step, values.at(), declared.name(), Optional.empty()));
        }
        return resets;
    }

    /** Records foreign keys and nullable epoch columns after a change is applied. */
    void after(SchemaChange change, Step step, Schema schema) {
        if (change instanceof SchemaChange.CreateTable create) {
            create.foreignKeys().forEach(key -> foreignKeys.put(key.at(), step));
            recordNullability(create.table(), Optional.empty(), create.at(), step, schema);
        } else if (change instanceof SchemaChange.AddForeignKey add) {
            foreignKeys.put(add.foreignKey().at(), step);
        } else if (change instanceof SchemaChange.AddColumn add) {
            recordNullability(add.table(), Optional.of(add.column().name()), add.at(), step, schema);
        } else if (change instanceof SchemaChange.RenameColumn rename) {
            recordNullability(rename.table(), Optional.of(rename.to()), rename.at(), step, schema);
        } else if (change instanceof SchemaChange.RedefineColumn redefine) {
            recordNullability(redefine.table(), Optional.of(redefine.column()), redefine.at(), step, schema);
        } else if (change instanceof SchemaChange.DropColumn drop) {
            recordNullability(drop.table(), Optional.of(drop.column()), drop.at(), step, schema);
        }
    }

    /** Reports the fenced tables that this migration dropped or replaced without restoring the epoch column. */
    void endMigration(Schema schema) {
        dropped.forEach((declared, pending) -> {
            boolean recreated = schema.tables().stream()
                    .filter(each -> resolver.declared(each, schema).contains(declared))
                    .anyMatch(each -> startsAtEpochZero(each, declared));
            if (!recreated) {
                results.add(pending);
            }
        });
        dropped.clear();
        renamed.forEach((declared, rename) -> {
            boolean replaced = schema.tables(declared.name()).stream()
                    .filter(each -> !rename.table().equals(Optional.of(each.id())))
                    .anyMatch(each -> each.columnsKnown()
                            && each.column(declared.epochColumn()).isEmpty());
            if (replaced) {
                results.add(rename.pending());
            }
        });
        renamed.clear();
    }

    /** Checks the final schema, and returns all results. */
    List<PendingResult> endHistory(Schema schema) {
        nullable.forEach((id, pending) -> {
            boolean stillFenced = schema.table(id)
                    .filter(each -> resolver.declared(each, schema).stream().anyMatch(owner -> !hasTicket(owner)))
                    .isPresent();
            if (stillFenced) {
                results.add(pending);
            }
        });
        // Each Java string ends here, and hardly any has a foreign key.
        for (Table table : foreignKeys.isEmpty() ? List.<Table>of() : schema.tables()) {
            for (DeclaredTable declared : resolver.declared(table, schema)) {
                if (declared instanceof DeclaredTable.Fenced fenced && timeline.isProtectedAtEnd(declared)) {
                    table.foreignKeys().forEach(key -> checkCascade(key, fenced));
                }
            }
        }
        timeline.missingEpochColumns()
                .forEach((declared, creation) -> results.add(result(
                        creation.step(), creation.change().at(), declared, SchemaMessages.columnMissing(declared))));
        return results;
    }

    private void checkCascade(ForeignKey key, DeclaredTable.Fenced declared) {
        Step step = foreignKeys.get(key.at());
        // A cascade runs in the same transaction as the write to the parent table. If both tables use
        // Fence.TRANSACTION, the claim check for the parent's write also covers the cascade.
        boolean covered = !declared.hasEpochColumn()
                && tables.named(key.parent()).stream().anyMatch(parent -> !parent.hasEpochColumn());
        if (step == null || !key.writesChildren() || covered) {
            return;
        }
        List<String> actions = new ArrayList<>();
        if (key.onDelete() != ForeignKey.Action.REFUSE) {
            actions.add("ON DELETE " + key.onDelete().sql());
        }
        if (key.onUpdate() != ForeignKey.Action.REFUSE) {
            actions.add("ON UPDATE " + key.onUpdate().sql());
        }
        Diagnostic diagnostic = SchemaMessages.cascade(declared.table(), key.parent(), String.join(", ", actions));
        PendingResult pending = result(step, key.at(), declared, diagnostic)
                .with(Optional.of(String.join(", ", actions)), Optional.of(diagnostic));
        results.add(
                declared.hasEpochColumn()
                        ? pending
                        : pending.through(
                                new Indirection.Link(Set.of(IndirectWriteFinder.link(declared.name(), key)))));
    }

    private void checkRedefinition(
            SchemaChange.RedefineColumn redefine, DeclaredTable declared, Optional<Column> old, Step step) {
        // If the old type is unknown, assume BIGINT.
        DataType before = old.map(Column::type)
                .filter(each -> !each.equals(DataType.UNKNOWN))
                .orElse(DataType.BIGINT);
        boolean narrowed = redefine.type().filter(each -> !each.holds(before)).isPresent();
        boolean madeNullable =
                redefine.nullable().orElse(false) && !old.map(Column::nullable).orElse(false);
        if (narrowed) {
            String type = redefine.type().map(DataType::name).orElse("");
            results.add(columnChanged(
                    step,
                    redefine.at(),
                    declared,
                    "becomes " + type + ", which is not an integer type of at least the same width",
                    "Use an integer type that is at least as wide: bigint NOT NULL DEFAULT 0"));
        } else if (madeNullable) {
            results.add(columnChanged(
                    step,
                    redefine.at(),
                    declared,
                    "becomes nullable",
                    "Declare it NOT NULL: " + declared.epochColumn() + " bigint NOT NULL DEFAULT 0"));
        }
    }

    /**
     * Records whether a change has left an epoch column nullable.
     *
     * @param column the changed column; empty if any column may have changed
     */
    private void recordNullability(TableName name, Optional<String> column, Tokens at, Step step, Schema schema) {
        for (Table table : schema.tables(name)) {
            for (DeclaredTable declared : resolver.declaredNowOrLater(table, schema)) {
                boolean affected = column.map(declared.epochColumn()::equals).orElse(true);
                if (!affected || hasTicket(declared)) {
                    continue;
                }
                Optional<Column> epoch = table.column(declared.epochColumn());
                if (epoch.filter(Column::nullable).isEmpty()) {
                    nullable.remove(table.id());
                } else if (results.stream()
                        .noneMatch(reported -> reported.start() == ParsedScript.start(at)
                                && reported.script().equals(step.script())
                                && reported.statement() == step.index())) {
                    nullable.putIfAbsent(
                            table.id(), result(step, at, declared, SchemaMessages.columnNullable(declared)));
                }
            }
        }
    }

    /** Returns the protected tables with this name whose epoch column is {@code column}. */
    private List<DeclaredTable> withEpochColumn(TableName table, String column, Step step, Schema schema) {
        return declarationsOf(table, schema).stream()
                .filter(owner -> owner.epochColumn().equals(column))
                .filter(owner -> timeline.isProtected(owner, step))
                .toList();
    }

    private List<DeclaredTable> declarationsOf(TableName name, Schema schema) {
        List<Table> known = schema.tables(name);
        return known.isEmpty()
                ? tables.named(name)
                : known.stream()
                        .flatMap(each -> resolver.declared(each, schema).stream())
                        .distinct()
                        .toList();
    }

    private static Optional<Column> oldColumn(SchemaChange.RedefineColumn redefine, Schema schema) {
        return schema.tables(redefine.table()).stream()
                .flatMap(each -> each.column(redefine.column()).stream())
                .findFirst();
    }

    /**
     * Whether a table that was dropped and created again can still be fenced: its epoch column starts at 0, it needs no
     * epoch column, or its columns are unknown.
     */
    private static boolean startsAtEpochZero(Table table, DeclaredTable declared) {
        return !declared.hasEpochColumn()
                || (table.created() && !table.columnsKnown())
                || table.column(declared.epochColumn())
                        .filter(Column::startsAtZero)
                        .isPresent();
    }

    private static PendingResult columnChanged(
            Step step, Tokens at, DeclaredTable declared, String change, String advice) {
        return result(
                step,
                at,
                declared,
                SchemaMessages.columnChanged(declared.name(), declared.epochColumn(), change, advice));
    }

    private static PendingResult result(Step step, Tokens at, DeclaredTable declared, Diagnostic diagnostic) {
        return PendingResult.ofChange(step, at, declared.name(), Optional.of(diagnostic));
    }
}
