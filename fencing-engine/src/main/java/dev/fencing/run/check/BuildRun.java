package dev.fencing.run.check;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.finding.JobStep;
import dev.fencing.input.file.FileTree;
import dev.fencing.report.Report;
import dev.fencing.run.check.complete.ReportCompletion;
import dev.fencing.run.check.find.AssumptionSearch;
import dev.fencing.run.check.find.CheckedPrograms;
import dev.fencing.run.check.find.ProgramCheck;
import dev.fencing.run.check.read.BaselineLookup;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.check.read.DeclaredNames;
import dev.fencing.run.check.read.InputState;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.run.check.read.LoadedModule;
import dev.fencing.run.check.read.Program;
import dev.fencing.run.check.verdict.BaselinePaths;
import dev.fencing.run.check.verdict.BuildView;
import dev.fencing.run.check.verdict.CheckedModule;
import dev.fencing.run.check.verdict.ModuleSelection;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.DeclaredElsewhere;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.HeapLimit;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.Progress;
import dev.fencing.sql.tables.Declarations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reaches one verdict for all modules of a build, and keeps a report for each selected one. It needs no module to be
 * compiled.
 */
public final class BuildRun {

    private final List<CheckedModule> judged = new ArrayList<>();
    private final Map<String, ConfigurationException> failures = new LinkedHashMap<>();
    private final Map<String, Report> reports = new HashMap<>();

    private final Set<String> withUnreadKotlin = new HashSet<>();

    private boolean hasTables;
    private boolean hasInput;

    private final boolean acceptsAll;

    private BuildRun(boolean acceptsAll) {
        this.acceptsAll = acceptsAll;
    }

    /**
     * Reads the modules and checks those whose role says so.
     *
     * @param progress gets a line every ten seconds, from another thread
     * @throws ConfigurationException if an error concerns the whole build, such as an invalid declaration
     */
    public static BuildRun of(List<ModuleConfig> modules, Consumer<String> progress) {
        BuildRun run = new BuildRun(false);
        Map<Path, Baseline> baselines = run.baselines(modules);
        run.check(
                modules,
                progress,
                explanations -> ModuleSelection.handOver(run.judged).stream()
                        .collect(Collectors.groupingBy(each -> each.config().root()))
                        .forEach((root, own) ->
                                run.suppress(own, baselines.getOrDefault(root, Baseline.empty()), explanations)));
        return run;
    }

    private void suppress(List<CheckedModule> modules, Baseline stored, AssumptionSearch explanations) {
        Baseline baseline = BaselinePaths.spelledAsIn(modules, stored);
        BuildView view = new BuildView(modules, baseline);
        Report together = CheckedModule.together(modules).suppressing(baseline, view);
        List<CheckedModule> selected =
                modules.stream().filter(CheckedModule::isSelected).toList();
        List<BaselineEntry> stale =
                together.stale().stream().filter(view.ownedBy(selected)).toList();
        selected.forEach(module -> reports.put(
                module.module().name(), explanations.explained(each -> module.suppressedAs(together, each))));
        // What pruning would change is said once for the whole build, in a module that it concerns.
        selected.stream()
                .filter(module -> stale.isEmpty() || stale.stream().anyMatch(view.ownedBy(List.of(module))))
                .findFirst()
                .ifPresent(first -> reports.computeIfPresent(
                        first.module().name(),
                        (name, report) -> report.withEntriesToPrune(stale, together.outdated())));
    }

    /**
     * Returns the reports of all judged modules without any baseline, for a run that writes one.
     *
     * @throws ConfigurationException if a selected one cannot be checked
     */
    public static List<CheckedModule> withoutBaseline(List<ModuleConfig> modules, Consumer<String> progress) {
        BuildRun run = new BuildRun(true);
        run.check(modules, progress, _ -> {});
        for (ConfigurationException wrong : run.failures.values()) {
            throw wrong;
        }
        return ModuleSelection.handOver(run.judged);
    }

    /** Whether a module was among those to check. */
    public boolean has(String module) {
        return reports.containsKey(module) || failures.containsKey(module);
    }

    /** Whether a module has an error or a finding that fails it. */
    public boolean anyFails(FailOn threshold) {
        return !failures.isEmpty() || reports.values().stream().anyMatch(threshold::fails);
    }

    /**
     * Refuses a build in which nothing can be found, although each of its modules may be empty.
     *
     * @throws ConfigurationException if no module declares a table, or none has an input
     */
    public void requireSomething() {
        if (failures.isEmpty() && !(hasTables && hasInput)) {
            throw new ConfigurationException(frontEnd -> hasTables
                    ? ReportCompletion.noInput(frontEnd)
                    : ReportCompletion.noTable(frontEnd)
                            + (withUnreadKotlin.isEmpty() ? "" : " " + KotlinFiles.howToCompile(frontEnd)));
        }
    }

    /** Whether {@link #report} returns for a module. */
    public boolean hasReport(String module) {
        return reports.containsKey(module) && !failures.containsKey(module);
    }

    /**
     * Returns the report of a checked module.
     *
     * @throws ConfigurationException if one of its options is invalid, no table is declared, or it has no input
     */
    public Report report(String module) {
        ConfigurationException failure = failures.get(module);
        if (failure != null) {
            throw failure;
        }
        return Objects.requireNonNull(reports.get(module), module);
    }

