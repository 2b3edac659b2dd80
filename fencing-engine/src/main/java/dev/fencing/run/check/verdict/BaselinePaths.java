package dev.fencing.run.check.verdict;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.input.file.ReportPath;
import dev.fencing.report.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Spells the paths of a baseline as a run does. On Windows, {@code check DB} reads the files that {@code baseline db}
 * has recorded. The file system decides, because on Linux those are two folders.
 */
public final class BaselinePaths {

    private record Input(Path root, String path) {}

    private final Set<String> exact = new HashSet<>();
    private final Map<String, Input> inAnyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private BaselinePaths(List<CheckedModule> modules) {
        for (CheckedModule module : modules) {
            for (Coverage.Input input : module.report().coverage().inputs()) {
                exact.add(input.path());
                inAnyCase.put(input.path(), new Input(module.config().root(), input.path()));
            }
        }
    }

    public static Baseline spelledAsIn(List<CheckedModule> modules, Baseline baseline) {
        if (baseline.entries().isEmpty()) {
            return baseline;
        }
        return new Baseline(baseline.entries().stream()
                .map(new BaselinePaths(modules)::respelled)
                .toList());
    }

    private BaselineEntry respelled(BaselineEntry entry) {
        BaselineEntry.Owner old = entry.owner();
        var owner =
                new BaselineEntry.Owner(old.job(), old.evidence(), old.writer(), spelling(old.source()), old.methods());
        return new BaselineEntry(
                spelling(entry.path()),
                entry.rule(),
                entry.fingerprint(),
                entry.count(),
                entry.text(),
                entry.version(),
                entry.table(),
                owner);
    }

    private String spelling(String path) {
        Input input = inAnyCase.get(path);
        if (input == null || exact.contains(path)) {
            return path;
        }
        try {
            return Files.isSameFile(
                            ReportPath.resolve(input.root(), path), ReportPath.resolve(input.root(), input.path()))
                    ? input.path()
                    : path;
        } catch (IOException | InvalidPathException missing) {
            return path;
        }
    }
}
