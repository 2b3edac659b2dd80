package dev.fencing.driver;

import dev.fencing.guard.GuardedTable;
import dev.fencing.input.Inputs;
import dev.fencing.input.MigrationTools;
import dev.fencing.input.config.Setting;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.ReportPath;
import dev.fencing.migration.Changes;
import dev.fencing.migration.CreatedTables;
import dev.fencing.migration.FlywayTarget;
import dev.fencing.migration.LeaseTable;
import dev.fencing.migration.LiquibaseTarget;
import dev.fencing.migration.MigrationTarget;
import dev.fencing.migration.ModeChoice;
import dev.fencing.migration.PlainScriptTarget;
import dev.fencing.report.Printable;
import dev.fencing.table.TableName;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the migrations that the declared tables of a build still need. */
public final class MigrationRun {

    /** A module of the build. Its dependencies are resolved only if they are needed. */
    public record BuildModule(CheckConfig config, Supplier<Dependencies> dependencies) {}

    /**
     * The outcome.
     *
     * @param written the new files
     * @param messages what was done
     * @param steps what the user still has to do in the project
     * @param deployment how to deploy the migration while the application is running
     */
    public record Result(List<Path> written, List<String> messages, List<String> steps, List<String> deployment) {

        /** Passes each line of the outcome to one of two logs. */
        public void print(Consumer<String> info, Consumer<String> warning) {
            messages.forEach(message -> info.accept(Printable.clean(message)));
            if (steps.isEmpty() && deployment.isEmpty()) {
                info.accept("Nothing remains to be done.");
                return;
            }
            warning.accept("What remains to be done:");
            Stream.concat(steps.stream(), deployment.stream())
                    .flatMap(step -> ("- " + Printable.clean(step).replace("\n", "\n    ")).lines())
                    .forEach(warning);
        }
    }

    private record Loaded(BuildModule module, MigrationTools tools, List<GuardedTable> declared) {}

    /** @param created the declared tables that the target's migrations create */
    private record Candidate(Loaded in, MigrationTarget target, List<GuardedTable> created) {}

    private final List<Loaded> modules;
    private final ModeChoice modes;
    private final Map<Path, String> files = new LinkedHashMap<>();
    private final List<String> messages = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> deployment = new ArrayList<>();

    private MigrationRun(List<Loaded> modules, ModeChoice modes) {
        this.modules = modules;
        this.modes = modes;
    }

    /**
     * Adds a migration wherever the existing ones create a declared table. No file is changed.
     *
     * @param now the time for version numbers that are timestamps
     * @throws ConfigurationException if no table is declared, the database is unknown, or the location is ambiguous
     */
    public static Result of(List<BuildModule> modules, LocalDateTime now) {
        return of(modules, ModeChoice.NONE, now);
    }

    /** The same, with the guards in the chosen mode. */
    public static Result of(List<BuildModule> modules, ModeChoice modes, LocalDateTime now) {
        MigrationRun run =
                new MigrationRun(modules.stream().map(MigrationRun::load).toList(), modes);
        List<Candidate> targets = run.targets();
        GuardModeOption.requireDeclared(
                modes, run.modules.stream().flatMap(each -> each.declared().stream()).toList());
        targets.forEach(target -> run.plan(target, targets, now));
        run.files.forEach(MigrationRun::create);
        return new Result(
                List.copyOf(run.files.keySet()),
                run.messages,
                run.steps.stream().distinct().toList(),
 run.deployment.stream().distinct().toList());
    }

    private static Loaded load(BuildModule module) {
        Inputs inputs = CheckRun.inputs(module.config());
        return new Loaded(module, inputs.tools(), GuardedTable.of(CheckRun.declarations(module.config(), inputs)));
    }

    private List<Candidate> targets() {
        List<Loaded> declaring =
                modules.stream().filter(module -> !module.declared().isEmpty()).toList();
        if (declaring.isEmpty()) {
            throw new ConfigurationException(frontEnd -> CheckRun.nothingDeclared(frontEnd) + ".");
        }
        List<Candidate> found = declaring.stream()
                .flatMap(module -> candidates(module, false).stream())
                .toList();
        if (found.isEmpty()) {
            found = declaring.stream()
                    .filter(module ->
                            Files.isDirectory(module.module().config().folder().resolve("src")))
                    .flatMap(module -> candidates(
                            module, module.module().dependencies().get().usesFlyway())
                            .stream())
                    .toList();
        }
        if (found.isEmpty()) {
            found = declaring.stream()
                    .flatMap(module ->
                            PlainScriptTarget.find(module.module().config().project())
                                    .map(target -> new Candidate(module, target, module.declared()))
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
                            .map(each -> shown(each, each.target().path()))
                            .collect(Collectors.joining(", "))
                    + " to extend. Create the table in a migration first, or select one module with -pl.");
        }
        return targets;
    }

