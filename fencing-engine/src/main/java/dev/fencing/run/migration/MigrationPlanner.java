package dev.fencing.run.migration;

import dev.fencing.database.guards.GuardState;
import dev.fencing.database.guards.GuardedTable;
import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.database.migrations.MigrationTarget;
import dev.fencing.database.migrations.PendingChanges;
import dev.fencing.database.migrations.PlainScriptTarget;
import dev.fencing.input.config.Setting;
import dev.fencing.input.names.RealNames;
import dev.fencing.run.check.complete.RefusedWrites;
import dev.fencing.run.check.read.NamedCounters;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ShownText;
import dev.fencing.run.guards.RealTables;
import dev.fencing.run.migration.TargetChoice.Candidate;
import dev.fencing.run.migration.TargetChoice.Loaded;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Works out the new files of each target, and the steps that they leave to the user. It writes nothing. */
final class MigrationPlanner {

    private static final Pattern RUNTIME = Pattern.compile("FencedJob|fencing\\.runtime\\.");

    private final List<Loaded> modules;
    private final MigrationOptions options;
    private final GuardRemovals removals;
    private final Map<String, NamedCounters> countersByGroup;
    private final MigrationNotes notes;
    private final TableExistenceCheck existence;
    private final Map<Path, String> files = new LinkedHashMap<>();
    private final List<Supplier<List<String>>> brokenFiles = new ArrayList<>();

    MigrationPlanner(
            List<Loaded> modules,
            MigrationOptions options,
            GuardRemovals removals,
            Map<String, NamedCounters> countersByGroup,
            MigrationNotes notes) {
        this.modules = modules;
        this.options = options;
        this.removals = removals;
        this.countersByGroup = countersByGroup;
        this.notes = notes;
        this.existence = new TableExistenceCheck(options, notes);
    }

    void plan(Candidate target, List<Candidate> all, LocalDateTime now) {
        Loaded module = target.in();
        List<String> dialects = TargetDatabases.of(target, modules);
        RealTables real = realTables(target, all);
        List<GuardedTable> tables = all.size() == 1 ? target.in().declared() : target.created();
        for (GuardedTable table : target.in().declared()) {
            if (tables.contains(table)
                    || all.stream().noneMatch(each -> each.created().contains(table))) {
                existence.check(table, target, real, dialects, tables.contains(table));
            }
        }
        if (target.target() instanceof PlainScriptTarget) {
            notes.messages()
                    .add("No Flyway migration or Liquibase changelog was found, so this is a plain script. If there are"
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
                        .forEach(statement -> notes.steps()
                                .add("The script adds no column. Unless the table has this one, add"
                                        + " it to your schema, and run first: " + statement));
            }
        }
        for (GuardedTable table : tables) {
            if (table.requestsMayWrite() && options.modes().mode().isPresent()) {
                notes.messages().add(table.name() + " gets no guards, because it has requestsMayWrite.");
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
            notes.steps()
                    .add("With binary logging, MySQL creates triggers only for a user with SUPER, or after"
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
                    RolloutSteps.presenting(each, module.config().frontEnd()).ifPresent(notes.steps()::add));
        }
        files.putAll(plan.files());
        if (target.target() instanceof PlainScriptTarget && runtimeCanCreate(leaseTable, tables, changes)) {
            notes.steps()
                    .add("If you need only the lease table, set fencing.runtime.create-lease-table=true, and delete the"
                            + " script instead of running it.");
        }
        notes.steps().addAll(plan.steps());
        boolean skipsH2 = !dialects.equals(
                module.dependencies().get().dialects(module.config().dialect()));
        if (skipsH2 && changes.stream().anyMatch(each -> !each.lease().table().isEmpty())) {
            notes.steps()
                    .add(
                            "The tests run no migrations on H2. For their lease table, put fencing.test.allow-fixtures=true in"
                                    + " src/test/resources/config/application.properties.");
        }
        if (changes.stream().anyMatch(each -> !each.guards().sql().isEmpty()) && hasRunWithoutGuards()) {
            notes.deployment().add(RolloutSteps.firstGuards(module.config().frontEnd()));
        }
        notes.deployment().addAll(RolloutSteps.after(changes, module.config().frontEnd()));
    }

    void planRemoval(Candidate target, LocalDateTime now) {
        Loaded module = target.in();
        List<PendingChanges> changes = TargetDatabases.of(target, modules).stream()
                .map(dialect -> PendingChanges.removal(dialect, removals.gone(target), target.applied(dialect)))
                .toList();
        MigrationTarget.Plan plan = describe(target, changes, now);
        files.putAll(plan.files());
        notes.steps().addAll(plan.steps());
        if (TargetChoice.guarded(target.applied("")).stream().allMatch(removals.gone(target))) {
            notes.deployment()
                    .addAll(RolloutSteps.afterRemoval(changes, module.config().frontEnd()));
        }
    }

    /** Returns the texts of the planned files. */
    Map<Path, String> files() {
        return files;
    }

    /** Names the existing files that the new guards refuse. Call it after the planned files have been written. */
    List<String> brokenFiles() {
        return brokenFiles.stream().flatMap(each -> each.get().stream()).toList();
    }

    private MigrationTarget.Plan describe(Candidate target, List<PendingChanges> changes, LocalDateTime now) {
        MigrationTarget.Plan plan = target.target().plan(changes, now);
        plan.files().keySet().forEach(file -> notes.messages().add("Wrote " + target.shown(file)));
        changes.forEach(each -> notes.messages()
                .add(
                        each.isEmpty()
                                ? "The migrations for " + each.dialect() + " in "
                                        + target.shown(target.target().path()) + " are up to date."
                                : "On " + each.dialect() + " it " + String.join("; ", each.summary()) + "."));
        if (!plan.files().isEmpty()) {
            changes.stream()
                    .flatMap(each -> each.guards().removed().stream())
                    .forEach(
                            table -> notes.warnings()
                                    .add(
                                            "The new migration drops the guards of " + table
                                                    + ", because this run found no declaration of it. If it is still fenced, delete the new files."));
        }
        return plan;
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
        return texts.stream().anyMatch(text -> text.contains(MigrationTarget.HEADER.strip()))
                && texts.stream().noneMatch(GuardState::mentionsGuard);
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
        notes.steps()
                .addAll(counters(target.in()).steps(changes, target.target().histories(), elsewhere));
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
                            .ifPresent(notes.steps()::add);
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
}
