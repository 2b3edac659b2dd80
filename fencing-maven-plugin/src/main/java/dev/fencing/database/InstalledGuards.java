package dev.fencing.database;

import dev.fencing.guard.GuardDialect;
import dev.fencing.guard.GuardTrigger;
import dev.fencing.guard.GuardVersion;
import dev.fencing.guard.GuardedTable;
import dev.fencing.guard.UnguardedDialectException;
import java.util.List;
import java.util.Optional;

/** Compares the triggers on a table with the guards that its declaration calls for. */
final class InstalledGuards {

    private static final String REMEDY = ". Apply the migration that fencing:guards generates";
    private static final String MISSING = "has no guards, or not all of them, so any session can write it unfenced";

    private InstalledGuards() {}

    /** Returns what is wrong, as a sentence without its subject, the table. */
    static Optional<String> problem(GuardedTable table, String dialect, List<GuardTrigger> triggers) {
        GuardDialect guards;
        try {
            guards = GuardDialect.named(dialect);
        } catch (UnguardedDialectException unsupported) {
            return Optional.of("has no guards that can be verified on this database");
        }
        List<GuardTrigger> installed = triggers.stream()
                .filter(trigger -> trigger.name().contains("fencing_guard_"))
                .toList();
        List<GuardTrigger> expected = guards.triggers(table, GuardVersion.CURRENT);
        if (!installed.stream()
                .map(GuardTrigger::name)
                .toList()
                .containsAll(expected.stream().map(GuardTrigger::name).toList())) {
            return Optional.of(MISSING + REMEDY);
        }
        List<String> changed = differing(installed, expected);
        if (changed.isEmpty()) {
            return Optional.empty();
        }
        if (differing(installed, guards.triggers(table, GuardVersion.JOBS_ONLY)).isEmpty()) {
            return Optional.of(
                    "has the guards of an earlier release, which fence jobs but refuse NonJobWrite" + REMEDY);
        }
        return Optional.of(
                "has guards whose definition differs from its declaration: " + String.join(", ", changed) + REMEDY);
    }

    private static List<String> differing(List<GuardTrigger> installed, List<GuardTrigger> expected) {
        return installed.stream()
                .filter(trigger -> expected.stream().noneMatch(trigger::matches))
                .map(GuardTrigger::name)
                .distinct()
                .sorted()
                .toList();
    }
}
