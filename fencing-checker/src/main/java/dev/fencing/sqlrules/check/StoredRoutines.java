package dev.fencing.sqlrules.check;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.SchemaChange;
import dev.fencing.sql.schema.StoredDefinition;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.WriteScope;
import dev.fencing.sqlrules.context.ProtectionTimeline;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the stored routines, triggers and PostgreSQL rules ({@code CREATE RULE}) that contain writes, to find out
 * which of them can run.
 */
final class StoredRoutines {

    private final List<Routine> all = new ArrayList<>();

    /** The routines by their unqualified names. */
    private final Map<String, List<Routine>> byName = new HashMap<>();

    /** The names of the functions that a {@code CREATE TRIGGER} has named, even if that trigger was dropped later. */
    private final Set<String> triggerFunctions = new HashSet<>();

    /** A statement that defines routines, triggers or rules with writes. */
    private static final class Routine {
        final Step step;
        final List<StoredDefinition> definitions;

        /** Whether a statement called this routine at a point where any declared table was protected. */
        boolean called;

        Routine(Step step, List<StoredDefinition> definitions) {
            this.step = step;
            this.definitions = definitions;
        }
    }

    void define(Step step) {
        List<StoredDefinition> definitions =
                step.defines().stream().map(SchemaChange.Define::definition).toList();
        definitions.forEach(each -> each.calls().map(TableName::name).ifPresent(triggerFunctions::add));
        if (!step.writes().isEmpty()) {
            Routine routine = new Routine(step, definitions);
            all.add(routine);
            for (StoredDefinition definition : definitions) {
                byName.computeIfAbsent(definition.name().name(), name -> new ArrayList<>())
                        .add(routine);
            }
        }
    }

    /** Records the routines that a statement calls. Their writes must be checked even if they are dropped later. */
    void recordCalls(Step step, ProtectionTimeline timeline) {
        if (byName.isEmpty() || step.changes().stream().anyMatch(SchemaChange.Undefine.class::isInstance)) {
            return;
        }
        Tokens tokens = step.statement().tokens();
        for (int i = 0; i < tokens.size(); i++) {
            if (mayBeCall(tokens, i)) {
                for (Routine routine : byName.getOrDefault(tokens.get(i).lowerCase(), List.of())) {
                    routine.called = routine.called || timeline.isAnyProtected(step);
                }
            }
        }
    }

    /** Returns the defining statements of the routines that were called, or that can run in the final schema. */
    List<Step> reachable(Schema schema) {
        return all.stream()
                .filter(routine -> routine.called
                        || routine.definitions.stream().anyMatch(each -> canRun(each, routine.step, schema)))
                .map(routine -> routine.step)
                .toList();
    }

    private static boolean mayBeCall(Tokens tokens, int index) {
        return tokens.get(index).isName()
                && (tokens.is(index + 1, "(") || tokens.isAny(index - 1, "CALL", "EXEC", "EXECUTE", "."));
    }

    /**
     * Whether a routine can run in the final schema. It must not have been dropped. If it is a trigger function, a
     * trigger that calls it must also still exist.
     */
    private boolean canRun(StoredDefinition definition, Step step, Schema schema) {
        if (!schema.has(definition)) {
            return false;
        }
        boolean orphaned = definition.kind() == StoredDefinition.Kind.ROUTINE
                && step.writes().stream().allMatch(write -> write.writeScope().kind() == WriteScope.Kind.TRIGGER)
                && triggerFunctions.contains(definition.name().name())
                && !schema.isTriggered(definition.name());
        return !orphaned;
    }
}
