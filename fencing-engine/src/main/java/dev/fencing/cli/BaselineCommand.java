package dev.fencing.cli;

import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.config.ModuleConfig;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes or prunes the baseline. */
@Command(name = "baseline", description = "Accepts the current findings, so that check fails only on new ones.")
final class BaselineCommand extends Subcommand {

    @Mixin
    InputOptions input = new InputOptions();

    @Option(names = "--prune", description = "Removes fixed findings from the baseline without accepting new ones.")
    boolean prune;

    @Override
    public Integer call() {
        List<ModuleConfig> modules = List.of(ModuleConfig.alone(input.config(folder())));
        Consumer<String> progress = terminal().err()::println;
        terminal().out().println(prune ? BaselineRun.prune(modules, progress) : BaselineRun.write(modules, progress));
        return Main.CLEAN;
    }
}
