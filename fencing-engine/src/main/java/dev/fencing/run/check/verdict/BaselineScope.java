package dev.fencing.run.check.verdict;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.finding.Rule;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.InputPaths;
import dev.fencing.run.config.ModuleConfig;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which baseline entries a run has checked. The others must be kept. */
final class BaselineScope {

    static final Set<Rule> UNREAD = Set.of(Rule.UnparsableSql, Rule.UnreadInput);

    private final CheckConfig config;
    private final boolean lacksModules;
    private final Set<String> tables;

    private final List<Path> moduleFolders;
    private final List<Path> searched;
    private final Set<String> read = new HashSet<>();
    private final Set<String> incomplete = new HashSet<>();
    private final boolean hasReadCode;

    /**
     * @param report the result with the baseline applied, so that accepted unread parts do not block pruning
     * @param moduleFolders the folders of the build's modules
     */
    BaselineScope(ModuleConfig module, Report report, List<Path> moduleFolders) {
        this.config = module.config();
        this.lacksModules = module.lacksModules();
        this.tables = Set.copyOf(report.coverage().tables());
        this.moduleFolders = moduleFolders;

        // A project's folder is searched as a whole. Without a project, only the named paths are.
        this.searched = config.usual().isEmpty()
                ? Stream.concat(
                                InputPaths.of(config).stream().map(Location::path),
                                config.project().resources().stream().map(ResourceDirectory::path))
                        .toList()
                : List.of(config.folder());
        boolean unreadIsSilent =
                UNREAD.stream().anyMatch(rule -> config.controls().isOff(rule.id()));
        for (Coverage.Input input : report.coverage().inputs()) {
            if (input.wasRead()) {
                read.add(input.path());
            }
            // Without a class folder, unread Kotlin has only a warning in the log.
            boolean lacksClasses = KotlinFiles.isKotlin(input.path())
                    && config.project().classes().stream().noneMatch(Files::isDirectory);
            if (input.status() == Coverage.Status.UNREAD && (unreadIsSilent || lacksClasses)) {
                incomplete.add(input.path());
            }
        }
        report.findings().stream()
                .filter(each -> UNREAD.contains(each.rule()))
                .forEach(each -> incomplete.add(each.finding().path()));
        // A source that was not understood may declare the tables that other files write.
        this.hasReadCode = incomplete.stream().noneMatch(path -> path.endsWith(".java"))
                && report.findings().stream()
                        .noneMatch(each -> each.rule() == Rule.UnreadInput
                                && KotlinFiles.isKotlin(each.finding().path()));
    }

    /** Whether the run would have matched the entry if its finding still existed. */
    boolean checked(BaselineEntry entry) {
        return hasReadCode
                && !tables.isEmpty()
                && (entry.table().isEmpty() || tables.contains(entry.table()))
                && !config.controls().isOff(entry.rule())
                && (hasRead(entry.path()) || isDeleted(entry.path()));
    }

    /** Whether, in addition, no other module is responsible for the entry's file. */
    boolean owns(BaselineEntry entry) {
        return checked(entry) && file(entry.path()).filter(this::isInModule).isPresent();
    }

    /** Whether all Java and Kotlin files of the module were understood. */
    boolean hasReadCode() {
        return hasReadCode;
    }

    boolean hasRead(String path) {
        return read.contains(path) && !incomplete.contains(path);
    }

    /**
     * Whether a file is missing, and cannot be in a module that was not read. Its folder may be gone too, as that of a
     * module that has moved.
     */
    boolean isGone(String path) {
        Path root = config.root().toAbsolutePath().normalize();
        return isDeleted(path)
                || file(path)
                        .filter(file -> !lacksModules
                                && Files.notExists(file)
                                && Stream.iterate(
                                                file.getParent(), at -> at != null && !at.equals(root), Path::getParent)
                                        .noneMatch(this::isModule))
                        .isPresent();
    }

    private boolean isDeleted(String path) {
        return file(path)
                .filter(file -> Files.notExists(file)
                        && isInModule(file)
                        && searched.stream()
                                .anyMatch(folder ->
                                        file.startsWith(folder.toAbsolutePath().normalize()))
                        // In a partial checkout, the whole folder of a module is missing.
                        && (!lacksModules || Files.exists(firstBelowModule(file))))
                .isPresent();
    }

    private Path firstBelowModule(Path file) {
        Path folder = config.folder().toAbsolutePath().normalize();
        return folder.resolve(folder.relativize(file).getName(0));
    }

    private boolean isInModule(Path file) {
        Path folder = config.folder().toAbsolutePath().normalize();
        return (config.complete() && !lacksModules)
                || (file.startsWith(folder)
                        && Stream.iterate(file, at -> !at.equals(folder), Path::getParent)
                                .noneMatch(this::isModule));
    }

    private boolean isModule(Path folder) {
        return moduleFolders.contains(folder)
                || Stream.of("pom.xml", "build.gradle", "build.gradle.kts")
                        .map(folder::resolve)
                        .anyMatch(Files::exists);
    }

    Optional<Path> file(String path) {
        try {
            return Optional.of(
                    ReportPath.resolve(config.root(), path).toAbsolutePath().normalize());
        } catch (InvalidPathException notOnThisSystem) {
            return Optional.empty();
        }
    }
}
