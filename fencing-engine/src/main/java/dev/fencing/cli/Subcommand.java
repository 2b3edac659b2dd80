package dev.fencing.cli;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/** A command below {@link Main}, which knows the working directory and the terminal of the run. */
@SuppressWarnings("NullAway.Init") // picocli fills the field before it runs the command.
abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    Main main;

    final Path folder() {
        return main.folder;
    }

    final Terminal terminal() {
        return main.terminal;
    }
}
