package dev.fencing.database.migrations;

import dev.fencing.input.config.Setting;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.input.flyway.FlywayLayout;
import dev.fencing.input.flyway.FlywayLayout.Folders;
import dev.fencing.sql.tables.TableName;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds the next version to a Flyway location.
 *
 * <p>Flyway cannot limit a migration to one database, and searches locations recursively. If several databases share a
 * location, each therefore gets a folder outside it, which Spring Boot selects with {@code {vendor}}.
 */
public final class FlywayTarget implements MigrationTarget {

    private static final String VENDOR_FOLDERS = "db/fencing";

    private final FlywayLayout layout;
    private final Project project;
    private final Path root;

    /** The migrations in the location that creates the declared tables. */
    private final List<Path> main;

    private final Path location;

    private FlywayTarget(FlywayLayout layout, Project project, Path root, List<Path> folders) {
        this.layout = layout;
        this.project = project;
        this.root = root;
        this.location = folders.get(0);
        this.main = layout.versions().keySet().stream()
                .filter(file -> folders.stream().anyMatch(file::startsWith))
                .toList();
    }

    /**
     * Finds the location of the first migration that creates a declared table, or else of the first migration.
     *
     * @param usesFlyway whether the module depends on Flyway, so that it has a location even without migrations
     */
    public static Optional<MigrationTarget> find(
            FlywayLayout layout, Project project, Path root, List<TableName> declared, boolean usesFlyway) {
        List<Path> files = layout.versions().keySet().stream()
                .filter(file -> !isGeneratedFolder(file))
                .sorted(Comparator.comparing(
                                (Path file) -> layout.locations().stream().noneMatch(each -> each.contains(file)))
                        .thenComparing(file -> version(layout, file), FlywayLayout::compare))
                .toList();
        if (files.isEmpty()) {
            Optional<Folders> first =
                    layout.locations().stream().findFirst().filter(any -> usesFlyway && project.exists());
            return first.map(each -> new FlywayTarget(
                    layout,
                    project,
                    root,
                    List.of(each.folders().stream()
                            .findFirst()
                            .orElseGet(() -> resolve(each.name().replace(FlywayLayout.VENDOR, ""), project)))));
        }
        Map<String, MigrationStep> steps = new HashMap<>();
        layout.histories()
                .forEach(history ->
                        history.forEach(step -> step.texts().forEach(text -> steps.put(text.path(), step))));
        Path anchor = files.stream()
                .filter(file -> {
                    CreatedTables created = CreatedTables.in(
                            List.of(Stream.ofNullable(steps.get(ReportPath.of(root, file)))
                                    .toList()),
                            declared);
                    return declared.stream().anyMatch(created::has);
                })
                .findFirst()
                .orElse(files.get(0));
        List<Path> folders = layout.locations().stream()
                .filter(each -> each.contains(anchor))
                .findFirst()
                .map(Folders::folders)
                .orElse(List.of(folder(anchor)));
        return Optional.of(new FlywayTarget(layout, project, root, folders));
    }

    @Override
    public Path path() {
        return main.stream().findFirst().map(FlywayTarget::folder).orElse(location);
    }

    @Override
    public boolean isConfigured() {
        return !layout.settings().isEmpty();
    }

    @Override
    public List<List<MigrationStep>> histories() {
        return layout.histories();
    }

    @Override
    public Plan plan(List<PendingChanges> changes, LocalDateTime now) {
        Map<String, Path> folders = new LinkedHashMap<>();
        changes.forEach(each -> folders.put(each.dialect(), folderFor(each.dialect(), changes.size() == 1)));
        String name = layout.fileName().apply(nextVersion(folders.values(), now), "fencing");
        Map<Path, String> files = new LinkedHashMap<>();
        for (PendingChanges each : changes) {
            if (!each.isEmpty()) {
                files.put(Objects.requireNonNull(folders.get(each.dialect())).resolve(name), each.asScript());
            }
        }
        boolean needsLocation = folders.values().stream().anyMatch(FlywayTarget::isGeneratedFolder)
                && layout.locations().stream().noneMatch(each -> each.name().contains(VENDOR_FOLDERS));
        return new Plan(files, needsLocation ? List.of(locationStep()) : List.of());
    }

    private Path folderFor(String dialect, boolean isOnlyDatabase) {
        Optional<Path> own = latestFolder(layout.versions().keySet().stream()
                .filter(file -> database(file).filter(dialect::equals).isPresent()));
        return own.or(() -> layout.locations().stream()
                        .filter(each -> each.name().contains(FlywayLayout.VENDOR) && each.inEveryProfile())
                        .findFirst()
                        .map(each -> vendorFolder(each, dialect)))
                .orElseGet(() -> isOnlyDatabase
                        ? latestFolder(main.stream()).orElseGet(this::sqlFolder)
                        : resources().resolve(VENDOR_FOLDERS).resolve(dialect));
    }

