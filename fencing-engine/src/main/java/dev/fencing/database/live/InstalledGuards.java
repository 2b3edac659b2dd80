package dev.fencing.database.live;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.GuardTrigger;
import dev.fencing.database.guards.GuardVersion;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Compares the triggers on a live table with the guards that would be generated from the table's declaration. */
final class InstalledGuards {

    static final String REMEDY = "Apply the migration that Fencing generates";

    private final List<String> notes = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * Returns an informational message for each table whose guards are absent, cannot be verified, or are intact but
     * from an earlier release. These are not findings, because guards are optional.
     */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns findings for installed guards that no longer match the declaration, or that it rules out. */
    List<Finding> findings() {
        return List.copyOf(findings);
    }

    /**
     * Compares a table's triggers with its expected guards, and records a note or a finding if they differ.
     *
     * @param triggers the table's triggers, or an empty {@code Optional} if the user may not read them
     * @return the version of the guards, if they are intact
     */
    Optional<GuardVersion> compare(
            GuardedTable declared, LiveTable table, String dialect, Optional<List<GuardTrigger>> triggers) {
        if (triggers.isEmpty()) {
            note(table, "may or may not be guarded: this user cannot read its triggers");
            return Optional.empty();
        }
        if (!GuardDialect.IDS.contains(dialect)) {
            if (!declared.requestsMayWrite()) {
                note(table, "has no guards that can be verified on this database");
            }
            return Optional.empty();
        }
        GuardDialect guards = GuardDialect.named(dialect);
        List<GuardTrigger> installed = triggers.get().stream()
                .filter(trigger -> trigger.name().contains("fencing_guard_"))
                .toList();
        if (declared.requestsMayWrite()) {
            if (!installed.isEmpty()) {
                findings.add(refusingRequests(declared, table, guards));
            }
            return Optional.empty();
        }
        Function<GuardVersion, List<String>> from =
                version -> differences(installed, guards.triggers(declared, version));
        GuardVersion closest = Collections.min(
                List.of(GuardVersion.values()),
                Comparator.comparingInt(version -> from.apply(version).size()));
        List<String> differences = from.apply(closest);
        if (differences.isEmpty()) {
            if (closest == GuardVersion.JOBS_ONLY) {
                note(table, "has the guards of an earlier release, which fence jobs but refuse NonJobWrite. " + REMEDY);
            }
            return Optional.of(closest);
        }
        if (installed.isEmpty()) {
            note(table, "has no guards, so any session can write it unfenced. " + REMEDY);
        } else {
            add(declared, table, "do not match its declaration: " + String.join(", ", differences), REMEDY + ".");
        }
        return Optional.empty();
    }

    private static Finding refusingRequests(GuardedTable declared, LiveTable table, GuardDialect guards) {
        GuardedTable placed =
                declared.at(Optional.of(LiveColumn.quoted(table.schema(), table.quote())), Optional.of(table.name()));
        String sql = guards.undo(List.of(placed)).strip().indent(4).stripTrailing();
        String fix = REMEDY + ", which drops them. If no migration has created them, run:\n" + sql;
        String message = GuardedTable.refusesRequests(table.tableName());
        return table.finding(Rule.InvalidAllowance, declared, 0, 0, message, fix);
    }

    void report(GuardedTable declared, LiveTable table, Definers.Problem problem) {
        if (problem.isCertain()) {
            add(declared, table, "run as " + problem.description(), problem.remedy());
        } else {
            note(table, "has guards that run as " + problem.description() + ". " + problem.remedy());
        }
    }

    private void add(GuardedTable declared, LiveTable table, String defect, String remedy) {
        String message = "The guards of " + table.tableName() + " " + defect + ".";
        findings.add(table.finding(Rule.BrokenGuard, declared, 0, 0, message, remedy));
    }

    void note(LiveTable table, String text) {
        notes.add(table.tableName() + " " + text);
    }

    private static List<String> differences(List<GuardTrigger> installed, List<GuardTrigger> expected) {
        Set<String> differences = new TreeSet<>();
        for (GuardTrigger trigger : expected) {
            if (installed.stream().map(GuardTrigger::name).noneMatch(trigger.name()::equals)) {
                differences.add(trigger.name() + " (missing)");
            }
        }
        for (GuardTrigger trigger : installed) {
            if (!trigger.enabled()) {
                differences.add(trigger.name() + " (disabled)");
            } else if (expected.stream().noneMatch(trigger::matches)) {
                differences.add(trigger.name() + " (definition differs)");
            }
        }
        return List.copyOf(differences);
    }
}
