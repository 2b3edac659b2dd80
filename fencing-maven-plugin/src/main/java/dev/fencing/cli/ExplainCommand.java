package dev.fencing.cli;

import dev.fencing.driver.ConfigurationException;
import dev.fencing.report.HelpPage;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a page of the bundled documentation. */
@Command(name = "explain", description = "Prints the documentation of a rule or topic, or lists them all.")
final class ExplainCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "PAGE",
            arity = "0..1",
            description = "A rule such as UnfencedWrite, or a topic such as cli.")
    Optional<String> page = Optional.empty();

    private final Terminal terminal;

    ExplainCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        terminal.out()
                .println(page.map(ExplainCommand::text)
                        .orElseGet(
                                () -> HelpPage.ofRules() + "\n\nTopics: " + String.join(", ", HelpPage.GUIDES) + "."));
        return Main.CLEAN;
    }

    private static String text(String name) {
        return HelpPage.named(name)
                .orElseThrow(() -> new ConfigurationException(
                        "There is no rule or topic '" + name + "': run explain without an argument to list them."));
    }
}
