package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardMode;
import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.GuardChanges;
import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.database.migrations.LiquibaseTarget;
import dev.fencing.database.migrations.MigrationTarget;
import dev.fencing.database.migrations.PendingChanges;
import dev.fencing.database.migrations.PlainScriptTarget;
import dev.fencing.finding.Finding;
import dev.fencing.input.config.Setting;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.names.RealNames;
import dev.fencing.report.Printable;
import dev.fencing.run.check.complete.ForeignDeclarations;
import dev.fencing.run.check.complete.RefusedWrites;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.DeclaredNames;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.NamedCounters;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.ShownText;
import dev.fencing.run.guards.BuildModule;
import dev.fencing.run.guards.RealTables;
import dev.fencing.run.guards.RuntimeLibraries;
import dev.fencing.run.migration.TargetChoice.Candidate;
import dev.fencing.run.migration.TargetChoice.Loaded;
import dev.fencing.sqlrules.check.UnreadPart;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the migrations that the declared tables of a build still need. */
public final class MigrationRun {

    /**
     * The outcome.
     *
     * @param written the new files
     * @param messages what was done
     * @param warnings the undeclared tables that lose their guards, and those that keep them
     * @param steps what the user still has to do in the project
     * @param deployment how to deploy the migration while the application is running
     */
    public record Result(
            List<Path> written,
            List<String> messages,
            List<String> warnings,
            List<String> steps,
            List<String> deployment) {

        /** Passes each line of the outcome to a log that has no levels. */
        public void print(Consumer<String> log) {
            print(log, line -> log.accept(warnings.contains(line) ? "warning: " + line : line));
        }

        /** Passes each line of the outcome to one of two logs. */
        public void print(Consumer<String> info, Consumer<String> warning) {
            messages.forEach(message -> info.accept(Printable.clean(message)));
            warnings.forEach(message -> warning.accept(Printable.clean(message)));
            if (steps.isEmpty() && deployment.isEmpty()) {
                if (warnings.isEmpty()) {
                    info.accept("Nothing remains to be done.");
                }
                return;
            }
            warning.accept("What remains to be done:");
            Stream.concat(steps.stream(), deployment.stream())
                    .flatMap(step -> ("- " + Printable.clean(step).replace("\n", "\n    ")).lines())
                    .forEach(warning);
        }
    }

    private static final Pattern MAPPER = Pattern.compile("<(?:mapper|sqlMap|entity-mappings|hibernate-mapping)\\b");

    private static final Pattern RUNTIME = Pattern.compile("FencedJob|fencing\\.runtime\\.");

    private final List<Loaded> modules;
    private final MigrationOptions options;
    private final GuardRemovals removals;
    private final Map<Path, String> files = new LinkedHashMap<>();
    private final Map<String, NamedCounters> countersByGroup = new HashMap<>();
    private final List<String> messages = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<String> deployment = new ArrayList<>();

    /** List the existing files that new guards would refuse. They read the new migrations, and so run last. */
    private final List<Supplier<List<String>>> brokenFiles = new ArrayList<>();

    private MigrationRun(List<Loaded> modules, MigrationOptions options, GuardRemovals removals) {
        this.modules = modules;
        this.removals = removals;
        this.options = options;
    }

