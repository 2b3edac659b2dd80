package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.GuardChanges;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.guards.RealTables;
import dev.fencing.run.migration.TargetChoice.Candidate;
import java.util.List;

/**
 * Refuses a table that the migrations do not create, unless the user has said that it exists. Guards for it would fail
 * the deployment, or protect another table of its name.
 */
record TableExistenceCheck(MigrationOptions options, MigrationNotes notes) {

    void check(GuardedTable table, Candidate target, RealTables real, List<String> dialects, boolean getsGuards) {
        List<String> problems = dialects.stream()
                .flatMap(dialect -> real.missing(table, dialect).stream())
                .toList();
        if (problems.size() < dialects.size()) {
            return;
        }
        List<List<MigrationStep>> histories = target.target().histories();
        boolean isGuardedAlready = GuardChanges.after(histories)
                .anyMatch(state -> state.mode(table.name()).isPresent());
        if (isGuardedAlready) {
            return;
        }
        // Without any migration there is nothing to compare with, and a plain script never runs by itself.
        boolean isUnknown = histories.stream().anyMatch(history -> !history.isEmpty())
                && options.existing().stream().noneMatch(table.name()::matches);
        // The new migration does not mention such a table, which Hibernate may create.
        if (table.requestsMayWrite()
                || (!options.modes().wantsGuards() && table.order() == GuardedTable.Order.TRANSACTION)) {
            if (isUnknown) {
                notes.warnings()
                        .add(problems.get(0) + " If Hibernate or a script creates it, nothing needs to change.");
            }
            return;
        }
        if (isUnknown) {
            throw new ConfigurationException(frontEnd -> problems.get(0) + " If it exists without a migration, add "
                    + frontEnd.argument(FrontEnd.Option.EXISTING_TABLES) + "=" + table.name()
                    + ". Nothing was written.");
        }
        if (!options.modes().wantsGuards()) {
            notes.steps()
                    .add("No migration creates " + table.name() + ". Make sure that it exists, with its epoch column.");
            return;
        }
        notes.steps()
                .add("No migration creates " + table.name() + ". "
                        + (getsGuards
                                ? "Make sure that it exists, with any epoch column, before its guards are installed."
                                : "It is not guarded: create it in a migration, and run this goal again."));
    }
}
