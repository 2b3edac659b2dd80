package dev.fencing.javac;

import dev.fencing.baseline.Baseline;
import dev.fencing.baseline.BaselineEntry;
import dev.fencing.baseline.BaselineException;
import dev.fencing.baseline.BaselineFile;
import dev.fencing.baseline.Fingerprint;
import dev.fencing.baseline.Fingerprints;
import dev.fencing.baseline.SourceView;
import dev.fencing.baseline.match.BaselineMatcher;
import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Indirection;
import dev.fencing.sql.tables.Declarations;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.Elements;

/**
 * The baseline of one compilation. javac does not know the root of the build, so the file is looked up in the folders
 * above the sources, and its paths in the folders above the file.
 */
final class CompilerBaseline {

    private static final String PRUNE =
            "mvn fencing:baseline -Dfencing.prune (or gradle fencingBaseline -Pfencing.prune)";

    /**
     * javac reads no mapper or script, and asks about one file at a time, so it cannot tell that an owner is gone. The
     * entries of a job still count its statements, wherever they are.
     *
     * @param read the sources of the compilation, as the baseline names them
     */
    private record View(Set<String> read, Declarations tables) implements SourceView {
        @Override
        public List<Declarations> declarations() {
            return List.of(tables);
        }

        @Override
        public boolean isOneModule() {
            return true;
        }

        @Override
        public boolean isUnread(String path) {
            return !read.contains(path);
        }

        @Override
        public boolean hasLostWrite(BaselineEntry entry) {
            return entry.owner().isJob();
        }
    }

    private final BaselineMatcher matcher;

    /** Whether the baseline is that of a build with further modules, which the plugin checks together. */
    private final boolean isOfLargerBuild;

    /** The path that the baseline uses for each source file. */
    private final Map<Path, String> paths = new HashMap<>();

    private final Map<String, String> names = new HashMap<>();

    private CompilerBaseline(
            Baseline baseline, List<Path> roots, List<URI> sources, Declarations tables, boolean isOfLargerBuild) {
        this.isOfLargerBuild = isOfLargerBuild;
        baseline.entries().stream()
                .flatMap(entry -> Stream.of(entry.path(), entry.owner().source()))
                .filter(path -> path.endsWith(".java"))
                .distinct()
                .forEach(path -> find(path, roots)
                        .flatMap(CompilerBaseline::realPath)
                        .ifPresent(file -> paths.putIfAbsent(file, path)));
        Set<String> read = paths.isEmpty()
                ? Set.of()
                : sources.stream().map(each -> nameInBaseline(each.toString())).collect(Collectors.toSet());
        this.matcher = new BaselineMatcher(baseline, this::nameInBaseline, new View(read, tables));
    }

    static CompilerBaseline none() {
        return new CompilerBaseline(Baseline.empty(), List.of(), List.of(), Declarations.none(), false);
    }

    /**
     * Loads the configured baseline, or else the nearest default one.
     *
     * @throws BaselineException if a configured file is missing, or the baseline is malformed
     */
    static CompilerBaseline load(
            Optional<String> configured, Optional<String> root, List<URI> sources, Declarations tables) {
        List<Path> folders = foldersAbove(sources);
        Path workingDirectory = Path.of("").toAbsolutePath();
        if (configured.isPresent()) {
            folders.add(workingDirectory);
        }
        Optional<List<Path>> roots =
                root.map(name -> List.of(require(CompilerOptions.ROOT, name, List.of(workingDirectory))));
        return configured
                .map(name -> require(CompilerOptions.BASELINE, name, folders))
                .or(() -> find(BaselineFile.DEFAULT_NAME, folders))
                .map(file -> new CompilerBaseline(
                        BaselineFile.load(file, PRUNE),
                        roots.orElseGet(() -> ancestors(file).toList()),
                        sources,
                        tables,
                        sources.stream().flatMap(each -> file(each).stream()).allMatch(each -> isInModule(each, file))))
                .orElseGet(CompilerBaseline::none);
    }

    boolean isOfLargerBuild() {
        return isOfLargerBuild;
    }

