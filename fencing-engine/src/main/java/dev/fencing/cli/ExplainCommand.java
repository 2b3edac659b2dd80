package dev.fencing.cli;

import dev.fencing.finding.Rule;
import dev.fencing.report.HelpPage;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.Misspellings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints a page of the bundled documentation. */
@Command(name = "explain", description = "Prints the documentation of a rule or topic, or lists them all.")
final class ExplainCommand extends Subcommand {

    @Parameters(
            paramLabel = "PAGE",
            arity = "0..1",
            description = "A rule such as UnfencedWrite, or a topic such as command-line.")
    Optional<String> page = Optional.empty();

    @Override
    public Integer call() {
        terminal().out().println(text(page));
        return Main.CLEAN;
    }

    /** Returns a page, or the list of all pages. */
    static String text(Optional<String> page) {
        return page.map(ExplainCommand::named)
                .orElseGet(() -> HelpPage.ofRules() + "\n\nTopics: " + String.join(", ", HelpPage.GUIDES) + ".");
    }

    private static String named(String name) {
        List<String> pages = Stream.concat(Stream.of(Rule.values()).map(Rule::id), HelpPage.GUIDES.stream())
                .toList();
        return HelpPage.named(name)
                .orElseThrow(() -> new ConfigurationException("There is no rule or topic '" + name + "': "
                        + Misspellings.nearest(name, pages)
                                .map(near -> "did you mean " + near + "?")
                                .orElse("run explain without an argument to list them.")));
    }
}
