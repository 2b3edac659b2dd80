package dev.fencing.run.check.complete;

import dev.fencing.input.InputReader;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.DialectOption;
import dev.fencing.run.config.Encoding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The migrations and seed data that tests add to those of the application. The checks do not read them otherwise. */
record TestResources(CheckConfig config) {

    private static final Pattern SWITCH =
            Pattern.compile("(?im)^[^#!\\n]{0,80}allow-?fixtures\\s*+[:=][\\s\"']*+(?:true|on|yes|1)\\b");

    /** With these settings a migration tool opens its own connections, which the test switch does not reach. */
    private static final Pattern OWN_CONNECTIONS =
            Pattern.compile("(?m)^spring\\.(?:flyway|liquibase)\\.(?:url|user)\\b");

    /** Reads the resources as tests see them. Returns empty if there are none, or if tests may write fixtures. */
    Optional<Inputs> read() {
        Project main = config.project();
        if (!main.exists() || !Files.isDirectory(folder())) {
            return Optional.empty();
        }
        ResourceDirectory tests = new ResourceDirectory(folder(), "", List.of(), List.of(), Optional.empty());
        Project both = new Project(
                main.folder(),
                Stream.concat(Stream.of(tests), main.resources().stream()).toList(),
                main.sourceRoots(),
                main.otherResources(),
                main.properties(),
                main.plugins());
        Inputs inputs = InputReader.read(
                List.of(),
                both,
                config.root(),
                Encoding.named(config.encoding()),
                DialectOption.of(config.dialect(), List.of()));
        return !sets(inputs, SWITCH) || sets(inputs, OWN_CONNECTIONS) ? Optional.of(inputs) : Optional.empty();
    }

    /** Whether a path, as reports show it, is that of a test resource. */
    boolean contains(String path) {
        return ReportPath.resolve(config.root(), path).normalize().startsWith(folder());
    }

    private Path folder() {
        return config.project().folder().resolve("src/test/resources");
    }

    private static boolean sets(Inputs inputs, Pattern setting) {
        return inputs.texts().entrySet().stream()
                .filter(file -> file.getKey().matches(".*\\bapplication[^/]*\\.(?:properties|ya?ml)"))
                .anyMatch(file -> setting.matcher(file.getValue()).find());
    }
}
