package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.guards.ScriptedGuard;
import dev.fencing.database.migrations.CreatedTables;
import dev.fencing.database.migrations.FlywayTarget;
import dev.fencing.database.migrations.GuardChanges;
import dev.fencing.database.migrations.LiquibaseTarget;
import dev.fencing.database.migrations.MigrationTarget;
import dev.fencing.database.migrations.PlainScriptTarget;
import dev.fencing.input.Inputs;
import dev.fencing.input.MigrationTools;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.names.RealNames;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses where in a build the next migrations go. */
final class TargetChoice {

    /** A module with what it contains and declares. */
    record Loaded(LoadedModule module, Supplier<ModuleLibraries> dependencies, Declarations declarations) {

        CheckConfig config() {
            return module.config();
        }

        Inputs inputs() {
            return module.inputs();
        }

        boolean hasDatabaseOf(Loaded other) {
            return module.module().tableGroup().equals(other.module.module().tableGroup());
        }

        List<GuardedTable> declared() {
            return GuardedTable.of(declarations);
        }

        MigrationTools tools() {
            return inputs().tools();
        }
    }

    /** @param created the declared tables that the target's migrations or scripts create */
    record Candidate(Loaded in, MigrationTarget target, List<GuardedTable> created) {

        /** Returns what may have been applied. Nothing records that for plain scripts, so each of them counts. */
        List<List<MigrationStep>> applied(String dialect) {
            return target instanceof PlainScriptTarget
                    ? RealNames.asHistories(in.inputs().scripts().stream()
                            .filter(script -> script.path().startsWith(shown(target.path()) + "/" + dialect))
                            .toList())
                    : target.histories();
        }

        String shown(Path path) {
            return ReportPath.of(in.config().root(), path);
        }
    }

    private TargetChoice() {}

    /**
     * Returns the places whose migrations create a declared table, or else the only place that there is.
     *
     * @throws ConfigurationException if the place is ambiguous
     */
    static List<Candidate> in(List<Loaded> modules) {
        List<Loaded> declaring =
                modules.stream().filter(module -> !module.declared().isEmpty()).toList();
        if (declaring.isEmpty()) {
            return List.of();
        }
        List<Candidate> found = declaring.stream()
                .flatMap(module -> candidates(module, false).stream())
                .toList();
        if (found.isEmpty()) {
            found = declaring.stream()
                    .filter(module -> hasSources(module))
                    .flatMap(module ->
                            candidates(module, module.dependencies().get().usesFlyway()).stream())
                    .toList();
        }
        if (found.isEmpty()) {
            found = declaring.stream()
                    .flatMap(module -> PlainScriptTarget.find(module.config().project())
                            .map(target -> candidate(
                                    module,
                                    target,
                                    RealNames.asHistories(module.inputs().scripts())))
                            .stream())
                    .toList();
        }
        // A module may configure the migrations of another, and then knows more about them.
        Map<Path, Candidate> byPath = new LinkedHashMap<>();
        found.forEach(each -> byPath.merge(
                each.target().path(), each, (one, other) -> one.target().isConfigured() ? one : other));
        List<Candidate> targets =
                preferring(List.copyOf(byPath.values()), each -> !each.created().isEmpty());
        if (targets.isEmpty()) {
            return List.of(plainScript(declaring));
        }
        if (targets.size() > 1 && targets.get(0).created().isEmpty()) {
            throw new ConfigurationException("No migration creates a declared table, so it is unknown which of "
                    + targets.stream()
                            .map(each -> each.shown(each.target().path()))
                            .collect(Collectors.joining(", "))
                    + " to extend. Create the table in a migration first, or select one module with -pl.");
        }
        return targets;
    }

    /** Returns the places beside the targets that have guards, none of which is on a declared table any longer. */
    static List<Candidate> abandoned(List<Loaded> modules, List<Candidate> targets) {
        Map<Path, Candidate> byPath = new LinkedHashMap<>();
        for (Loaded module : modules) {
            if (targets.stream().anyMatch(target -> target.in().module().equals(module.module()))) {
                continue;
            }
            List<Candidate> found = candidates(module, false);
            PlainScriptTarget plain = PlainScriptTarget.in(
                    module.config().project(), module.config().folder());
            for (Candidate each : found.isEmpty() ? List.of(new Candidate(module, plain, List.of())) : found) {
                List<TableName> guarded = guarded(each.applied(""));
                if (!guarded.isEmpty()
                        && module.declared().stream()
                                .noneMatch(table -> guarded.stream().anyMatch(table.name()::matches))) {
                    byPath.merge(
                            each.target().path(),
                            each,
                            (one, other) -> one.target().isConfigured() ? one : other);
                }
            }
        }
        targets.forEach(target -> byPath.remove(target.target().path()));
        return List.copyOf(byPath.values());
    }

    static List<TableName> guarded(List<List<MigrationStep>> histories) {
        return GuardChanges.after(histories)
                .flatMap(state -> state.guards().stream())
                .filter(ScriptedGuard::exists)
                .map(ScriptedGuard::table)
                .distinct()
                .toList();
    }

    /** A build without any schema gets one script for all its tables, in the last module with sources. */
    private static Candidate plainScript(List<Loaded> declaring) {
        List<Loaded> withSources =
                declaring.stream().filter(TargetChoice::hasSources).toList();
        Loaded last = withSources.isEmpty() ? declaring.get(0) : withSources.get(withSources.size() - 1);
        Declarations all = declaring.stream()
                .map(Loaded::declarations)
                .reduce(Declarations::and)
                .orElseThrow();
        CheckConfig config = last.config();
        return new Candidate(
                new Loaded(last.module(), last.dependencies(), all),
                PlainScriptTarget.in(config.project(), config.folder()),
                List.of());
    }

    /** An aggregator has none. */
    private static boolean hasSources(Loaded module) {
        CheckConfig config = module.config();
        return Files.isDirectory(config.folder().resolve("src")) || config.frontEnd() == FrontEnd.COMMAND_LINE;
    }

    private static Candidate candidate(Loaded module, MigrationTarget target, List<List<MigrationStep>> histories) {
        List<GuardedTable> declared = module.declared();
        CreatedTables created = CreatedTables.in(
                histories, declared.stream().map(GuardedTable::name).toList());
        return new Candidate(
                module,
                target,
                declared.stream().filter(table -> created.has(table.name())).toList());
    }

    private static List<Candidate> candidates(Loaded module, boolean usesFlyway) {
        CheckConfig config = module.config();
        List<TableName> names = module.declared().isEmpty()
                ? guarded(module.inputs().histories())
                : module.declared().stream().map(GuardedTable::name).toList();
        List<Candidate> all = Stream.concat(
                        FlywayTarget.find(module.tools().flyway(), config.project(), config.root(), names, usesFlyway)
                                .stream(),
                        LiquibaseTarget.find(module.tools().changelogs(), config.root()).stream())
                .map(target -> candidate(module, target, target.histories()))
                .toList();
        return preferring(
                preferring(all, each -> !each.created().isEmpty()),
                each -> each.target().isConfigured());
    }

    private static List<Candidate> preferring(List<Candidate> all, Predicate<Candidate> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }
}
