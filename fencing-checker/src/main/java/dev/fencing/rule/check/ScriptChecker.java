package dev.fencing.rule.check;

import dev.fencing.rule.check.WriteChecker.Judged;
import dev.fencing.rule.context.DeclaredTable;
import dev.fencing.rule.context.DeclaredTables;
import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.context.ParsedScript.Step;
import dev.fencing.rule.context.ProtectionTimeline;
import dev.fencing.rule.result.Diagnostic;
import dev.fencing.rule.result.PendingResult;
import dev.fencing.rule.result.PendingResults;
import dev.fencing.schema.Definition;
import dev.fencing.schema.Schema;
import dev.fencing.schema.SchemaBuilder;
import dev.fencing.schema.SchemaChange;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import dev.fencing.write.Assignment;
import dev.fencing.write.Target;
import dev.fencing.write.Write;
import dev.fencing.write.WriteScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads a sequence of texts as the database would run them: each statement against the schema that the ones before it
 * have left. What a routine, trigger or rule writes counts by the state at the end, because it lives on.
 */
public final class ScriptChecker {

    private final DeclaredTables guards;
    private final ProtectionTimeline protection;
    private final WriteChecker judge;
    private final SchemaChecker schemaJudge;
    private final SchemaBuilder fold;
    private final LimitCheck limits;
    private final PendingResults ofWrites = new PendingResults();
    private final List<PendingResult> drafts = new ArrayList<>();
    private final List<Living> living = new ArrayList<>();
    /** Functions that some trigger has called. */
    private final Set<String> triggered = new HashSet<>();

    /** By the names of routines that write, without schema, what they write. */
    private final Map<String, List<Living>> callable = new HashMap<>();

    private final List<Reset> resets = new ArrayList<>();
    private boolean counterSet;

    public ScriptChecker(DeclaredTables guards, ProtectionTimeline protection, WriteChecker judge, Schema known) {
        this.guards = guards;
        this.protection = protection;
        this.judge = judge;
        this.schemaJudge = new SchemaChecker(guards, protection);
        this.limits = new LimitCheck(guards, protection);
        this.fold = SchemaBuilder.from(known);
    }

    /** A statement that defines something which writes. */
    private static final class Living {
        final Step step;
        final List<Definition> definitions;
        /** Whether a statement has run it while a table was protected. */
        boolean called;

        Living(Step step, List<Definition> definitions) {
            this.step = step;
            this.definitions = definitions;
        }
    }

    /** A write that sets nothing but an epoch. */
    private record Reset(PendingResult draft, DeclaredTable guard) {}

    public Schema schema() {
        return fold.schema();
    }

    /** The judgements, in the order of the texts. */
    public List<PendingResult> run(List<ParsedScript> units) {
        int migration = 0;
        for (ParsedScript unit : units) {
            if (unit.migration() != migration) {
                endMigration();
                migration = unit.migration();
            }
            unit.forEachStep(this::step);
        }
        endMigration();
        for (Living one : living) {
            if (one.called || one.definitions.stream().anyMatch(d -> lives(d, one.step))) {
                noteCounters(one.step);
                writes(one.step, write -> !runsAtOnce(one.step, write), protection::holdsInTheEnd);
                endMigration();
            }
        }
        drafts.addAll(0, ofWrites.all());
        List<PendingResult> ofSchema = schemaJudge.end(fold.schema());
        if (judge.judgesSchema()) {
            drafts.addAll(ofSchema);
        }
        return drafts;
    }

    private void step(Step step) {
        for (SchemaChange change : step.changes()) {
            schemaJudge.before(change, step, fold.schema());
            if (change instanceof SchemaChange.ReplaceValues values) {
                schemaJudge
                        .replaced(values, step, fold.schema())
                        .forEach((guard, draft) -> resets.add(new Reset(draft, guard)));
            }
            fold.apply(change);
            schemaJudge.after(change, step, fold.schema());
        }
        List<Definition> defines =
                step.defines().stream().map(SchemaChange.Define::definition).toList();
        if (!defines.isEmpty()) {
            writes(step, write -> runsAtOnce(step, write), g -> protection.holds(g, step));
            defines.forEach(d -> d.calls().map(TableName::name).ifPresent(triggered::add));
            if (!step.writes().isEmpty()) {
                Living one = new Living(step, defines);
                living.add(one);
                defines.forEach(d -> callable.computeIfAbsent(d.name().name(), n -> new ArrayList<>())
                        .add(one));
            }
            return;
        }
        noteCalls(step);
        writes(step, write -> true, g -> protection.holds(g, step));
        noteCounters(step);
    }

