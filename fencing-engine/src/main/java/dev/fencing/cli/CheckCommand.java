package dev.fencing.cli;

import dev.fencing.report.Report;
import dev.fencing.run.check.CheckRun;
import dev.fencing.run.config.FailOn;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the findings, writes the requested reports, and fails at the threshold. */
@Command(name = "check", description = "Checks files and folders for unfenced writes.")
final class CheckCommand extends Subcommand {

    @Mixin
    InputOptions input = new InputOptions();

    @Mixin
    ReportOptions reports = new ReportOptions();

    @Override
    public Integer call() {
        Terminal terminal = terminal();
        FailOn threshold = reports.validate(folder());
        Report report = CheckRun.of(input.config(folder()), terminal.err()::println);
        reports.publish(report, folder(), terminal);
        if (report.findings().stream()
                .anyMatch(each -> each.place().path().matches("(.*/)?src/test/(java|kotlin)/.*"))) {
            terminal.err()
                    .println(
                            "Some findings are in tests. To leave those out, name only the other folders, such as src/main."
                                    + " With '--exclude=**/src/test/**', tests still count as callers.");
        }
        if (threshold.fails(report)) {
            return Main.FINDINGS;
        }
        return report.coverage().analysedAny()
                ? Main.CLEAN
                : terminal.fail(
                        "Nothing was checked, because every file is excluded or unreadable: correct the paths or --exclude.");
    }
}
