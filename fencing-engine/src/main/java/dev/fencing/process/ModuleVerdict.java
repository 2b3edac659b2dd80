package dev.fencing.process;

import dev.fencing.report.ConsoleReport;
import dev.fencing.report.Report;
import dev.fencing.run.config.FailOn;
import java.util.List;
import java.util.Optional;

/**
 * What a goal needs to know of a report.
 *
 * @param failure the findings that fail the module, in words
 * @param lacksTables whether the module has inputs, but no table is declared
 */
public record ModuleVerdict(
        List<ConsoleReport.Message> messages, Optional<String> failure, boolean isEmpty, boolean lacksTables) {

    public static ModuleVerdict of(Report report, FailOn threshold) {
        return new ModuleVerdict(
                ConsoleReport.of(report),
                threshold.fails(report) ? Optional.of(threshold.verdict(report)) : Optional.empty(),
                report.isEmpty(),
                report.coverage().tables().isEmpty() && report.coverage().analysedAny());
    }
}