    /**
     * Adds a migration wherever the existing ones create a declared table. No file is changed.
     *
     * @param now the time for version numbers that are timestamps
     * @throws ConfigurationException if no table is declared or guarded, guards may belong to an unread declaration,
     *     the database is unknown, the location is ambiguous, or a declared table is not exactly one of those that the
     *     migrations create
     */
    public static Result of(List<BuildModule> modules, MigrationOptions options, LocalDateTime now) {
        MigrationRun run;
        List<String> effects;
        try (Build build =
                Build.complete(modules.stream().map(BuildModule::module).toList())) {
            run = new MigrationRun(load(modules, build), options, new GuardRemovals(build, options));
            effects = UnfencedEffects.in(build);
            for (LoadedModule module : build.modules()) {
                run.countersByGroup.computeIfAbsent(
                        module.module().tableGroup(), group -> NamedCounters.in(build, group));
            }
        }
        run.modules.forEach(MigrationRun::requireReadableSettings);
        run.modules.forEach(MigrationRun::requireReadableMigrations);
        run.modules.forEach(run::noteUnreadDeclarations);
        List<Candidate> targets = TargetChoice.in(run.modules);
        boolean wantsGuards = options.modes().wantsGuards();
        List<Candidate> abandoned = wantsGuards ? TargetChoice.abandoned(run.modules, targets) : List.of();
        // Whoever asks for a mode expects to keep the guards.
        boolean declaresNothing =
                run.modules.stream().allMatch(each -> each.declarations().isEmpty());
        if (declaresNothing && (abandoned.isEmpty() || options.modes().mode().isPresent())) {
            throw new ConfigurationException(frontEnd -> DeclaredNames.nothingDeclared(frontEnd) + ".");
        }
        if (wantsGuards) {
            run.warnings.addAll(run.removals.decide(targets, abandoned));
        }
        options.requireDeclared(
                run.modules.stream().flatMap(each -> each.declared().stream()).toList());
        targets.forEach(target -> run.plan(target, targets, now));
        abandoned.forEach(target -> run.planRemoval(target, now));
        run.files.forEach(MigrationRun::create);
        run.messages.addAll(effects);
        run.brokenFiles.forEach(each -> run.steps.addAll(each.get()));
        if (wantsGuards
                && !run.files.isEmpty()
                && !run.modules.stream()
                        .flatMap(each -> each.declared().stream())
                        .allMatch(GuardedTable::requestsMayWrite)) {
            run.steps.addAll(NewlyRefusedCode.in(
                    modules.stream().map(BuildModule::module).toList(),
                    run.modules,
                    !options.modes().mode().equals(Optional.of(GuardMode.OBSERVE))));
        }
        return new Result(
                List.copyOf(run.files.keySet()),
                run.messages,
                run.warnings.stream().distinct().toList(),
                run.steps.stream().distinct().toList(),
                run.deployment.stream().distinct().toList());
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

    /** Such a file may create a declared table, or its guards. Mappers create neither. */
    private static void requireReadableMigrations(Loaded module) {
        Set<String> excluded = module.module().overrides().excludedPaths();
        for (UnreadPart part : module.inputs().unread()) {
            String text = module.inputs().texts().getOrDefault(part.path(), "");
            if (part.kind() == UnreadPart.Kind.CORRUPT
                    && !excluded.contains(part.path())
                    && !MAPPER.matcher(text).find()) {
                long line = 1
                        + text.chars()
                                .limit(part.start())
                                .filter(c -> c == '\n')
                                .count();
                throw new ConfigurationException(Printable.clean(part.path() + ":" + line + ": "
                        + part.reason().replaceFirst("\\.?$", ".") + " " + part.remedy() + " Nothing was written."));
            }
        }
    }

    /** Such a file may set the location, the schema or the lease table. */
    private static void requireReadableSettings(Loaded module) {
        List<String> unreadable = module.inputs().names().unreadable();
        if (!unreadable.isEmpty()) {
            throw new ConfigurationException("The migration depends on the application's configuration, which cannot be"
                    + " read. Correct the syntax at " + unreadable.get(0) + ". Nothing was written.");
        }
    }

    /** A table that is declared in Groovy gets no guards. One in uncompiled Kotlin would lose those that it has. */
    private void noteUnreadDeclarations(Loaded module) {
        FrontEnd frontEnd = module.config().frontEnd();
        for (Finding finding : ForeignDeclarations.in(module.inputs(), module.declarations(), frontEnd)
                .findings()) {
            String text = finding.path() + ": " + finding.message()
                    + finding.remedy().map(remedy -> " " + remedy).orElse("");
            if (finding.path().endsWith(".kt")) {
                throw new ConfigurationException(Printable.clean(text + " Nothing was written."));
            }
            steps.add(text);
        }
    }

    private void plan(Candidate target, List<Candidate> all, LocalDateTime now) {
        Loaded module = target.in();
        List<String> dialects = dialects(target);
        RealTables real = realTables(target, all);
        List<GuardedTable> tables = all.size() == 1 ? target.in().declared() : target.created();
        for (GuardedTable table : target.in().declared()) {
            if (tables.contains(table)
                    || all.stream().noneMatch(each -> each.created().contains(table))) {
                requireCreated(table, target, real, dialects, tables.contains(table));
            }
        }
        if (target.target() instanceof PlainScriptTarget) {
            messages.add("No Flyway migration or Liquibase changelog was found, so this is a plain script. If there are"
                    + " migrations, "
                    + module.config()
                            .frontEnd()
                            .choose(
                                    "run the goal at the root of the build, or name their folder with -Dfencing.migrations.",
                                    "name their folder with -Pfencing.migrations.",
                                    "name their folder."));
            // Such a script can be run repeatedly, and MySQL cannot add a column only if it is missing.
            for (String dialect : dialects) {
                tables.stream()
                        .flatMap(table ->
                                PendingChanges.addEpochColumns(dialect, real.place(table, dialect, true)).stream())
                        .forEach(statement -> steps.add("The script adds no column. Unless the table has this one, add"
                                + " it to your schema, and run first: " + statement));
            }
        }
        for (GuardedTable table : tables) {
            if (table.requestsMayWrite() && options.modes().mode().isPresent()) {
                messages.add(table.name() + " gets no guards, because it has requestsMayWrite.");
            }
        }
        String leaseTable = leaseTable(target, all);
        List<PendingChanges> changes = dialects.stream()
                .map(dialect -> PendingChanges.of(
                        dialect,
                        tables.stream()
                                .map(table -> real.place(table, dialect, target.target() instanceof PlainScriptTarget))
                                .toList(),
                        options.modes(),
                        removals.gone(target),
                        leaseTable,
                        options.modes().wantsGuards() || mayUseRuntime(),
                        counters(module).on(dialect),
                        target.target().histories()))
                .toList();
        MigrationTarget.Plan plan = describe(target, changes, now);
        if (changes.stream()
                .anyMatch(each ->
                        each.dialect().equals("mysql") && !each.guards().sql().isEmpty())) {
            steps.add("With binary logging, MySQL creates triggers only for a user with SUPER, or after"
                    + " SET GLOBAL log_bin_trust_function_creators = 1.");
        }
        if (options.modes().wantsGuards() && !plan.files().isEmpty()) {
            // Seed data and test migrations may be in any module that uses the database.
            for (Loaded each : modules) {
                if (each.module().equals(module.module())
                        || (each.hasDatabaseOf(module)
                                && all.stream()
                                        .noneMatch(other -> other.in().module().equals(each.module())))) {
                    brokenFiles.add(() -> RefusedWrites.byNewGuards(
                            each.config(),
                            module.declarations(),
                            dialects,
                            List.copyOf(plan.files().keySet())));
                }
            }
        }
        changes.forEach(each -> noteCounters(target, tables, each));
        if (modules.stream().anyMatch(each -> !each.declarations().claims().isEmpty())) {
            changes.forEach(each ->
                    RolloutSteps.presenting(each, module.config().frontEnd()).ifPresent(steps::add));
        }
        files.putAll(plan.files());
        if (target.target() instanceof PlainScriptTarget && runtimeCanCreate(leaseTable, tables, changes)) {
            steps.add("If you need only the lease table, set fencing.runtime.create-lease-table=true, and delete the"
                    + " script instead of running it.");
        }
        steps.addAll(plan.steps());
        boolean skipsH2 = !dialects.equals(
                module.dependencies().get().dialects(module.config().dialect()));
        if (skipsH2 && changes.stream().anyMatch(each -> !each.lease().table().isEmpty())) {
            steps.add(
                    "The tests run no migrations on H2. For their lease table, put fencing.test.allow-fixtures=true in"
                            + " src/test/resources/config/application.properties.");
        }
        if (changes.stream().anyMatch(each -> !each.guards().sql().isEmpty()) && hasRunWithoutGuards()) {
            deployment.add(RolloutSteps.firstGuards(module.config().frontEnd()));
        }
        deployment.addAll(RolloutSteps.after(changes, module.config().frontEnd()));
    }

    /** Returns the databases on which a target's migrations run. */
    private List<String> dialects(Candidate target) {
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
            RuntimeLibraries libraries = each.dependencies().get();
            if (module.hasDatabaseOf(each)
                    && libraries.hasH2()
                    && !new MigrationsOnH2(tool, each.config()).areSwitchedOff(!libraries.hasH2OutsideTests())) {
                return all;
            }
        }
        return others;
    }

