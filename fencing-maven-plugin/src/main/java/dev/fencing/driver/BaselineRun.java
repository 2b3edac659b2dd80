package dev.fencing.driver;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineFile;
import dev.fencing.baseline.BaselineMatcher;
import dev.fencing.driver.FrontEnd.Option;
import dev.fencing.report.Counted;
import dev.fencing.report.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Creates and prunes baseline files. */
public final class BaselineRun {

    /** Modules that are built in parallel share one file. */
    private static final Object WRITING = new Object();

    private BaselineRun() {}

    /** Replaces the entries of the checked files with their current findings, and returns a sentence for the log. */
    public static String write(CheckConfig config, Consumer<String> progress) {
        Path file = Baselines.target(config);
        Report report = check(config, progress);
        Baseline found = report.toBaseline();
        BaselineScope scope = new BaselineScope(config, report.suppressing(found));
        synchronized (WRITING) {
            Baseline all = Baselines.read(file).replaced(scope::owns, found);
            Outputs.write(file, BaselineFile.write(all));
            return "Recorded " + Counted.of(found.size(), "finding") + " in " + file
                    + (all.size() == found.size() ? "." : ", which now holds " + all.size() + ".");
        }
    }

    /**
     * Removes the entries whose findings are gone, never adds one, and returns a sentence for each baseline file.
     *
     * @param modules the modules to check; an entry stays if any of them matches it
     * @throws ConfigurationException if there is no baseline
     */
    public static String prune(List<CheckConfig> modules, Consumer<String> progress) {
        Map<Path, List<CheckConfig>> byFile =
                modules.stream().collect(Collectors.groupingBy(Baselines::source, TreeMap::new, Collectors.toList()));
        if (byFile.keySet().stream().noneMatch(Files::exists)) {
            throw new ConfigurationException(frontEnd -> "There is no " + BaselineFile.DEFAULT_NAME
                    + " to prune: create it first, or name the file with " + frontEnd.name(Option.BASELINE) + ".");
        }
        synchronized (WRITING) {
            return byFile.entrySet().stream()
                    .filter(each -> Files.exists(each.getKey()))
                    .map(each -> prune(each.getKey(), each.getValue(), progress))
                    .collect(Collectors.joining(" "));
        }
    }

    private static String prune(Path file, List<CheckConfig> modules, Consumer<String> progress) {
        Baseline before = Baselines.read(file);
        Map<BaselineEntry, Integer> matched = new HashMap<>();
        Set<BaselineEntry> checked = new HashSet<>();
        for (CheckConfig module : modules) {
            Report report = check(module, progress);
            BaselineMatcher matcher = before.matcher();
            report.findings().forEach(each -> matcher.suppress(each.finding().path(), each.fingerprint()));
            before.entries().forEach(entry -> matched.merge(entry, entry.count() - matcher.unused(entry), Math::max));
            before.entries().stream()
                    .filter(new BaselineScope(module, report.suppressing(before))::checked)
                    .forEach(checked::add);
        }
        Baseline after = new Baseline(before.entries().stream()
                .map(entry -> checked.contains(entry) ? entry.withCount(matched.getOrDefault(entry, 0)) : entry)
                .toList());
        if (!after.equals(before)) {
            Outputs.write(file, BaselineFile.write(after));
        }
        long unchecked = before.entries().stream()
                .filter(entry -> !checked.contains(entry))
                .mapToLong(BaselineEntry::count)
                .sum();
        return "Removed " + Counted.of(before.size() - after.size(), "fixed finding") + " from " + file + " and kept "
                + after.size() + (unchecked == 0 ? "." : " (" + unchecked + " not rechecked).");
    }

    /** A build may exclude a whole module, but excluding all of the named paths is a mistake. */
    private static Report check(CheckConfig config, Consumer<String> progress) {
        Report report = CheckRun.withoutBaseline(config, progress);
        if (!config.allowEmpty()
                && config.usual().isEmpty()
                && !report.coverage().analysedAny()
                && report.coverage().unreadable() == 0) {
            throw new ConfigurationException(
                    frontEnd -> "Nothing was checked, because every file is excluded: correct the paths or "
                            + frontEnd.name(Option.EXCLUDES) + ".");
        }
        // A misspelt table makes all of its findings look fixed.
        report.coverage().notes().forEach(note -> progress.accept("warning: " + note));
        return report;
    }
}
