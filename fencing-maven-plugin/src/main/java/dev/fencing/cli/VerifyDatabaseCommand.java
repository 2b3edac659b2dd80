package dev.fencing.cli;

import dev.fencing.driver.CheckConfig;
import dev.fencing.driver.DatabaseRun;
import dev.fencing.driver.FailOn;
import dev.fencing.report.Report;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks a live database with a JDBC driver from {@code --class-path}. */
@Command(
        name = "verify-database",
        description = "Checks a live database, and shows the mode and the records of its guards.")
final class VerifyDatabaseCommand implements Callable<Integer> {

    @Option(names = "--url", paramLabel = "URL", required = true, description = "The JDBC URL of the database.")
    String url = "";

    @Option(names = "--user", paramLabel = "NAME", description = "The database user.")
    Optional<String> user = Optional.empty();

    @Option(
            names = "--password",
            paramLabel = "TEXT",
            description = "The password (default: the environment variable FENCING_PASSWORD, which is safer).")
    Optional<String> password = Optional.empty();

    @Mixin
    InputOptions input = new InputOptions();

    @Mixin
    ReportOptions reports = new ReportOptions();

    private final Path folder;
    private final Terminal terminal;

    VerifyDatabaseCommand(Path folder, Terminal terminal) {
        this.folder = folder;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        FailOn threshold = reports.validate(folder);
        // The tables may all come from --tables or --class-path, so no path is needed.
        CheckConfig config = input.withUsualResources(folder).configOfAnyPaths(folder);
        List<URL> jars = new ArrayList<>();
        for (Path library : input.libraries(folder)) {
            jars.add(library.toUri().toURL());
        }
        Report report;
        try (URLClassLoader drivers = new URLClassLoader(jars.toArray(URL[]::new), Main.class.getClassLoader())) {
            report = DatabaseRun.of(
                    config,
                    drivers,
                    url,
                    user,
                    password.or(() -> Optional.ofNullable(System.getenv("FENCING_PASSWORD"))));
        }
        reports.publish(report, folder, terminal);
        return threshold.fails(report) ? Main.FINDINGS : Main.CLEAN;
    }
}
