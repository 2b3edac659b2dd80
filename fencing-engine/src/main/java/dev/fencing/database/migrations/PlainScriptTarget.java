package dev.fencing.database.migrations;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.database.guards.ModeTable;
import dev.fencing.database.migrations.GuardChanges.Transition;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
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

    /** Whether a generated file is such a script. */
    public static boolean isScript(Path file) {
        return file.resolveSibling("").endsWith(FOLDER);
    }

    @Override
    public boolean isConfigured() {
        return false;
    }

    @Override
    public List<List<MigrationStep>> histories() {
        return List.of();
    }

    @Override
    public Plan plan(List<PendingChanges> changes, LocalDateTime now) {
        Map<Path, String> files = new LinkedHashMap<>();
        List<String> steps = new ArrayList<>();
        for (PendingChanges each : changes) {
            // Each mode has its own script, so that running the other one switches the guards.
            String stem = each.dialect()
                    + each.guards().requested().map(mode -> "-" + mode.id()).orElse("");
            String name = stem + ".sql";
            // An outdated script may have been applied or be referred to, so its successor gets the next number.
            for (int i = 2; isOutdated(path.resolve(name), each.asScript()); i++) {
                name = stem + "-" + i + ".sql";
            }
            if (!text(path.resolve(name)).equals(each.asScript())) {
                files.put(path.resolve(name), each.asScript());
            }
            String script = FOLDER + "/" + name;
            steps.add(
                    each.guards().sql().isEmpty()
                            ? withoutGuards(script, each)
                            : step(each.dialect(), script) + switchInstead(each));
        }
        return new Plan(files, steps);
    }

    /** The script replaces the triggers, which can fail requests. H2 runs it at startup. */
    private static String switchInstead(PendingChanges changes) {
        return changes.guards()
                .requested()
                .filter(mode -> !changes.dialect().equals("h2"))
                .map(mode -> ModeTable.switches(
                        GuardDialect.named(changes.dialect()),
                        changes.guards().transitions().stream()
                                .filter(each -> each.after() == mode)
                                .map(Transition::table)
                                .toList(),
                        mode))
                .map(updates -> " If the database already has these guards and the table " + ModeTable.TABLE
                        + ", run only this:\n" + String.join(";\n", updates) + ";")
                .orElse("");
    }

    /** A script that moves a counter should not run at each start, beside other instances. */
    private static String withoutGuards(String script, PendingChanges changes) {
        boolean suitsStartup =
                changes.counters().created().isEmpty() || changes.dialect().equals("h2");
        return "Run " + script + " with the database's own client."
                + (suitsStartup
                        ? " If you use spring.sql.init, you can instead list classpath:" + script
                                + " in its schema-locations, after your own schema, with spring.sql.init.mode=always."
                        : "");
    }

    private static String step(String dialect, String script) {
        return dialect.equals("h2")
                ? "For H2, add classpath:" + script
                        + " to the end of spring.sql.init.data-locations. The guards would refuse seed data that is loaded after it."
                : "Run " + script + " with "
                        + (dialect.equals("postgresql")
                                ? "psql --single-transaction -v ON_ERROR_STOP=1"
                                : "the database's own client")
                        + ", after any seed data. spring.sql.init cannot run it, and must not load data into guarded tables afterwards.";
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

    private static boolean isOutdated(Path file, String script) {
        String text = text(file);
        return text.startsWith(HEADER) && !text.equals(script);
    }

    private static String text(Path file) {
        try {
            return MigrationTarget.withCurrentHeader(Files.readString(file));
        } catch (IOException e) {
            // The file is missing or unreadable. Creating it then succeeds, or reports the reason.
            return "";
        }
    }
}