    /** A block that defines a routine runs its own writes, whatever becomes of the routine. */
    private static boolean runsAtOnce(Step step, Write write) {
        Tokens tokens = step.statement().tokens();
        return write.surroundings().kind() == WriteScope.Kind.SCRIPT
                && !tokens.is(0, "CREATE")
                && !tokens.is(0, "ALTER");
    }

    private void writes(Step step, Predicate<Write> selected, Predicate<DeclaredTable> counts) {
        List<Write> writes = step.writes().stream().filter(selected).toList();
        if (writes.isEmpty()) {
            return;
        }
        ofWrites.begin(step);
        for (Write write : writes) {
            if (write instanceof Write.Unread unread) {
                limits.check(step, unread, fold.schema(), counts, judge.judgesSchema())
                        .forEach(draft -> ofWrites.add(draft, true));
                continue;
            }
            List<Judged> results = judge.judge(step, write, fold.schema(), counts);
            if (results.isEmpty()) {
                limits.checkTarget(step, write, fold.schema(), counts).ifPresent(draft -> ofWrites.add(draft, true));
            }
            for (Judged judged : results) {
                if (judged.reset().isPresent()) {
                    resets.add(new Reset(judged.draft(), judged.reset().get()));
                } else {
                    // Alternatives of dynamic SQL that begin with the same words are one write.
                    ofWrites.add(judged.draft(), write.surroundings().boundElsewhere());
                }
            }
        }
    }

    private void endMigration() {
        boolean fencedSet = resets.stream().anyMatch(r -> r.guard() instanceof DeclaredTable.Fenced);
        counterSet |= resets.stream().anyMatch(r -> r.guard() instanceof DeclaredTable.Claims);
        for (Reset reset : resets) {
            boolean claims = reset.guard() instanceof DeclaredTable.Claims;
            boolean both = claims ? fencedSet : counterSet;
            PendingResult draft = reset.draft();
            Optional<Diagnostic> fault = both ? Optional.empty() : Optional.of(judge.reset(reset.guard()));
            drafts.add(draft.with(draft.kind(), fault));
        }
        resets.clear();
        counterSet = false;
        schemaJudge.endMigration(fold.schema());
    }

    /**
     * Whether what was defined is there at the end, and still runs: a trigger's function runs as long as a trigger
     * does.
     */
    private boolean lives(Definition definition, Step step) {
        if (!fold.schema().has(definition)) {
            return false;
        }
        boolean forTriggers =
                step.writes().stream().allMatch(w -> w.surroundings().kind() == WriteScope.Kind.TRIGGER);
        boolean orphaned = definition.kind() == Definition.Kind.ROUTINE
                && forTriggers
                && triggered.contains(definition.name().name())
                && !fold.schema().isTriggered(definition.name());
        return !orphaned;
    }

    /** A routine that was dropped later has written all the same if a statement has called it before. */
    private void noteCalls(Step step) {
        boolean drops = step.changes().stream().anyMatch(c -> c instanceof SchemaChange.Undefine);
        if (callable.isEmpty() || drops) {
            return;
        }
        Tokens tokens = step.statement().tokens();
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            boolean called = token.isName()
                    && (tokens.is(i + 1, "(")
                            || tokens.is(i - 1, "CALL")
                            || tokens.is(i - 1, "EXEC")
                            || tokens.is(i - 1, "EXECUTE")
                            || tokens.is(i - 1, "."));
            if (called) {
                List<Living> routines = callable.getOrDefault(token.value().toLowerCase(Locale.ROOT), List.of());
                routines.stream().filter(r -> protection.holdsAny(step)).forEach(r -> r.called = true);
            }
        }
    }

    /** Whether the statement sets the counter that claims go on from, other than by claiming. */
    private void noteCounters(Step step) {
        Tokens tokens = step.statement().tokens();
        counterSet |= tokens.is(0, "ALTER") && tokens.is(1, "SEQUENCE");
        for (int i = 0; i < tokens.size() && !counterSet; i++) {
            counterSet = tokens.is(i, "SETVAL") && tokens.is(i + 1, "(");
        }
        for (Write write : step.writes()) {
            if (write instanceof Write.Update update && update.target().name() instanceof Target.Name.Known known) {
                Optional<ClaimTable> claims = guards.declarations().claim(known.table());
                claims.ifPresent(table -> counterSet |= update.assignments().stream()
                        .anyMatch(a -> a.column().equals(table.epochColumn()) && !isIncrement(a)));
            }
        }
    }

    private static boolean isIncrement(Assignment assignment) {
        Tokens value = assignment.added().orElse(assignment.value());
        if (assignment.added().isPresent()) {
            return value.size() == 1 && value.get(0).value().equals("1");
        }
        int size = value.size();
        return size >= 3
                && value.is(size - 2, "+")
                && value.get(size - 1).value().equals("1");
    }
}
