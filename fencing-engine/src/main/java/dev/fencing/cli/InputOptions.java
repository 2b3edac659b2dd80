package dev.fencing.cli;

import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.FindingOptions;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.InputPaths;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that the commands share: what to read, and how. */
final class InputOptions {

    private static final String USUAL_RESOURCES = "src/main/resources";

    @Parameters(paramLabel = "PATH", description = "Files and folders with SQL, changelogs, mappers or Java sources.")
    List<String> paths = new ArrayList<>();

    @Option(
            names = "--tables",
            paramLabel = "LIST",
            description = "Fenced tables, such as inventory,app.line:epoch:REENTRANT.")
    List<String> tables = new ArrayList<>();

    @Option(
            names = "--claim-tables",
            paramLabel = "LIST",
            description = "Claim tables, such as jobs:lease_epoch:status.")
    List<String> claimTables = new ArrayList<>();

    @Option(
            names = "--dialect",
            paramLabel = "NAME",
            description = "auto (default), postgresql, mysql, mariadb, oracle, sqlserver, h2 or sqlite.")
    String dialect = "auto";

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "Encoding of files without a byte order mark (default: UTF-8).")
    String encoding = "UTF-8";

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "Accepted findings (default: fencing-baseline.json).")
    Optional<String> baseline = Optional.empty();

    @Option(
            names = "--severity",
            paramLabel = "RULE:LEVEL",
            split = ",",
            hideParamSyntax = true,
            description = "Sets a rule to error, warning or off.")
    List<String> severities = new ArrayList<>();

    @Option(
            names = "--exclude",
            paramLabel = "PATTERN",
            split = ",",
            hideParamSyntax = true,
            description = "Reports nothing in matching files, such as '**/data.sql'.")
    List<String> excludes = new ArrayList<>();

    @Option(
            names = "--resources",
            paramLabel = "FOLDER",
            description = "A resource root to check, following Flyway, Liquibase and Spring Boot configuration.")
    List<String> resources = new ArrayList<>();

    @Option(
            names = "--class-path",
            paramLabel = "PATHS",
            description = "Jars and class folders that provide Java types and table declarations.")
    String classPath = "";

    @Option(
            names = "--release",
            paramLabel = "VERSION",
            description = "Java version of the sources (default: any that parses).")
    Optional<Integer> release = Optional.empty();

    /** Files that a command has found. Unlike a named file, one of an unknown kind is not taken for SQL. */
    final List<Path> discovered = new ArrayList<>();

    /** Returns the configuration for a run in a working directory. */
    CheckConfig config(Path folder) {
        if (paths.isEmpty() && resources.isEmpty()) {
            throw new ConfigurationException("No path was given: name the files or folders to check, such as db/.");
        }
        return configOfAnyPaths(folder);
    }

    /**
     * Takes the resource roots from the paths, unless {@code --resources} names them. A migration that ignored the
     * application's configuration would be written to the wrong place.
     */
    InputOptions withUsualResources(Path folder) {
        if (resources.isEmpty()) {
            resources = paths.stream()
                    .map(name -> InputPaths.resolved("path", name, folder))
                    .flatMap(path -> Stream.iterate(path, Objects::nonNull, Path::getParent)
                            .map(each -> each.resolve(USUAL_RESOURCES))
                            .filter(root -> root.startsWith(path) || path.startsWith(root)))
                    .filter(Files::isDirectory)
                    .map(Path::toString)
                    .distinct()
                    .toList();
        }
        return this;
    }

    List<Path> libraries(Path folder) {
        return entries(folder, "--class-path", classPath);
    }

    static List<Path> entries(Path folder, String option, String classPath) {
        return Stream.of(classPath.split(File.pathSeparator))
                .filter(name -> !name.isEmpty())
                .map(name -> existing(folder, option + " entry", name))
                .toList();
    }

    /** Returns the configuration, even if no path is given. */
    CheckConfig configOfAnyPaths(Path folder) {
        List<Path> folders = paths.stream()
                .map(name -> existing(folder, name.startsWith("@") ? "argument file" : "path", name))
                .filter(Files::isDirectory)
                .toList();
        Project project = new Project(
                folder,
                resources.stream().map(name -> resourceRoot(folder, name)).toList(),
                folders,
                List.of(),
                Map.of(),
                List.of(),
                libraries(folder),
                false);
        // Single files are only part of a project, so a declared table that they do not mention is not suspicious.
        boolean complete = !folders.isEmpty() || project.exists();
        return new CheckConfig(
                folder,
                folder,
                String.join(",", tables),
                String.join(",", claimTables),
                paths,
                List.of(),
                List.of(),
                discovered,
                project,
                new ExternalDeclarations(List.of(), libraries(folder)),
                dialect,
                release.map(OptionalInt::of).orElse(OptionalInt.empty()),
                encoding,
                baseline,
                complete,
                false,
                FindingOptions.parse(severities, excludes),
                FrontEnd.COMMAND_LINE);
    }

    private static ResourceDirectory resourceRoot(Path folder, String name) {
        Path root = existing(folder, "--resources folder", name);
        if (!Files.isDirectory(root)) {
            throw new ConfigurationException("The option --resources names the file '" + name + "': name a folder.");
        }
        return new ResourceDirectory(root, "", List.of(), List.of(), Optional.empty());
    }

    private static Path existing(Path folder, String what, String name) {
        Path path = InputPaths.resolved(what, name, folder);
        if (name.isBlank() || !Files.exists(path)) {
            throw new ConfigurationException("The " + what + " '" + name + "' does not exist: correct or remove it.");
        }
        return path;
    }
}
