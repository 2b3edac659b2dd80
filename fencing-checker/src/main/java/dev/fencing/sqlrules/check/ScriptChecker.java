package dev.fencing.sqlrules.check;

import dev.fencing.finding.WriteSite;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaBuilder;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.DeclaredTable;
import dev.fencing.sqlrules.context.DeclaredTables;
import dev.fencing.sqlrules.context.EpochCounters;
import dev.fencing.sqlrules.context.IndirectWriteFinder;
import dev.fencing.sqlrules.context.ProtectionTimeline;
import dev.fencing.sqlrules.context.SqlOrigin;
import dev.fencing.sqlrules.context.WrittenTable;
import dev.fencing.sqlrules.message.Advice;
import dev.fencing.sqlrules.message.WriteKindNames;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.result.PendingResult;
import dev.fencing.sqlrules.result.PendingResults;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks scripts in the order in which the database runs them, each statement against the schema at that point. Writes
 * in the bodies of stored routines, triggers and {@code CREATE RULE} statements are checked against the final schema,
 * because they run later.
 */
final class ScriptChecker {

    private final ProtectionTimeline timeline;
    private final SqlOrigin origin;
    private final WriteChecker writeChecker;
    private final SchemaChecker schemaChecker;
    private final LimitRules limitRules;
    private final EpochResetRules resetRules;
    private final CounterRules counterRules;
    private final UniqueKeyRules keyRules;
    private final Schema initial;
    private final DeclaredTables tables;

    /** What is known to lead to a fenced table before the first statement. */
    private final IndirectWriteFinder indirectAtStart;

    /** The same now; null after a schema change, until a write needs it. */
    private @Nullable IndirectWriteFinder indirect;

    /** Created at the first schema change, because it copies the whole schema. */
    private @Nullable SchemaBuilder builder;

    private final StoredRoutines routines = new StoredRoutines();
    private final PendingResults writeResults = new PendingResults();
    private final List<PendingResult> resetResults = new ArrayList<>();
    private final List<PendingResult> queryResults = new ArrayList<>();
    private final Map<DeclaredTable, List<WriteSite>> oldWrites = new LinkedHashMap<>();

    ScriptChecker(
            DeclaredTables tables,
            ProtectionTimeline timeline,
            SqlOrigin origin,
            WriteChecker writeChecker,
            EpochCounters counters,
            Schema initial,
            IndirectWriteFinder indirect) {
        this.tables = tables;
        this.indirectAtStart = indirect;
        this.indirect = indirect;
        this.timeline = timeline;
        this.origin = origin;
        this.writeChecker = writeChecker;
        this.schemaChecker = new SchemaChecker(tables, timeline);
        this.limitRules = new LimitRules(tables, timeline.resolver(), origin);
        this.resetRules = new EpochResetRules(tables.declarations(), origin);
        this.counterRules = new CounterRules(counters, tables.declarations(), origin);
        this.keyRules = new UniqueKeyRules(tables.declarations());
        this.initial = initial;
    }

    /** Returns the results for all writes and schema changes. Call it only once. */
    List<PendingResult> check(List<ParsedScript> scripts) {
        int migration = 0;
        for (ParsedScript script : scripts) {
            if (script.migration() != migration) {
                endMigration();
                migration = script.migration();
            }
            script.forEachStep(this::checkStatement);
        }
        endMigration();
        for (Step routine : routines.reachable(schema())) {
            resetRules.recordCounterChanges(routine);
            checkWrites(routine, write -> !runsImmediately(routine, write), timeline::isProtectedAtEnd);
            endMigration();
        }
        List<PendingResult> results = new ArrayList<>(writeResults.all());
        results.addAll(resetResults);
        results.addAll(queryResults);
        if (origin.isKnownSql()) {
            results.addAll(schemaChecker.endHistory(schema()));
            results.addAll(keyRules.results());
        }
        return results;
    }

    /** Returns the writes that were not checked, because they name a table that is not protected yet. */
    Map<DeclaredTable, List<WriteSite>> oldWrites() {
        return oldWrites;
    }

    /** Returns the schema after the statements checked so far. */
    Schema schema() {
        return builder == null ? initial : builder.schema();
    }