    /** A build without any schema gets one script for all its tables, in the last module that declares one. */
    private Candidate plainScript(List<Loaded> declaring) {
        Loaded last = declaring.get(declaring.size() - 1);
        Map<TableName, GuardedTable> byName = new LinkedHashMap<>();
        declaring.forEach(module -> module.declared().forEach(table -> byName.putIfAbsent(table.name(), table)));
        List<GuardedTable> tables = List.copyOf(byName.values());
        messages.add(
                "No Flyway migration, Liquibase changelog or schema.sql was found, so this is a plain script. If"
                        + " there are migrations, run the goal at the root of the build, or name their folder with -Dfencing.migrations.");
        steps.add("Make sure that the declared tables exist, with any epoch column, before the script runs.");
        return new Candidate(
                new Loaded(last.module(), last.tools(), tables),
                PlainScriptTarget.in(
                        last.module().config().project(), last.module().config().folder()),
                tables);
    }

    private static List<Candidate> candidates(Loaded module, boolean usesFlyway) {
        CheckConfig config = module.module().config();
        List<TableName> names =
                module.declared().stream().map(GuardedTable::name).toList();
        List<Candidate> all = Stream.concat(
                        FlywayTarget.find(module.tools().flyway(), config.project(), config.root(), names, usesFlyway)
                                .stream(),
                        LiquibaseTarget.find(module.tools().changelogs(), config.root()).stream())
                .map(target -> {
                    CreatedTables created = CreatedTables.in(target.histories(), names);
                    return new Candidate(
                            module,
                            target,
                            module.declared().stream()
                                    .filter(table -> created.has(table.name()))
                                    .toList());
                })
                .toList();
        return preferring(
                preferring(all, each -> !each.created().isEmpty()),
                each -> each.target().isConfigured());
    }

    private static List<Candidate> preferring(List<Candidate> all, Predicate<Candidate> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }

    private void plan(Candidate target, List<Candidate> all, LocalDateTime now) {
        BuildModule module = target.in().module();
        List<GuardedTable> tables = all.size() == 1 ? target.in().declared() : target.created();
        for (GuardedTable table : target.in().declared()) {
            if (all.stream().noneMatch(each -> each.created().contains(table))) {
                steps.add("No migration creates " + table.name() + ". "
                        + (tables.contains(table)
                                ? "Make sure that it exists, with any epoch column, before its guards are installed."
                                : "It is not guarded: create it in a migration, and run this goal again."));
            }
        }
        String leaseTable = leaseTable(target, all);
        List<Changes> changes = module
                .dependencies()
                .get()
                .dialects(module.config().dialect())
                .stream()
                .map(dialect ->
                        Changes.of(dialect, tables, modes, leaseTable, target.target().histories()))
                .toList();
        MigrationTarget.Plan plan = target.target().plan(changes, now);
        plan.files().keySet().forEach(file -> messages.add("Wrote " + shown(target, file)));
        changes.forEach(each -> messages.add(
                each.isEmpty()
                        ? "The migrations for " + each.dialect() + " in "
                                + shown(target, target.target().path()) + " are up to date."
                        : "On " + each.dialect() + " it " + String.join("; ", each.summary()) + "."));
        if (changes.stream()
                .anyMatch(
                        each -> each.dialect().equals("mysql") && !each.guards().sql().isEmpty())) {
            steps.add("With binary logging, MySQL creates triggers only for a user with SUPER, or after"
                    + " SET GLOBAL log_bin_trust_function_creators = 1.");
        }
        files.putAll(plan.files());
        steps.addAll(plan.steps());
        deployment.addAll(RolloutSteps.after(changes, module.config().frontEnd()));
    }

    /** The application that configures the name may be in a module without migrations. */
    private String leaseTable(Candidate target, List<Candidate> all) {
        Optional<Setting> setting = Stream.concat(
                        Stream.of(target.in()),
                        modules.stream()
                                .filter(module -> all.stream()
                                        .noneMatch(each -> each.in().module().equals(module.module()))))
                .flatMap(module -> module.tools().leaseTable().stream())
                .findFirst();
        String name = setting.map(Setting::withDefaults).orElse(LeaseTable.DEFAULT_NAME);
        if (!LeaseTable.isName(name)) {
            throw new ConfigurationException(
                    setting.orElseThrow().origin().file().path()
                            + " sets fencing.runtime.lease-table to '" + Locations.shown(name)
                            + "', which is not a plain table name: write one, or give the variable a default.");
        }
        return name;
    }

    private static String shown(Candidate target, Path path) {
        return ReportPath.of(target.in().module().config().root(), path);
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
