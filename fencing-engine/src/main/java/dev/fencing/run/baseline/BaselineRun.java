package dev.fencing.run.baseline;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineFile;
import dev.fencing.baseline.Fingerprint;
import dev.fencing.baseline.match.BaselineMatcher;
import dev.fencing.finding.Finding;
import dev.fencing.report.AcceptedFindings;
import dev.fencing.report.CountPhrases;
import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.check.BuildRun;
import dev.fencing.run.check.read.BaselineLookup;
import dev.fencing.run.check.verdict.BaselinePaths;
import dev.fencing.run.check.verdict.BuildView;
import dev.fencing.run.check.verdict.CheckedModule;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ReportFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates and prunes baseline files. */
public final class BaselineRun {

    /** Modules that are built in parallel share one file. */
    private static final Object WRITING = new Object();

    private BaselineRun() {}

    /**
     * Replaces the entries of the checked files with their current findings. Returns a sentence for each baseline file,
     * and a line for each finding that was not accepted before.
     */
    public static String write(List<ModuleConfig> modules, Consumer<String> progress) {
        List<CheckedModule> checked = check(modules, progress);
        checked.stream().filter(CheckedModule::isSelected).forEach(CheckedModule::requireCompiled);
        Map<Path, List<CheckedModule>> byFile = byFile(checked, BaselineLookup::target);
        synchronized (WRITING) {
            return byFile.entrySet().stream()
                    .map(each -> write(each.getKey(), each.getValue(), checked))
                    .collect(Collectors.joining("\n"));
        }
    }

    private static String write(Path file, List<CheckedModule> own, List<CheckedModule> all) {
        // The findings of modules that are not selected keep their entries from passing to new ones.
        Report judged = CheckedModule.together(all.stream()
                .filter(each -> BaselineLookup.target(each.config()).equals(file) || !each.isSelected())
                .toList());
        Report selected = CheckedModule.together(own);
        Baseline before = BaselinePaths.spelledAsIn(
                all, BaselineLookup.read(file, own.get(0).config().frontEnd()));
        BuildView view = new BuildView(all, before);
        Predicate<BaselineEntry> owned = view.ownedBy(own);
        // An old entry can accept more than today's findings, so it is replaced rather than converted.
        Baseline reused = before.filter(owned.and(BaselineEntry::isLegacy).negate());
        List<Fingerprint> added =
                selected.shown().stream().map(ReportedFinding::fingerprint).toList();
        Baseline after = judged.match(reused, view).updated(reused, owned, added);
        ReportFiles.write(file, BaselineFile.write(after));
        Set<Finding> shown = added.stream().map(Fingerprint::finding).collect(Collectors.toSet());
        long found = selected.toBaseline().size();
        return "Recorded " + CountPhrases.of(found, "finding") + " in " + file
                + (after.size() == found ? "." : ", which now holds " + after.size() + ".")
                + AcceptedFindings.of(judged.suppressing(before, view)
                        .filter(each -> shown.contains(each.fingerprint().finding()))
                        .findings());
    }

    /**
     * Removes the entries whose findings are gone, records moves, converts old entries and resolves a merge conflict.
     * It accepts nothing new. Returns a sentence for each baseline file.
     *
     * @throws ConfigurationException if there is no baseline
     */
    public static String prune(List<ModuleConfig> modules, Consumer<String> progress) {
        if (modules.stream()
                .filter(ModuleConfig::checked)
                .map(each -> BaselineLookup.source(each.config()))
                .noneMatch(Files::exists)) {
            throw new ConfigurationException(frontEnd -> "There is no " + BaselineFile.DEFAULT_NAME
                    + " to prune: create it first, or name the file with " + frontEnd.name(Option.BASELINE) + ".");
        }
        List<CheckedModule> all = check(modules, progress);
        synchronized (WRITING) {
            Map<Path, List<CheckedModule>> byFile = byFile(all, BaselineLookup::source);
            Map<Path, Baseline> files = new TreeMap<>();
            Stream.concat(byFile.keySet().stream(), all.stream().map(each -> BaselineLookup.target(each.config())))
                    .distinct()
                    .filter(Files::exists)
                    .forEach(file -> files.put(file, BaselinePaths.spelledAsIn(all, BaselineLookup.readMerged(file))));
            // An entry must not move to a finding that another module's baseline accepts.
            Baseline current = files.values().stream()
                    .reduce(Baseline.empty(), Baseline::or)
                    .filter(entry -> !entry.isLegacy());
            return byFile.entrySet().stream()
                    .filter(each -> files.containsKey(each.getKey()))
                    .map(each -> prune(
                            each.getKey(),
                            Objects.requireNonNull(files.get(each.getKey())),
                            current,
                            each.getValue(),
                            all))
                    .collect(Collectors.joining(" "));
        }
    }

    private static String prune(
            Path file, Baseline before, Baseline others, List<CheckedModule> own, List<CheckedModule> all) {
        BuildView view = new BuildView(all, before.or(others));
        BaselineMatcher matcher = CheckedModule.together(all).match(before.or(others), view);
        Predicate<BaselineEntry> checked = view.checkedBy(own);
        Set<BaselineEntry> listed =
                before.entries().stream().map(each -> each.withCount(1)).collect(Collectors.toSet());
        Baseline stale = matcher.stale().filter(each -> listed.contains(each.withCount(1)));
        long moved = matcher.moved()
                .filter(each -> listed.contains(each.withCount(1)))
                .size();
        Baseline after = matcher.updated(before, checked, List.of());
        ReportFiles.write(file, BaselineFile.write(after));
        long unchecked = stale.filter(checked.negate()).size();
        long old = after.filter(BaselineEntry::isLegacy).size();
        return "Removed " + CountPhrases.of(stale.filter(checked).size(), "fixed finding") + " from " + file
                + " and kept "
                + after.size()
                + (unchecked == 0 ? "." : " (" + unchecked + " not rechecked).")
                + (moved == 0 ? "" : " Recorded " + CountPhrases.of(moved, "move") + ".")
                + (old == before.filter(BaselineEntry::isLegacy).size()
                                && (view.mayLackJobs()
                                        || matcher.old()
                                                        .filter(each -> !each.isLegacy())
                                                        .size()
                                                == 0)
                        ? ""
                        : " Entries of an older release were rewritten, which can change their number.")
                + (old == 0
                        ? ""
                        : " The old format is kept for " + CountPhrases.of(old, "finding")
                                + " that this run cannot see in full, or whose callers are not accepted one by one.");
    }

    /** Groups the selected modules. */
    private static Map<Path, List<CheckedModule>> byFile(List<CheckedModule> all, Function<CheckConfig, Path> file) {
        return all.stream()
                .filter(CheckedModule::isSelected)
                .collect(Collectors.groupingBy(each -> file.apply(each.config()), TreeMap::new, Collectors.toList()));
    }

    /** A build may exclude a whole module, but excluding all of the named paths is a mistake. */
    private static List<CheckedModule> check(List<ModuleConfig> modules, Consumer<String> progress) {
        List<CheckedModule> checked = BuildRun.withoutBaseline(modules, progress);
        for (CheckedModule module :
                checked.stream().filter(CheckedModule::isSelected).toList()) {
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
