package dev.fencing.driver;

import dev.fencing.baseline.BaselineEntry;
import dev.fencing.input.InputReader;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.rule.Rule;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which baseline entries a run has checked. The others must be kept. */
public final class BaselineScope {

    private static final Set<Rule> UNREAD = Set.of(Rule.UnparsableSql, Rule.UnreadInput);

    /** The rules whose entries may name a write whose finding is in another module. */
    private static final Set<String> OF_PATHS = Stream.of(
                    Rule.UnfencedWrite,
                    Rule.UnverifiableWrite,
                    Rule.IndirectWrite,
                    Rule.MutableFencedEntity,
                    Rule.UnknownEntryPoint)
            .map(Rule::id)
            .collect(Collectors.toSet());

    private final CheckConfig config;
    private final boolean allPaths;
    private final List<Path> moduleFolders;
    private final List<Path> searched;
    private final Set<String> read = new HashSet<>();
    private final Set<String> incomplete = new HashSet<>();
    private final boolean tablesKnown;

    /**
     * @param report the result with the baseline applied, so that accepted unread parts do not block pruning
     * @param allPaths whether every module was judged through which a path to this one's writes can lead
     * @param moduleFolders the folders of the build's modules
     */
    BaselineScope(CheckConfig config, Report report, boolean allPaths, List<Path> moduleFolders) {
        this.moduleFolders = moduleFolders;
        this.allPaths = allPaths;
        this.config = config;
        // A project's folder is searched as a whole. Without a project, only the named paths are.
        this.searched = config.usual().isEmpty()
                ? Stream.concat(
                                Locations.of(config).stream().map(Location::path),
                                config.project().resources().stream().map(ResourceDirectory::path))
                        .toList()
                : List.of(config.folder());
        boolean unreadIsSilent =
                UNREAD.stream().anyMatch(rule -> config.controls().isOff(rule.id()));
        for (Coverage.Input input : report.coverage().inputs()) {
            if (input.status() != Coverage.Status.EXCLUDED || input.reason().equals(InputReader.NO_WRITE_VERB)) {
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
        this.tablesKnown = !report.coverage().tables().isEmpty()
                && incomplete.stream().noneMatch(path -> path.endsWith(".java"))
                && report.findings().stream()
                        .noneMatch(each -> each.rule() == Rule.UnreadInput
                                && KotlinFiles.isKotlin(each.finding().path()));
    }

    /** Whether the run would have matched the entry if its finding still existed. */
    public boolean checked(BaselineEntry entry) {
        return tablesKnown
                && (allPaths || !OF_PATHS.contains(entry.rule()))
                && !config.controls().isOff(entry.rule())
                && !incomplete.contains(entry.path())
                && (read.contains(entry.path()) || isDeleted(entry));
    }

    /** Whether, in addition, no other module is responsible for the entry's file. */
    public boolean owns(BaselineEntry entry) {
        return checked(entry) && file(entry).filter(this::isInModule).isPresent();
    }

    private boolean isDeleted(BaselineEntry entry) {
        return file(entry)
                .filter(file -> Files.notExists(file)
                        && isInModule(file)
                        && searched.stream()
                                .anyMatch(folder ->
                                        file.startsWith(folder.toAbsolutePath().normalize())))
                .isPresent();
    }

    private boolean isInModule(Path file) {
        Path folder = config.folder().toAbsolutePath().normalize();
        return config.complete()
                || (file.startsWith(folder)
                        && Stream.iterate(file, at -> !at.equals(folder), Path::getParent)
                                .noneMatch(at -> moduleFolders.contains(at) || Files.exists(at.resolve("pom.xml"))));
    }

    private Optional<Path> file(BaselineEntry entry) {
        try {
            return Optional.of(
                    config.root().resolve(entry.path()).toAbsolutePath().normalize());
        } catch (InvalidPathException notOnThisSystem) {
            return Optional.empty();
        }
    }
}
