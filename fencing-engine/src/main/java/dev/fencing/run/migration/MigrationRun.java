package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.input.file.FileTree;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.DeclaredNames;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.NamedCounters;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.migration.TargetChoice.Candidate;
import dev.fencing.run.migration.TargetChoice.Loaded;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Writes the migrations that the declared tables of a build still need. */
public final class MigrationRun {

    private MigrationRun() {}

    /**
     * Adds a migration wherever the existing ones create a declared table. No file is changed.
     *
     * @param now the time for version numbers that are timestamps
     * @throws ConfigurationException if no table is declared or guarded, guards may belong to an unread declaration,
     *     the database is unknown, the location is ambiguous, or a declared table is not exactly one of those that the
     *     migrations create
     */
    public static MigrationResult of(List<BuildModule> modules, MigrationOptions options, LocalDateTime now) {
        List<Loaded> loaded;
        GuardRemovals removals;
        List<String> effects;
        Map<String, NamedCounters> countersByGroup = new HashMap<>();
        try (Build build =
                Build.complete(modules.stream().map(BuildModule::module).toList())) {
            loaded = load(modules, build);
            removals = new GuardRemovals(build, options);
            effects = UnfencedEffects.in(build);
            for (LoadedModule module : build.modules()) {
                countersByGroup.computeIfAbsent(module.module().tableGroup(), group -> NamedCounters.in(build, group));
            }
        }
        MigrationNotes notes = new MigrationNotes();
        ReadableInputs.require(loaded, notes);
        List<Candidate> targets = TargetChoice.in(loaded);
        boolean wantsGuards = options.modes().wantsGuards();
        List<Candidate> abandoned = wantsGuards ? TargetChoice.abandoned(loaded, targets) : List.of();
        // Whoever asks for a mode expects to keep the guards.
        boolean declaresNothing =
                loaded.stream().allMatch(each -> each.declarations().isEmpty());
        if (declaresNothing && (abandoned.isEmpty() || options.modes().mode().isPresent())) {
            throw new ConfigurationException(frontEnd -> DeclaredNames.nothingDeclared(frontEnd) + ".");
        }
        if (wantsGuards) {
            notes.warnings().addAll(removals.decide(targets, abandoned));
        }
        options.requireDeclared(
                loaded.stream().flatMap(each -> each.declared().stream()).toList());
        MigrationPlanner planner = new MigrationPlanner(loaded, options, removals, countersByGroup, notes);
        targets.forEach(target -> planner.plan(target, targets, now));
        abandoned.forEach(target -> planner.planRemoval(target, now));
        planner.files().forEach(MigrationRun::create);
        notes.messages().addAll(effects);
        notes.steps().addAll(planner.brokenFiles());
        if (wantsGuards
                && !planner.files().isEmpty()
                && !loaded.stream()
                        .flatMap(each -> each.declared().stream())
                        .allMatch(GuardedTable::requestsMayWrite)) {
            notes.steps()
                    .addAll(NewlyRefusedCode.in(
                            modules.stream().map(BuildModule::module).toList(),
                            loaded,
                            !options.modes().mode().equals(Optional.of(GuardMode.OBSERVE))));
        }
        return notes.result(List.copyOf(planner.files().keySet()));
    }

    /** Returns the checked modules. The others count only for the tables and their names. */
    private static List<Loaded> load(List<BuildModule> modules, Build build) {
        return IntStream.range(0, modules.size())
                .filter(i -> modules.get(i).module().checked())
                .mapToObj(i -> new Loaded(
                        build.modules().get(i),
                        modules.get(i).dependencies(),
                        build.declarations(build.modules().get(i))))
                .toList();
    }

    private static void create(Path file, String text) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException e) {
            throw new ConfigurationException("Cannot write " + file + ": " + e.getFile()
                    + " exists and is never overwritten. Move it away, and run the goal again.");
        } catch (IOException e) {
            throw new ConfigurationException(
                    "Cannot write " + file + ": " + FileTree.reason(e) + ". Check the path and its permissions.");
        }
    }
}
