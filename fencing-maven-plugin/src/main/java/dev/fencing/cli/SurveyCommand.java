package dev.fencing.cli;

import dev.fencing.driver.Locations;
import dev.fencing.driver.ModuleConfig;
import dev.fencing.driver.SurveyRun;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows which jobs write which tables. No finding makes it fail. */
@Command(name = "survey", description = "Shows the jobs, the tables that they write, and which need a fence.")
final class SurveyCommand implements Callable<Integer> {
    @Mixin
    InputOptions input = new InputOptions();

    @Option(names = "--html", paramLabel = "FILE", description = "The report (default: fencing-survey.html).")
    String html = "fencing-survey.html";

    private final Path folder;
    private final Terminal terminal;

    SurveyCommand(Path folder, Terminal terminal) {
        this.folder = folder;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        if (input.paths.isEmpty()) {
            input.paths = mainFolders();
        }
        SurveyRun.publish(
                List.of(ModuleConfig.alone(input.config(folder))),
                String.valueOf(folder.getFileName()),
                Locations.resolved("--html file", html, folder),
                terminal.out()::println);
        return Main.CLEAN;
    }

    private List<String> mainFolders() throws IOException {
        List<String> found = new ArrayList<>();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                if (Files.isDirectory(directory.resolve("src/main"))) {
                    found.add(directory.resolve("src/main").toString());
                }
                boolean hasNoModule =
                        String.valueOf(directory.getFileName()).matches("src|target|build|node_modules|\\..*");
                return hasNoModule && !directory.equals(folder)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }
        });
        return found.stream().sorted().toList();
    }
}
