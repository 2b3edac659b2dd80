package dev.fencing.baseline.run;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineFile;
import dev.fencing.driver.BaselineScope;
import dev.fencing.driver.Baselines;
import dev.fencing.driver.BuildRun;
import dev.fencing.driver.CheckConfig;
import dev.fencing.driver.CheckedModule;
import dev.fencing.driver.ConfigurationException;
import dev.fencing.driver.FrontEnd.Option;
import dev.fencing.driver.ModuleConfig;
import dev.fencing.driver.Outputs;
import dev.fencing.report.AcceptedFindings;
import dev.fencing.report.Counted;
import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Creates and prunes baseline files. */
public final class BaselineRun {

    /** Modules that are built in parallel share one file. */
    private static final Object WRITING = new Object();

    private BaselineRun() {}

    /**
     * Replaces the entries of the checked files with their current findings. Returns a sentence for the log, and a line
     * for each finding that was not accepted before.
     */
    public static String write(CheckConfig config, Consumer<String> progress) {
        return write(List.of(ModuleConfig.alone(config)), progress);
    }

    /** The same for the checked modules of a build, with such a text for each baseline file. */
    public static String write(List<ModuleConfig> modules, Consumer<String> progress) {
        List<CheckedModule> checked = check(modules, progress);
        checked.forEach(CheckedModule::requireCompiled);
        Map<Path, List<CheckedModule>> byFile = byFile(checked, Baselines::target);
        synchronized (WRITING) {
            return byFile.entrySet().stream()
                    .map(each -> write(each.getKey(), each.getValue()))
                    .collect(Collectors.joining("\n"));
        }
    }

    private static String write(Path file, List<CheckedModule> modules) {
        Report together = CheckedModule.together(modules);
        Baseline found = together.toBaseline();
        List<BaselineScope> scopes = scopes(modules, together.suppressing(found));
        Baseline before = Baselines.read(file);
        Baseline all = before.replaced(entry -> scopes.stream().anyMatch(each -> each.owns(entry)), found);
        Outputs.write(file, BaselineFile.write(all));
        return "Recorded " + Counted.of(found.size(), "finding") + " in " + file
                + (all.size() == found.size() ? "." : ", which now holds " + all.size() + ".")
                + AcceptedFindings.of(together.suppressing(before).findings());
    }

    /**
     * Removes the entries whose findings are gone, rewrites those that an earlier release wrote about paths, and
     * accepts nothing new. Returns a sentence for each baseline file.
     *
     * @param modules builds of one module each; an entry stays if any of them matches it
     * @throws ConfigurationException if there is no baseline
     */
    public static String prune(List<CheckConfig> modules, Consumer<String> progress) {
        requireBaseline(modules);
        return pruneChecked(modules.stream()
                .flatMap(each -> check(List.of(ModuleConfig.alone(each)), progress).stream())
                .toList());
    }

    /** The same for the checked modules of a build. */
    public static String pruneBuild(List<ModuleConfig> modules, Consumer<String> progress) {
        requireBaseline(modules.stream()
                .filter(ModuleConfig::checked)
                .map(ModuleConfig::config)
                .toList());
        return pruneChecked(check(modules, progress));
    }

    private static void requireBaseline(List<CheckConfig> modules) {
        if (modules.stream().map(Baselines::source).noneMatch(Files::exists)) {
            throw new ConfigurationException(frontEnd -> "There is no " + BaselineFile.DEFAULT_NAME
                    + " to prune: create it first, or name the file with " + frontEnd.name(Option.BASELINE) + ".");
        }
    }

    private static String pruneChecked(List<CheckedModule> all) {
        synchronized (WRITING) {
            return byFile(all, Baselines::source).entrySet().stream()
                    .filter(each -> Files.exists(each.getKey()))
                    .map(each -> {
                        Report together = CheckedModule.together(all);
                        Baseline before = Baselines.read(each.getKey());
                        List<BaselineScope> scopes = scopes(each.getValue(), together.suppressing(before));
                        return prune(
                                each.getKey(),
                                before,
                                together,
                                entry -> scopes.stream().anyMatch(scope -> scope.checked(entry)));
                    })
                    .collect(Collectors.joining(" "));
        }
    }

    /** @param checked whether an entry would have been matched if its finding still existed */
    private static String prune(Path file, Baseline before, Report report, Predicate<BaselineEntry> checked) {
        Baseline after = report.needed(before).replaced(entry -> false, before.replaced(checked, Baseline.empty()));
        long removed = report.suppressing(before).stale().stream()
                .filter(checked)
                .mapToLong(BaselineEntry::count)
                .sum();
        if (!after.equals(before)) {
            Outputs.write(file, BaselineFile.write(after));
        }
        long unchecked = before.entries().stream()
                .filter(checked.negate())
                .mapToLong(BaselineEntry::count)
                .sum();
        return "Removed " + Counted.of(removed, "fixed finding") + " from " + file + " and kept " + after.size()
                + (unchecked == 0 ? "." : " (" + unchecked + " not rechecked).")
                + (fingerprints(before).containsAll(fingerprints(after))
                        ? ""
                        : " Entries of an older release were rewritten, which can change their number.");
    }

    private static Set<String> fingerprints(Baseline baseline) {
        return baseline.entries().stream().map(BaselineEntry::fingerprint).collect(Collectors.toSet());
    }

    private static Map<Path, List<CheckedModule>> byFile(List<CheckedModule> all, Function<CheckConfig, Path> file) {
        return all.stream()
                .collect(Collectors.groupingBy(each -> file.apply(each.config()), TreeMap::new, Collectors.toList()));
    }

    private static List<BaselineScope> scopes(List<CheckedModule> modules, Report together) {
        return modules.stream().map(each -> each.scope(together)).toList();
    }

    /** A build may exclude a whole module, but excluding all of the named paths is a mistake. */
    private static List<CheckedModule> check(List<ModuleConfig> modules, Consumer<String> progress) {
        List<CheckedModule> checked = BuildRun.withoutBaseline(modules, progress);
        for (CheckedModule module : checked) {
            Coverage coverage = module.report().coverage();
            if (!module.config().allowEmpty()
                    && module.config().usual().isEmpty()
                    && !coverage.analysedAny()
                    && coverage.unreadable() == 0) {
                throw new ConfigurationException(
                        frontEnd -> "Nothing was checked, because every file is excluded: correct the paths or "
                                + frontEnd.name(Option.EXCLUDES) + ".");
            }
            // A misspelt table makes all of its findings look fixed.
            coverage.notes().forEach(note -> progress.accept("warning: " + note));
        }
        return checked;
    }
}