    /** The runtime creates no counter, no epoch column and no lease table of another name. */
    private static boolean runtimeCanCreate(
            String leaseTable, List<GuardedTable> tables, List<PendingChanges> changes) {
        return leaseTable.substring(leaseTable.indexOf('.') + 1).equals(LeaseTable.DEFAULT_NAME)
                && tables.stream().allMatch(table -> table.order() == GuardedTable.Order.TRANSACTION)
                && changes.stream()
                        .allMatch(each -> !each.lease().table().isEmpty()
                                && each.counters().created().isEmpty());
    }

    /** The goal does not remember its mode, so a team that has chosen none may have forgotten the option. */
    private boolean hasRunWithoutGuards() {
        List<String> texts = modules.stream()
                .flatMap(module -> module.inputs().texts().values().stream())
                .toList();
        return texts.stream().anyMatch(text -> text.indexOf(MigrationTarget.HEADER.strip(), 0) >= 0)
                && texts.stream().noneMatch(GuardState::mentionsGuard);
    }

    private void planRemoval(Candidate target, LocalDateTime now) {
        Loaded module = target.in();
        List<PendingChanges> changes = dialects(target).stream()
                .map(dialect -> PendingChanges.removal(dialect, removals.gone(target), target.applied(dialect)))
                .toList();
        MigrationTarget.Plan plan = describe(target, changes, now);
        files.putAll(plan.files());
        steps.addAll(plan.steps());
        if (TargetChoice.guarded(target.applied("")).stream().allMatch(removals.gone(target))) {
            deployment.addAll(RolloutSteps.afterRemoval(changes, module.config().frontEnd()));
        }
    }

