package dev.fencing.run.check;

import dev.fencing.input.PackedFiles;
import dev.fencing.report.CountPhrases;
import dev.fencing.report.Coverage;
import dev.fencing.report.Printable;
import dev.fencing.report.Report;
import dev.fencing.run.config.CheckConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns of {@linkplain PackedFiles packed files without a source}. Like generated sources, they get no finding, so that
 * a verdict does not depend on what has been built.
 */
public final class UncheckedOutput {

    private static final int MAX_SHOWN = 10;

    private UncheckedOutput() {}

    /** Ask in the module's own turn, when {@code clean} has run in it. */
    public static Optional<String> warning(CheckConfig config, Report checked) {
        List<String> files = new ArrayList<>(PackedFiles.withoutSource(
                config.newLedger(),
                checked.coverage().inputs().stream()
                        .filter(each -> each.status() == Coverage.Status.ANALYSED)
                        .map(Coverage.Input::path)
                        .toList()));
        files.removeIf(config.exclusion());
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of("These files are not checked, because they have no source, but Maven packs them: "
                        + Printable.clean(CountPhrases.list(files, MAX_SHOWN))
                        + ". If you have deleted or renamed their sources, run mvn clean."
                        + " If the build generates them, name them in fencing.migrations or fencing.mappers.");
    }
}
