package dev.fencing.cli;

import dev.fencing.run.config.InputPaths;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.survey.SurveyRun;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows which jobs write which tables. No finding makes it fail. */
@Command(name = "survey", description = "Shows the jobs, the tables that they write, and which need a fence.")
final class SurveyCommand extends Subcommand {
    @Mixin
    InputOptions input = new InputOptions();

    @Option(names = "--html", paramLabel = "FILE", description = "The report (default: fencing-survey.html).")
    String html = "fencing-survey.html";

    @Override
    public Integer call() throws IOException {
        if (input.paths.isEmpty()) {
            input.paths = mainFolders(folder());
        } else {
            List<String> read = new ArrayList<>();
            for (String name : input.paths) {
                read.addAll(withoutTests(name));
            }
            input.paths = read;
        }
        SurveyRun.publish(
                List.of(ModuleConfig.alone(input.config(folder()))),
                String.valueOf(folder().getFileName()),
                InputPaths.resolved("--html file", html, folder()),
                terminal().out()::println);
        return Main.CLEAN;
    }

    /** Replaces a project's folder with its parts, because a test's helper would be taken for a claim or a writer. */
    private List<String> withoutTests(String name) throws IOException {
        Path path = InputPaths.resolved("path", name, folder());
        if (name.isBlank() || !Files.isDirectory(path) || !hasTests(path)) {
            return List.of(name);
        }
        List<String> parts = new ArrayList<>();
        try (Stream<Path> children = Files.list(path)) {
            for (Path child : children.sorted().toList()) {
                if (!Files.isDirectory(child)) {
                    input.discovered.add(child);
                } else if (!isOfTests(child) && !isOfTool(child)) {
                    parts.addAll(
                            Files.isSymbolicLink(child) ? List.of(child.toString()) : withoutTests(child.toString()));
                }
            }
        }
        return parts;
    }

    private static boolean hasTests(Path directory) throws IOException {
        return isOfTests(directory.resolve("test"))
                || mainFolders(directory).stream()
                        .anyMatch(main -> isOfTests(Path.of(main).resolveSibling("test")));
    }

    private static boolean isOfTests(Path directory) {
        return directory.endsWith("src/test")
                && Files.isDirectory(directory)
                && Files.isDirectory(directory.resolveSibling("main"));
    }

    private static boolean isOfTool(Path directory) {
        return String.valueOf(directory.getFileName()).matches("target|build|node_modules|\\..*");
    }

    private static List<String> mainFolders(Path folder) throws IOException {
        List<String> found = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                // What cannot be read is reported when the inputs are loaded.
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                if (Files.isDirectory(directory.resolve("src/main"))) {
                    found.add(directory.resolve("src/main").toString());
                }
                boolean hasNoModule = directory.endsWith("src") || isOfTool(directory);
                return hasNoModule && !directory.equals(folder)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }
        });
        return found.stream().sorted().toList();
    }
}