    /**
     * Whether a module has a report that is still valid. Its own build may have generated or formatted its files since,
     * or set one of its options.
     */
    public boolean isCurrent(ModuleConfig module) {
        Report report = reports.get(module.name());
        if (report == null || failures.containsKey(module.name())) {
            return false;
        }
        // The Kotlin code that it has or uses may have been compiled since.
        if (withUnreadKotlin.contains(module.name()) || module.uses().stream().anyMatch(withUnreadKotlin::contains)) {
            return false;
        }
        CheckedModule known = judged.stream()
                .filter(each -> each.module().name().equals(module.name()))
                .findFirst()
                .orElseThrow();
        // Generated classes can declare tables, or explain code that was reported as unknown, unless the run had them.
        List<Path> built = module.config().declaring().built().stream()
                .filter(each -> !known.config().declaring().built().contains(each))
                .toList();
        boolean needsClasses =
                !report.coverage().tables().containsAll(DeclaredNames.sorted(DeclaredElsewhere.in(built)))
                        || (!report.findings().isEmpty() && built.stream().anyMatch(BuildRun::hasClasses));
        return !needsClasses && known.state().covers(InputState.now(module.config()));
    }

    /** A resource folder may hold an index too. */
    private static boolean hasClasses(Path folder) {
        return FileTree.has(folder, Files.exists(folder), ".class");
    }

    /** Returns the entries of all baseline files, by the folder that their paths are relative to. */
    private Map<Path, Baseline> baselines(List<ModuleConfig> modules) {
        Map<Path, Map<Path, Baseline>> files = new HashMap<>();
        for (ModuleConfig module : modules) {
            try {
                files.computeIfAbsent(module.config().root(), root -> new HashMap<>())
                        .computeIfAbsent(
                                BaselineLookup.source(module.config()),
                                file -> BaselineLookup.read(
                                        file, module.config().frontEnd()));
            } catch (ConfigurationException wrong) {
                if (modules.size() == 1) {
                    throw wrong;
                } else if (module.checked()) {
                    failures.put(module.name(), wrong);
                }
            }
        }
        Map<Path, Baseline> byRoot = new HashMap<>();
        files.forEach((root, own) -> {
            List<BaselineEntry> entries = new ArrayList<>();
            own.values().forEach(each -> entries.addAll(each.entries()));
            byRoot.put(root, new Baseline(entries));
        });
        return byRoot;
    }

    /** {@code verdict} runs while the programs that it may need are still open. */
    private void check(List<ModuleConfig> modules, Consumer<String> output, Consumer<AssumptionSearch> verdict) {
        try (Progress progress = new Progress(output, Progress.INTERVAL)) {
            readAndCheck(modules, progress, verdict);
        } catch (OutOfMemoryError exhausted) {
            // The inputs can be garbage collected by now, so there is memory for the message.
            throw HeapLimit.exceeded(modules.stream()
                    .filter(ModuleConfig::checked)
                    .map(ModuleConfig::config)
                    .toList());
        }
    }

    private void readAndCheck(List<ModuleConfig> modules, Progress progress, Consumer<AssumptionSearch> verdict) {
        AssumptionSearch explanations = new AssumptionSearch();
        LocalDate today = LocalDate.now(ZoneId.systemDefault());
        try (Build build = new Build(modules, acceptsAll)) {
            failures.putAll(build.failures());
            hasInput = build.modules().stream()
                    .anyMatch(each -> !each.inputs().analysed().isEmpty());
            build.modules().stream()
                    .filter(each -> each.inputs().unread().stream().anyMatch(part -> KotlinFiles.isKotlin(part.path())))
                    .forEach(each -> withUnreadKotlin.add(each.name()));
            // The modules of another database cannot change the verdict on the selected ones.
            Set<String> groups = build.checked().stream()
                    .map(each -> each.module().tableGroup())
                    .collect(Collectors.toSet());
            CheckedPrograms checks = new CheckedPrograms(build, today, progress);
            for (Program program : build.programs()) {
                if (groups.contains(program.tableGroup()) && !program.judged().isEmpty()) {
                    CheckedPrograms.Done done = checks.of(program);
                    Map<LoadedModule, ProgramCheck.Found> found = done.found();
                    progress.now("preparing the report");
                    hasTables |= !build.declarations(program).isEmpty();
                    List<JobStep> steps = done.check().steps(found);
                    ReportCompletion reporter = new ReportCompletion(build, program, today);
                    found.forEach((module, own) -> add(
                            module,
                            () -> reporter.of(module, own)
                                    .withSteps(steps.stream()
                                            .filter(step ->
                                                    module.inputs().texts().containsKey(step.path()))
                                            .toList()),
                            build.declarations(program),
                            modules));
                    if (!explanations.add(done.check(), found, done.shared())) {
                        program.close();
                    }
                }
            }
            verdict.accept(explanations);
        }
    }

    private void add(LoadedModule module, Supplier<Report> report, Declarations tables, List<ModuleConfig> modules) {
        try {
            judged.add(new CheckedModule(
                    module.module(),
                    report.get(),
                    tables,
                    modules.stream().map(each -> each.config().folder()).toList(),
                    // Hashing is a visible part of a run on large scripts, and only a later module reuses a report.
                    modules.size() == 1 || !module.module().checked()
                            ? InputState.UNKNOWN
                            : InputState.of(module.config(), module.inputs()),
                    module.kotlin().uncompiled()));
        } catch (ConfigurationException wrong) {
            if (module.module().checked()) {
                failures.put(module.name(), wrong);
            }
        }
    }
}
