package dev.fencing.rule.check;

import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.context.ParsedScript.Step;
import dev.fencing.rule.context.ProtectionTimeline;
import dev.fencing.rule.message.Messages;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.schema.Column;
import dev.fencing.schema.DataType;
import dev.fencing.schema.ForeignKey;
import dev.fencing.schema.Schema;
import dev.fencing.schema.SchemaChange;
import dev.fencing.schema.Table;
import dev.fencing.sql.Tokens;
import dev.fencing.table.TableName;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges what statements do to the epoch columns: {@code EpochColumnChanged} at once, {@code EpochColumnNullable},
 * {@code IndirectWrite} by cascades and {@code EpochColumnMissing} by the state at the end.
 */
final class SchemaChecker {

    private final DeclaredTables guards;
    private final ProtectionTimeline protection;
    private final List<PendingResult> drafts = new ArrayList<>();
    /** Tables that were dropped in the migration that is read, and may be created anew in it. */
    private final Map<DeclaredTable, PendingResult> dropped = new LinkedHashMap<>();
    /** Tables that were renamed in the migration that is read, and whose name another one may take in it. */
    private final Map<DeclaredTable, Renamed> renamed = new LinkedHashMap<>();
    /** By the number of a table, the statement that left its epoch column nullable. */
    private final Map<Integer, PendingResult> nullable = new LinkedHashMap<>();

    private final IdentityHashMap<Tokens, Step> foreignKeys = new IdentityHashMap<>();

    /**
     * A declared table that has got another name.
     *
     * @param table its number; empty if nothing was known of it
     */
    private record Renamed(Optional<Integer> table, PendingResult draft) {}

    SchemaChecker(DeclaredTables guards, ProtectionTimeline protection) {
        this.guards = guards;
        this.protection = protection;
    }

    /** Looks at a change before it is applied. */
    void before(SchemaChange change, Step step, Schema now) {
        if (change instanceof SchemaChange.DropColumn drop) {
            for (DeclaredTable guard : changed(drop.table(), drop.column(), step, now)) {
                drafts.add(columnChanged(
                        step,
                        drop.at(),
                        guard,
                        "is dropped",
                        "Keep the column as long as the table is declared as fenced."));
            }
        } else if (change instanceof SchemaChange.RenameColumn rename) {
            for (DeclaredTable guard : changed(rename.table(), rename.from(), step, now)) {
                drafts.add(columnChanged(
                        step,
                        rename.at(),
                        guard,
                        "is renamed to " + rename.to(),
                        "Keep the name, or change the declaration to " + rename.to() + " in the same release."));
            }
        } else if (change instanceof SchemaChange.RedefineColumn redefine) {
            for (DeclaredTable guard : changed(redefine.table(), redefine.column(), step, now)) {
                redefined(redefine, guard, old(redefine, now), step);
            }
        } else if (change instanceof SchemaChange.DropTable drop) {
            for (DeclaredTable guard : declared(drop.table(), now)) {
                if (guard instanceof DeclaredTable.Fenced && protection.holds(guard, step)) {
                    dropped.putIfAbsent(guard, draft(step, drop.at(), guard, Messages.tableDropped(guard)));
                }
            }
            now.tables(drop.table()).forEach(t -> nullable.remove(t.id()));
        } else if (change instanceof SchemaChange.RenameTable rename) {
            noteRenamed(rename, step, now);
        }
    }

    private void noteRenamed(SchemaChange.RenameTable rename, Step step, Schema now) {
        Optional<Integer> table = now.tables(rename.from()).stream().findFirst().map(Table::id);
        for (DeclaredTable guard : declared(rename.from(), now)) {
            if (guard instanceof DeclaredTable.Fenced fenced
                    && protection.holds(guard, step)
                    && guard.hasEpochColumn()) {
                PendingResult draft = draft(step, rename.at(), guard, Messages.tableReplaced(fenced.table()));
                renamed.putIfAbsent(guard, new Renamed(table, draft));
            }
        }
    }

