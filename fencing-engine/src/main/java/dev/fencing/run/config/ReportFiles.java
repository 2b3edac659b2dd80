package dev.fencing.run.config;

import dev.fencing.report.BuildReport;
import dev.fencing.report.Coverage;
import dev.fencing.report.HtmlReport;
import dev.fencing.report.JUnitReport;
import dev.fencing.report.Report;
import dev.fencing.report.SarifReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The files that a report is written to.
 *
 * @param junit empty unless it is configured
 */
public record ReportFiles(Path sarif, Path html, Optional<Path> junit, SarifReport.Options sarifOptions) {

    /**
     * Writes a report to each file.
     *
     * @param title the name of what was checked
     * @param version the version of Fencing
     * @throws ConfigurationException if a file cannot be written
     */
    public void write(Report report, String title, String version) {
        write(BuildReport.of(report, title), version);
        if (!report.coverage().inputs().isEmpty()) {
            writeInputs(List.of(report));
        }
    }

    /** Lists what became of each input of some reports, beside the HTML report. */
    public void writeInputs(Collection<Report> reports) {
        write(
                html.resolveSibling("inputs.txt"),
                reports.stream()
                        .flatMap(report -> report.coverage().inputs().stream())
                        .map(Coverage.Input::line)
                        .collect(Collectors.joining("\n", "", "\n")));
    }

    /** Writes the merged report of a build. */
    public void write(BuildReport report, String version) {
        write(sarif, SarifReport.of(report, version, sarifOptions));
        write(html, HtmlReport.of(report));
        junit.ifPresent(file -> write(file, JUnitReport.of(report)));
    }

    /** Replaces a file with a text. If that fails, the old content remains. */
    public static void write(Path file, String text) {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new ConfigurationException(
                    "Cannot write " + file + ": it is a folder or device, so name a file instead.");
        }
        try {
            Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file.toAbsolutePath());
            Files.createDirectories(folder);
            // Files.createTempFile would make the result unreadable to other users, such as a CI uploader.
            Path draft = folder.resolve("fencing-" + ProcessHandle.current().pid() + "-"
                    + Thread.currentThread().threadId() + ".tmp");
            try {
                Files.writeString(draft, text);
                Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
            } finally {
                Files.deleteIfExists(draft);
            }
        } catch (IOException e) {
            throw new ConfigurationException("Cannot write " + file + ": "
                    + e.getClass().getSimpleName() + ", " + e.getMessage() + ". Check the path and its permissions.");
        }
    }
}