    private Path vendorFolder(Folders vendor, String dialect) {
        String name = vendor.name().replace(FlywayLayout.VENDOR, dialect);
        int afterBase = vendor.name().lastIndexOf('/', vendor.name().indexOf(FlywayLayout.VENDOR)) + 1;
        return vendor.folders().stream()
                .filter(folder -> afterBase > 0 && !isJavaSource(folder))
                .findFirst()
                .map(folder -> folder.resolve(name.substring(afterBase)))
                .orElseGet(() -> resolve(name, project));
    }

    /** Returns the location's folder among the resources, if it holds only Java migrations so far. */
    private Path sqlFolder() {
        return javaRoots()
                .filter(location::startsWith)
                .findFirst()
                .map(sources -> resources().resolve(sources.relativize(location)))
                .orElse(location);
    }

    private Optional<Path> latestFolder(Stream<Path> files) {
        return files.filter(file -> !isJavaSource(file))
                .max(Comparator.comparing(file -> version(layout, file), FlywayLayout::compare))
                .map(FlywayTarget::folder);
    }

    /** Migrations that only some profiles run, such as sample data with a high version, do not set the numbering. */
    private String nextVersion(Collection<Path> folders, LocalDateTime now) {
        Stream<String> shared = layout.versions().keySet().stream()
                .filter(file -> main.contains(file)
                        || folders.stream().anyMatch(file::startsWith)
                        || layout.locations().stream().anyMatch(each -> each.inEveryProfile() && each.contains(file)))
                .map(file -> version(layout, file));
        String next = Stream.concat(shared, layout.baselineVersion().stream())
                .max(FlywayLayout::compare)
                .map(latest -> NextVersion.after(latest, now))
                .orElse("1");
        Set<String> taken = new TreeSet<>(FlywayLayout::compare);
        taken.addAll(layout.versions().values());
        taken.addAll(layout.testVersions().get());
        while (taken.contains(next)) {
            next = NextVersion.increment(next);
        }
        return next;
    }

    private String locationStep() {
        String added = (project.exists() ? "classpath:" : "filesystem:") + VENDOR_FOLDERS + "/";
        String existing =
                layout.settings().stream().findFirst().map(Setting::value).orElse(FlywayLayout.DEFAULT_LOCATION);
        return "Flyway needs a folder for each database. Add it wherever Flyway's locations are set, also in tests:\n"
                + "spring.flyway.locations=" + existing + "," + added + FlywayLayout.VENDOR + "\n"
                + "Without Spring Boot, write the database's name for " + FlywayLayout.VENDOR + ".";
    }

    /** Returns the resource directory that holds the location, which may belong to another module. */
    private Path resources() {
        return Stream.concat(
                        project.resources().stream().map(ResourceDirectory::path), project.otherResources().stream())
                .filter(directory -> main.stream().anyMatch(file -> file.startsWith(directory)))
                .findFirst()
                .orElseGet(() -> resolve("", project));
    }

    private static Path resolve(String location, Project project) {
        Path base = location.startsWith("file") || !project.exists()
                ? project.folder()
                : project.resources().get(0).path();
        return base.resolve(location.replaceFirst("^classpath\\*?:/*|^file(?:system)?:", ""))
                .normalize();
    }

    private Optional<String> database(Path file) {
        return FlywayLayout.database(ReportPath.of(root, folder(file)));
    }

    private boolean isJavaSource(Path path) {
        return javaRoots().anyMatch(path::startsWith) || path.toString().endsWith(".java");
    }

    /** On the command line every folder may hold sources, including one with the resources or the SQL migrations. */
    private Stream<Path> javaRoots() {
        return project.sourceRoots().stream()
                .filter(sources -> Stream.concat(
                                project.resources().stream().map(ResourceDirectory::path),
                                main.stream().filter(file -> !file.toString().endsWith(".java")))
                        .noneMatch(path -> path.startsWith(sources)));
    }

    private static boolean isGeneratedFolder(Path path) {
        return path.toString().replace('\\', '/').contains("/" + VENDOR_FOLDERS + "/");
    }

    private static String version(FlywayLayout layout, Path file) {
        return Objects.requireNonNull(layout.versions().get(file));
    }

    private static Path folder(Path file) {
        return file.resolveSibling("");
    }
}