    private void checkStatement(Step step) {
        for (SchemaChange change : step.changes()) {
            schemaChecker.before(change, step, schema());
            if (change instanceof SchemaChange.ReplaceValues values && values.discards()) {
                schemaChecker
                        .resetEpochs(values, step, schema())
                        .forEach((table, pending) -> resetRules.add(pending, table));
            }
            if (builder == null) {
                builder = SchemaBuilder.from(initial);
            }
            builder.apply(change);
            indirect = null;
            schemaChecker.after(change, step, schema());
        }
        Predicate<DeclaredTable> isProtected = table -> timeline.isProtected(table, step);
        if (step.defines().isEmpty()) {
            routines.recordCalls(step, timeline);
            checkWrites(step, write -> true, isProtected);
            if (step.writes().isEmpty()) {
                queryResults.addAll(writeChecker.checkQuery(step));
            }
            resetRules.recordCounterChanges(step);
            counterRules.check(step);
            keyRules.check(step);
        } else {
            checkWrites(step, write -> runsImmediately(step, write), isProtected);
            routines.define(step);
        }
    }

    /**
     * Whether a write runs as soon as its statement does, although that statement also defines a routine. For example,
     * a {@code DO} block can create a function and also run an UPDATE of its own.
     */
    private static boolean runsImmediately(Step step, Write write) {
        Tokens tokens = step.statement().tokens();
        return write.writeScope().kind() == WriteScope.Kind.SCRIPT
                && (write.dependsOnDialect() || !tokens.isAny(0, "CREATE", "ALTER"));
    }

    private void checkWrites(Step step, Predicate<Write> selected, Predicate<DeclaredTable> isProtected) {
        List<Write> writes = step.writes().stream().filter(selected).toList();
        if (writes.isEmpty()) {
            return;
        }
        writeResults.begin(step);
        queryResults.addAll(writeChecker.checkQueriesIn(step, writes));
        for (Write write : writes) {
            if (write instanceof Write.Unread unread) {
                limitRules
                        .check(step, unread, schema(), isProtected, origin.isKnownSql())
                        .forEach(pending -> writeResults.add(pending, true));
            } else {
                checkWrite(step, write, isProtected);
            }
        }
    }

    private void checkWrite(Step step, Write write, Predicate<DeclaredTable> isProtected) {
        recordIfOld(step, write, isProtected);
        List<WriteChecker.Result> results = writeChecker.check(step, write, schema(), isProtected);
        if (results.isEmpty()) {
            limitRules
                    .checkTarget(step, write, schema(), isProtected)
                    .ifPresent(pending -> writeResults.add(pending, true));
        }
        for (WriteChecker.Result result : results) {
            if (write.dependsOnDialect()) {
                writeResults.addUnlessReported(askingForDialect(result.pending()));
            } else if (result.reset().isPresent()) {
                resetRules.add(result.pending(), result.reset().get());
            } else {
                // Dynamic SQL can have several possible texts. Their writes at one source position count as one.
                writeResults.add(result.pending(), write.writeScope().boundElsewhere());
            }
        }
        if (indirect == null) {
            indirect = indirectAtStart.and(IndirectWriteFinder.in(schema(), tables, timeline.resolver()));
        }
        writeChecker
                .indirect()
                .check(step, write, schema(), indirect, isProtected)
                .forEach(pending -> writeResults.add(pending, write.writeScope().boundElsewhere()));
    }

    /** Whatever is wrong with a write in another reading, that reading may not be the database's. */
    private static PendingResult askingForDialect(PendingResult result) {
        Advice advice = Advice.of("Set the dialect (in Maven, fencing.dialect).");
        return result.with(result.kind(), result.diagnostic().map(each -> each.withAdvice(advice)));
    }

    private void recordIfOld(Step step, Write write, Predicate<DeclaredTable> isProtected) {
        if (origin instanceof SqlOrigin.Migration
                && write instanceof Write.ToTable toTable
                && toTable.target().name() instanceof Target.Name.Known known) {
            for (WrittenTable target : timeline.resolver().written(known.table(), schema())) {
                if (!isProtected.test(target.declared())) {
                    oldWrites
                            .computeIfAbsent(target.declared(), table -> new ArrayList<>())
                            .add(new WriteSite(
                                    target.declared().name().toString(),
                                    WriteKindNames.of(toTable),
                                    step.script().path(),
                                    ParsedScript.start(write.at()),
                                    WriteSite.Status.OLD,
                                    ""));
                }
            }
        }
    }

    private void endMigration() {
        resetResults.addAll(counterRules.endMigration(resetRules.setsStoredEpochs()));
        resetResults.addAll(resetRules.endMigration());
        schemaChecker.endMigration(schema());
    }
}