    private MigrationTarget.Plan describe(Candidate target, List<PendingChanges> changes, LocalDateTime now) {
        MigrationTarget.Plan plan = target.target().plan(changes, now);
        plan.files().keySet().forEach(file -> messages.add("Wrote " + target.shown(file)));
        changes.forEach(each -> messages.add(
                each.isEmpty()
                        ? "The migrations for " + each.dialect() + " in "
                                + target.shown(target.target().path()) + " are up to date."
                        : "On " + each.dialect() + " it " + String.join("; ", each.summary()) + "."));
        if (!plan.files().isEmpty()) {
            changes.stream()
                    .flatMap(each -> each.guards().removed().stream())
                    .forEach(
                            table -> warnings.add(
                                    "The new migration drops the guards of " + table
                                            + ", because this run found no declaration of it. If it is still fenced, delete the new files."));
        }
        return plan;
    }

    /** An unused lease table does no harm, so any mention of the runtime or of its settings is enough. */
    private boolean mayUseRuntime() {
        return countersByGroup.values().stream()
                        .anyMatch(each -> !each.ofRuntime().isEmpty())
                || modules.stream()
                        .anyMatch(module -> module.tools().leaseTable().isPresent()
                                || module.inputs().texts().values().stream()
                                        .anyMatch(text -> RUNTIME.matcher(text).find()));
    }

    private NamedCounters counters(Loaded module) {
        return Objects.requireNonNull(
                countersByGroup.get(module.module().module().tableGroup()));
    }

    private void noteCounters(Candidate target, List<GuardedTable> own, PendingChanges changes) {
        List<GuardedTable> elsewhere = modules.stream()
                .flatMap(each -> each.declared().stream()
                        .filter(table -> !own.contains(table) || !each.hasDatabaseOf(target.in())))
                .toList();
        steps.addAll(counters(target.in()).steps(changes, target.target().histories(), elsewhere));
        if (countersByGroup.values().stream().allMatch(NamedCounters::isEmpty)) {
            (target.target() instanceof PlainScriptTarget ? own : changes.altered())
                    .stream()
                            .filter(table -> target.in()
                                    .declarations()
                                    .fenced(table.name())
                                    .filter(each -> each.hasEpochColumn() && !each.oneJobPerRow())
                                    .isPresent())
                            .findFirst()
                            .map(NamedCounters::advice)
                            .ifPresent(steps::add);
        }
    }

    /** The only plain script of a build serves the tables that the scripts of any module create. */
    private RealTables realTables(Candidate target, List<Candidate> all) {
        RealNames names =
                new RealNames(target.in().inputs().names(), target.in().declarations());
        if (target.target() instanceof PlainScriptTarget) {
            return RealTables.ofScripts(
                    names,
                    (all.size() == 1 ? modules.stream() : Stream.of(target.in()))
                            .map(Loaded::module)
                            .toList());
        }
        return RealTables.ofMigrations(names, target.target().histories());
    }

    /**
     * Refuses a table that the migrations do not create, unless the user has said that it exists. Guards for it would
     * fail the deployment, or protect another table of its name.
     */
    private void requireCreated(
            GuardedTable table, Candidate target, RealTables real, List<String> dialects, boolean getsGuards) {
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
                warnings.add(problems.get(0) + " If Hibernate or a script creates it, nothing needs to change.");
            }
            return;
        }
        if (isUnknown) {
            throw new ConfigurationException(frontEnd -> problems.get(0) + " If it exists without a migration, add "
                    + frontEnd.argument(FrontEnd.Option.EXISTING_TABLES) + "=" + table.name()
                    + ". Nothing was written.");
        }
        if (!options.modes().wantsGuards()) {
            steps.add("No migration creates " + table.name() + ". Make sure that it exists, with its epoch column.");
            return;
        }
        steps.add("No migration creates " + table.name() + ". "
                + (getsGuards
                        ? "Make sure that it exists, with any epoch column, before its guards are installed."
                        : "It is not guarded: create it in a migration, and run this goal again."));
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
        String name = LeaseTable.name(setting);
        if (!LeaseTable.isName(name)) {
            throw new ConfigurationException(
                    setting.orElseThrow().origin().file().path()
                            + " sets fencing.runtime.lease-table to '" + ShownText.of(name)
                            + "', which is not a plain table name: write one, or give the variable a default.");
        }
        return name;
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
