package dev.fencing.run.migration;

import dev.fencing.database.migrations.LiquibaseTarget;
import dev.fencing.database.migrations.PlainScriptTarget;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.migration.TargetChoice.Candidate;
import dev.fencing.run.migration.TargetChoice.Loaded;
import java.util.List;
import java.util.Optional;

/** Finds the databases on which the migrations of a target run. */
final class TargetDatabases {

    private TargetDatabases() {}

    static List<String> of(Candidate target, List<Loaded> modules) {
        Loaded module = target.in();
        List<String> all = module.dependencies().get().dialects(module.config().dialect());
        List<String> others = all.stream().filter(each -> !each.equals("h2")).toList();
        boolean hasOwnMigrations = target.target().histories().stream()
                .flatMap(List::stream)
                .anyMatch(step -> step.databases().equals(Optional.of("h2")));
        if (others.isEmpty()
                || others.equals(all)
                || hasOwnMigrations
                || target.target() instanceof PlainScriptTarget) {
            return all;
        }
        String tool = target.target() instanceof LiquibaseTarget ? "liquibase" : "flyway";
        for (Loaded each : modules) {
            ModuleLibraries libraries = each.dependencies().get();
            if (module.hasDatabaseOf(each)
                    && libraries.hasH2()
                    && !new MigrationsOnH2(tool, each.config()).areSwitchedOff(!libraries.hasH2OutsideTests())) {
                return all;
            }
        }
        return others;
    }
}
