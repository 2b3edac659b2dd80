package dev.fencing.input.file;

import dev.fencing.input.format.TextFile;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves the paths by which configuration, changelogs and scripts refer to other files. */
public final class IncludedFiles {

    private static final Pattern CLASSPATH = Pattern.compile("^(?:optional:)?classpath\\*?:");
    private static final Pattern FILE = Pattern.compile("^(?:optional:)?file(?:system)?:");

    private final InputLedger ledger;
    private final Project project;
    private final List<Path> searchPath;

    /**
     * Creates a resolver.
     *
     * @param searchPath the folders to search before the class path, such as Liquibase's {@code searchPath}
     */
    public IncludedFiles(InputLedger ledger, List<Path> searchPath) {
        this.ledger = ledger;
        this.project = ledger.project();
        this.searchPath = List.copyOf(searchPath);
    }

    /**
     * Returns the existing files and folders that a configured location refers to. The location may start with
     * {@code classpath:}, {@code file:} or {@code filesystem:}.
     */
    public List<Path> configured(String location) {
        String path = FILE.matcher(CLASSPATH.matcher(location.strip()).replaceFirst(""))
                .replaceFirst("")
                .replace('\\', '/');
        if (FILE.matcher(location.strip()).find()
                || path.startsWith(project.folder().toString())) {
            return inProject(path);
        }
        String resource = path.replaceFirst("^/+", "");
        List<Path> own = Stream.concat(
                        searchPath.stream().flatMap(folder -> existing(folder, resource)),
                        project.resources().stream()
                                .flatMap(directory -> directory.relative(resource).stream()
                                        .flatMap(name -> existing(directory.path(), name))))
                .distinct()
                .toList();
        if (!own.isEmpty()) {
            return own;
        }
        List<Path> others = project.otherResources().stream()
                .flatMap(folder -> existing(folder, resource))
                .toList();
        return others.isEmpty() ? inProject(resource) : others;
    }

    /**
     * Returns the existing files and folders that a path in a changelog or mapping file refers to.
     *
     * @param relative whether the path is relative to the folder of {@code from}
     */
    public List<Path> referenced(TextFile from, String path, boolean relative) {
        if (path.isBlank()) {
            return List.of();
        }
        if (relative) {
            return existing(from.file().resolveSibling(""), withoutPrefix(path)).toList();
        }
        List<Path> found = project.exists() ? configured(path) : List.of();
        return found.isEmpty() ? near(from, path).stream().toList() : found;
    }

    /**
     * Resolves a path against the folder of {@code from}, and then against each parent folder up to the project root.
     * The real working directory or search path is not known at build time.
     */
    public Optional<Path> near(TextFile from, String path) {
        for (Path folder = from.file().getParent(); folder != null; folder = folder.getParent()) {
            Optional<Path> found = existing(folder, withoutPrefix(path)).findFirst();
            if (found.isPresent() || ledger.root().startsWith(folder)) {
                return found;
            }
        }
        return Optional.empty();
    }

    /**
     * Resolves a file system path against the module's folder or the project root. A path into {@code target/classes}
     * is resolved to the resource that is copied there, so that results do not depend on an earlier build.
     */
    private List<Path> inProject(String path) {
        String output = "target/classes";
        if (path.contains(output)) {
            return configured("classpath:" + path.substring(path.lastIndexOf(output) + output.length()));
        }
        return Stream.of(project.folder(), ledger.root())
                .flatMap(folder -> existing(folder, path))
                .limit(1)
                .toList();
    }

    private static String withoutPrefix(String path) {
        return CLASSPATH
                .matcher(path.strip().replace('\\', '/'))
                .replaceFirst("")
                .replaceFirst("^/+", "");
    }

    private static Stream<Path> existing(Path folder, String name) {
        try {
            return Stream.of(ReportPath.resolve(folder, name).normalize())
                    .filter(path -> Files.isRegularFile(path) || Files.isDirectory(path));
        } catch (InvalidPathException notAPath) {
            return Stream.empty();
        }
    }
}
