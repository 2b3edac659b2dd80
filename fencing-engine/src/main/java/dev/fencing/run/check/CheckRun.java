package dev.fencing.run.check;

import dev.fencing.report.Report;
import dev.fencing.run.config.CheckConfig;
import dev.fencing.run.config.ModuleConfig;
import java.util.List;
import java.util.function.Consumer;

/** Runs the check on a build of one module, and returns its report. {@link BuildRun} checks several. */
public final class CheckRun {

    private CheckRun() {}

    /**
     * Reads and checks the configured inputs.
     *
     * @param progress gets a line every ten seconds, from another thread
     * @throws ConfigurationException if an option is invalid, no table is declared, or no input is found
     */
    public static Report of(CheckConfig config, Consumer<String> progress) {
        ModuleConfig module = ModuleConfig.alone(config);
        return BuildRun.of(List.of(module), progress).report(module.name());
    }
}