    /** The declared tables whose epochs a change sets by hand, each with what a finding is to stand at. */
    Map<DeclaredTable, PendingResult> replaced(SchemaChange.ReplaceValues values, Step step, Schema now) {
        Map<DeclaredTable, PendingResult> drafts = new LinkedHashMap<>();
        for (DeclaredTable guard : changed(values.table(), values.column(), step, now)) {
            drafts.put(guard, draft(step, values.at(), guard, Optional.empty()));
        }
        return drafts;
    }

    /** Looks at the schema that a change has left. */
    void after(SchemaChange change, Step step, Schema now) {
        if (change instanceof SchemaChange.CreateTable create) {
            create.foreignKeys().forEach(key -> foreignKeys.put(key.at(), step));
            noteNullable(create.table(), Optional.empty(), create.at(), step, now);
        } else if (change instanceof SchemaChange.AddForeignKey add) {
            foreignKeys.put(add.foreignKey().at(), step);
        } else if (change instanceof SchemaChange.AddColumn add) {
            noteNullable(add.table(), Optional.of(add.column().name()), add.at(), step, now);
        } else if (change instanceof SchemaChange.RenameColumn rename) {
            noteNullable(rename.table(), Optional.of(rename.to()), rename.at(), step, now);
        } else if (change instanceof SchemaChange.RedefineColumn redefine) {
            noteNullable(redefine.table(), Optional.of(redefine.column()), redefine.at(), step, now);
        } else if (change instanceof SchemaChange.DropColumn drop) {
            noteNullable(drop.table(), Optional.of(drop.column()), drop.at(), step, now);
        }
    }

    /** Ends a migration. */
    void endMigration(Schema now) {
        dropped.forEach((guard, draft) -> {
            boolean anew = now.tables().stream()
                    .filter(t -> protection.declared(t, now).contains(guard))
                    .anyMatch(t -> isReady(t, guard));
            if (!anew) {
                drafts.add(draft);
            }
        });
        dropped.clear();
        renamed.forEach((guard, was) -> {
            boolean replaced = now.tables(guard.name()).stream()
                    .filter(t -> !was.table().equals(Optional.of(t.id())))
                    .anyMatch(t ->
                            t.columnsKnown() && t.column(guard.epochColumn()).isEmpty());
            if (replaced) {
                drafts.add(was.draft());
            }
        });
        renamed.clear();
    }

    /** Ends the history: what is there now stays. */
    List<PendingResult> end(Schema now) {
        nullable.forEach((id, draft) -> {
            boolean there = now.table(id)
                    .filter(t -> protection.declared(t, now).stream().anyMatch(g -> g instanceof DeclaredTable.Fenced))
                    .isPresent();
            if (there) {
                drafts.add(draft);
            }
        });
        for (Table table : now.tables()) {
            for (DeclaredTable guard : protection.declared(table, now)) {
                if (guard instanceof DeclaredTable.Fenced fenced && protection.holdsInTheEnd(guard)) {
                    table.foreignKeys().forEach(key -> cascade(key, fenced));
                }
            }
        }
        protection
                .neverGiven()
                .forEach((guard, made) ->
                        drafts.add(draft(made.step(), made.change().at(), guard, Messages.columnMissing(guard))));
        return drafts;
    }

    private void cascade(ForeignKey key, DeclaredTable.Fenced guard) {
        Step step = foreignKeys.get(key.at());
        // A cascade runs in the transaction of the parent's write, so a claim check there covers it.
        boolean covered = !guard.hasEpochColumn()
                && guards.named(key.parent()).stream().anyMatch(parent -> !parent.hasEpochColumn());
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
        Diagnostic fault = Messages.cascade(guard.table(), key.parent(), String.join(", ", actions));
        PendingResult draft = draft(step, key.at(), guard, fault);
        drafts.add(draft.with(Optional.of(String.join(", ", actions)), draft.fault()));
    }

