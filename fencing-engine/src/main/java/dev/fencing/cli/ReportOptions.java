package dev.fencing.cli;

import dev.fencing.report.ConsoleReport;
import dev.fencing.report.HtmlReport;
import dev.fencing.report.JUnitReport;
import dev.fencing.report.Report;
import dev.fencing.report.SarifReport;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.ReportFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that {@code check} and {@code verify-database} share: which reports to write, and when to fail. */
final class ReportOptions {

    private static final int HEAD_BYTES = 1_024;

    @Option(
            names = "--fail-on",
            paramLabel = "LEVEL",
            description = "Lowest severity that exits with 1: error (default), warning or never.")
    String failOn = "error";

    @Option(names = "--sarif", paramLabel = "FILE", description = "Writes a SARIF 2.1.0 report.")
    Optional<Path> sarif = Optional.empty();

    @Option(names = "--html", paramLabel = "FILE", description = "Writes an HTML report.")
    Optional<Path> html = Optional.empty();

    @Option(names = "--junit", paramLabel = "FILE", description = "Writes a JUnit XML report.")
    Optional<Path> junit = Optional.empty();

    /** Checks the options before the run, and returns the threshold. */
    FailOn validate(Path folder) {
        FailOn threshold = FailOn.named(failOn);
        sarif.ifPresent(file -> requireReplaceable(folder, "--sarif", file, "sarif-schema"));
        html.ifPresent(file -> requireReplaceable(folder, "--html", file, "<title>Fencing"));
        junit.ifPresent(file -> requireReplaceable(folder, "--junit", file, "<testsuite"));
        return threshold;
    }

    /** Prints the report and writes its files. */
    void publish(Report report, Path folder, Terminal terminal) {
        for (ConsoleReport.Message message : FrontEnd.COMMAND_LINE.messages(report)) {
            terminal.out().println(withLevel(message));
        }
        sarif.ifPresent(file -> write(folder, terminal, file, SarifReport.of(report, Main.version())));
        html.ifPresent(file ->
                write(folder, terminal, file, HtmlReport.of(report, Objects.toString(folder.getFileName(), "/"))));
        junit.ifPresent(file -> write(folder, terminal, file, JUnitReport.of(report)));
    }

    static String withLevel(ConsoleReport.Message message) {
        boolean needsLevel = message.level() == ConsoleReport.Level.WARNING && !message.isFinding();
        return (needsLevel ? "warning: " : "") + message.text();
    }

    /**
     * A report option that is mistaken for a switch takes the next input file as its value, and must not destroy it.
     */
    private static void requireReplaceable(Path folder, String option, Path name, String marker) {
        Path file = folder.resolve(name);
        if (!Files.isRegularFile(file)) {
            return;
        }
        try (InputStream content = Files.newInputStream(file)) {
            String head = new String(content.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
            if (!head.isEmpty() && !head.contains(marker)) {
                throw new ConfigurationException("The option " + option + " would overwrite '" + name
                        + "', which is not such a report: name another output file.");
            }
        } catch (IOException unreadable) {
            throw new ConfigurationException(
                    "The option " + option + " names '" + name + "', which cannot be read: name another output file.");
        }
    }

    private static void write(Path folder, Terminal terminal, Path file, String text) {
        ReportFiles.write(folder.resolve(file), text);
        terminal.out().println("Wrote " + file);
    }
}
