package dev.fencing.cli;

import dev.fencing.report.Report;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.database.DatabaseRun;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Checks a live database with a JDBC driver from {@code --class-path}. */
@Command(
        name = "verify-database",
        description = "Checks a live database, and shows the mode and the records of its guards.")
final class VerifyDatabaseCommand extends Subcommand {

    @Mixin
    DatabaseOptions database = new DatabaseOptions();

    @Mixin
    InputOptions input = new InputOptions();

    @Mixin
    ReportOptions reports = new ReportOptions();

    @Override
    public Integer call() throws IOException {
        FailOn threshold = reports.validate(folder());
        // The tables may all come from --tables or --class-path, so no path is needed.
        CheckConfig config = input.withUsualResources(folder()).configOfAnyPaths(folder());
        Report report;
        try (URLClassLoader drivers = DatabaseOptions.drivers(input.libraries(folder()))) {
            report = DatabaseRun.of(List.of(ModuleConfig.alone(config)), database.using(drivers));
        }
        reports.publish(report, folder(), terminal());
        return threshold.fails(report) ? Main.FINDINGS : Main.CLEAN;
    }
}