    private void redefined(SchemaChange.RedefineColumn redefine, DeclaredTable guard, Optional<Column> old, Step step) {
        // Of a column that nobody has seen, the least that a token needs is asked.
        DataType before =
                old.map(Column::type).filter(t -> !t.equals(DataType.UNKNOWN)).orElse(DataType.BIGINT);
        boolean narrowed = redefine.type().filter(t -> !t.holds(before)).isPresent();
        boolean loosened =
                redefine.nullable().orElse(false) && !old.map(Column::nullable).orElse(false);
        if (narrowed) {
            String type = redefine.type().map(DataType::name).orElse("");
            drafts.add(columnChanged(
                    step,
                    redefine.at(),
                    guard,
                    "becomes " + type + ", which is not an integer type of at least the same width",
                    "Use an integer type that is at least as wide: bigint NOT NULL DEFAULT 0"));
        } else if (loosened) {
            drafts.add(columnChanged(
                    step,
                    redefine.at(),
                    guard,
                    "becomes nullable",
                    "Declare it NOT NULL: " + guard.epochColumn() + " bigint NOT NULL DEFAULT 0"));
        }
    }

    /**
     * Notes whether a change has left an epoch column nullable.
     *
     * @param column the one column that it concerns; empty if it may concern all
     */
    @SuppressWarnings("ReferenceEquality") // a step is the place where it stands, not what it says
    private void noteNullable(TableName name, Optional<String> column, Tokens at, Step step, Schema now) {
        for (Table table : now.tables(name)) {
            for (DeclaredTable guard : protection.declaredOrBecoming(table, now)) {
                boolean concerned = column.map(guard.epochColumn()::equals).orElse(true);
                if (!concerned || !(guard instanceof DeclaredTable.Fenced fenced)) {
                    continue;
                }
                Optional<Column> epoch = table.column(guard.epochColumn());
                if (epoch.filter(Column::nullable).isEmpty()) {
                    nullable.remove(table.id());
                } else if (drafts.stream()
                        .noneMatch(d -> d.start() == ParsedScript.start(at)
                                && d.unit() == step.unit()
                                && d.statement() == step.index())) {
                    nullable.putIfAbsent(table.id(), draft(step, at, guard, Messages.columnNullable(fenced.table())));
                }
            }
        }
    }

    /** The guards whose epoch column a change concerns, if they are protected by now. */
    private List<DeclaredTable> changed(TableName table, String column, Step step, Schema now) {
        return declared(table, now).stream()
                .filter(g -> g.epochColumn().equals(column))
                .filter(g -> protection.holds(g, step))
                .toList();
    }

    private List<DeclaredTable> declared(TableName name, Schema now) {
        List<Table> tables = now.tables(name);
        return tables.isEmpty()
                ? guards.named(name)
                : tables.stream()
                        .flatMap(t -> protection.declared(t, now).stream())
                        .distinct()
                        .toList();
    }

    private static Optional<Column> old(SchemaChange.RedefineColumn redefine, Schema now) {
        return now.tables(redefine.table()).stream()
                .flatMap(t -> t.column(redefine.column()).stream())
                .findFirst();
    }

    /** Whether a new table begins before every claim: it has the epoch column, and new rows start at 0. */
    private static boolean isReady(Table table, DeclaredTable guard) {
        return !guard.hasEpochColumn()
                || (table.created() && !table.columnsKnown())
                || table.column(guard.epochColumn())
                        .filter(Column::startsAtZero)
                        .isPresent();
    }

    private static PendingResult columnChanged(Step step, Tokens at, DeclaredTable guard, String what, String remedy) {
        return draft(step, at, guard, Messages.columnChanged(guard.name(), guard.epochColumn(), what, remedy));
    }

    private static PendingResult draft(Step step, Tokens at, DeclaredTable guard, Diagnostic fault) {
        return draft(step, at, guard, Optional.of(fault));
    }

    private static PendingResult draft(Step step, Tokens at, DeclaredTable guard, Optional<Diagnostic> fault) {
        int start = ParsedScript.start(at);
        int end = ParsedScript.end(at.part(0, Math.min(3, at.size())));
        return new PendingResult(step, start, end, at, List.of(guard.name()), Optional.empty(), fault);
    }
}