    /** Returns the findings that the baseline does not suppress. Each finding must be passed only once. */
    List<Finding> newFindings(
            URI source, CharSequence text, List<Finding> findings, Elements classes, IntConsumer leftToPlugin) {
        if (findings.isEmpty()) {
            return findings;
        }
        Fingerprints fingerprints = new Fingerprints(source.toString(), text.toString());
        Map<Boolean, List<Finding>> byNeedOfPlugin =
                matcher.remaining(findings.stream().map(fingerprints::of).toList(), each -> each).stream()
                        .map(Fingerprint::finding)
                        .collect(Collectors.partitioningBy(
                                finding -> isOfLargerBuild && dependsOnOtherModules(finding, classes)));
        leftToPlugin.accept(byNeedOfPlugin.getOrDefault(true, List.of()).size());
        return byNeedOfPlugin.getOrDefault(false, List.of()).stream()
                // Only the plugin sees whether the accepted key or trigger still fails, and shows these as warnings.
                .filter(finding -> !matcher.isAcceptedElsewhere(finding, Set.of()))
                .map(finding -> matcher.mayHaveMoved(finding)
                        ? matcher.explained(finding)
                                .adding("If accepted code was only renamed or moved, run " + PRUNE
                                        + ", which accepts nothing new.")
                        : matcher.explained(finding))
                .toList();
    }

    /**
     * Whether the plugin may find the code correct, so that no baseline could accept it: a job is made only to be
     * enqueued, or the only caller of a write is a fenced job in a later module. That module's compilation reports any
     * other caller.
     */
    private static boolean dependsOnOtherModules(Finding finding, Elements classes) {
        return finding.evidence()
                        .indirection()
                        .filter(Indirection.UnseenUse.class::isInstance)
                        .isPresent()
                || finding.evidence()
                        .paths()
                        .filter(paths -> !paths.entries().isEmpty()
                                && paths.entries().stream()
                                        .allMatch(each -> each.uncalled()
                                                && each.jobs().isEmpty()
                                                && beginsInVisibleClass(each, classes)))
                        .isPresent();
    }

    /** Whether another module can call the class in which a path begins, directly or through a supertype. */
    private static boolean beginsInVisibleClass(CallPaths.Entry entry, Elements classes) {
        return entry.calls().stream()
                .findFirst()
                .map(start -> classes.getTypeElement(start.type()))
                .filter(type -> type.getModifiers().contains(Modifier.PUBLIC)
                        || !type.getInterfaces().isEmpty()
                        || !Object.class.getName().equals(String.valueOf(type.getSuperclass())))
                .isPresent();
    }

    /** Whether the way from a baseline to a source leads through the folder of a module. */
    private static boolean isInModule(Path source, Path baseline) {
        return ancestors(baseline)
                .filter(source::startsWith)
                .findFirst()
                .map(root -> root.relativize(source))
                .filter(below -> below.getNameCount() > 1 && !below.startsWith("src"))
                .isPresent();
    }

    private String nameInBaseline(String source) {
        return names.computeIfAbsent(
                source,
                key -> file(URI.create(key))
                        .flatMap(CompilerBaseline::realPath)
                        .map(paths::get)
                        .orElse(key));
    }

    /** Returns each folder once, the deepest first. */
    private static List<Path> foldersAbove(List<URI> sources) {
        Set<Path> above = new HashSet<>();
        for (URI source : sources) {
            Path folder = file(source).map(Path::getParent).orElse(null);
            while (folder != null && above.add(folder)) {
                folder = folder.getParent();
            }
        }
        List<Path> folders = new ArrayList<>(above);
        folders.sort(Comparator.comparingInt(Path::getNameCount).reversed().thenComparing(Path::toString));
        return folders;
    }

    private static Path require(String option, String name, List<Path> folders) {
        return find(name, folders)
                .filter(found -> !name.isBlank())
                .orElseThrow(() -> new BaselineException("-XepOpt:" + option + " names '" + name
                        + "', which does not exist. Correct the path or remove the option."));
    }

    private static Optional<Path> find(String name, List<Path> folders) {
        try {
            return folders.stream()
                    .map(folder -> folder.resolve(name).normalize())
                    .filter(Files::exists)
                    .findFirst();
        } catch (InvalidPathException notOnThisSystem) {
            return Optional.empty();
        }
    }

    private static Stream<Path> ancestors(Path file) {
        return Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent);
    }

    private static Optional<Path> file(URI source) {
        return "file".equals(source.getScheme()) && !source.isOpaque()
                ? Optional.of(Path.of(source).normalize())
                : Optional.empty();
    }

    private static Optional<Path> realPath(Path file) {
        try {
            return Optional.of(file.toRealPath());
        } catch (IOException notOnDisk) {
            return Optional.empty();
        }
    }
}
