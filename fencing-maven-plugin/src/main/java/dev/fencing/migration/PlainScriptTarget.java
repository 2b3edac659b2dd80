package dev.fencing.migration;

import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.input.file.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder for plain scripts, in an application that has no migration tool. Nothing records what has been applied
 * there, so each script is complete and can be run repeatedly.
 */
public record PlainScriptTarget(Path path) implements MigrationTarget {

    private static final String FOLDER = "db/fencing";

    /** Returns the target in the first resource directory that has a schema script. */
    public static Optional<PlainScriptTarget> find(Project project) {
        return project.resources().stream()
                .map(ResourceDirectory::path)
                .filter(PlainScriptTarget::hasSchemaScript)
                .findFirst()
                .map(resources -> new PlainScriptTarget(resources.resolve(FOLDER)));
    }

    /** Returns the target in the first resource directory of the module in this folder. */
    public static PlainScriptTarget in(Project project, Path folder) {
        return new PlainScriptTarget(project.resources().stream()
                .map(ResourceDirectory::path)
                .findFirst()
                .orElse(folder.resolve("src/main/resources"))
                .resolve(FOLDER));
    }

    @Override
    public boolean isConfigured() {
        return false;
    }

    @Override
    public List<List<Step>> histories() {
        return List.of();
    }

    @Override
    public Plan plan(List<Changes> changes, LocalDateTime now) {
        Map<Path, String> files = new LinkedHashMap<>();
        for (Changes each : changes) {
            Path file = path.resolve(each.dialect() + ".sql");
            if (!contains(file, each.asScript())) {
                files.put(file, each.asScript());
            }
        }
        return new Plan(
                files, changes.stream().map(each -> step(each.dialect())).toList());
    }

    private static String step(String dialect) {
        String script = FOLDER + "/" + dialect + ".sql";
        return dialect.equals("h2")
                ? "For H2, add classpath:" + script
                        + " to the end of spring.sql.init.data-locations. The guards would refuse seed data that is loaded after it."
                : "Run " + script
                        + " with the database's own client, after any seed data. spring.sql.init cannot run it, and must not load data into guarded tables afterwards.";
    }

    private static boolean hasSchemaScript(Path resources) {
        if (!Files.isDirectory(resources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(resources)) {
            return files.anyMatch(file -> String.valueOf(file.getFileName()).matches(".*schema.*\\.sql"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file).equals(text);
        } catch (IOException e) {
            // The file is missing or unreadable. Creating it then succeeds, or reports the reason.
            return false;
        }
    }
}
