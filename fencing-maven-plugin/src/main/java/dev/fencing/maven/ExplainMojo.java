package dev.fencing.maven;

import dev.fencing.report.HelpPage;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Prints the documentation of a rule, or a guide. Without a page name, lists all rules and guides. */
@Mojo(name = "explain", threadSafe = true, requiresProject = false, aggregator = true)
final class ExplainMojo extends AbstractMojo {

    /** The page: a rule id such as {@code UnfencedWrite}, or a guide such as {@code claim-tables}. */
    @Parameter(property = "page")
    private @Nullable String page;

    @Override
    public void execute() throws MojoExecutionException {
        if (page == null) {
            getLog().info("\n\n" + HelpPage.ofRules() + "\n\n" + others() + "\n");
            return;
        }
        String named = page;
        String text = HelpPage.named(named)
                .orElseThrow(() -> new MojoExecutionException(
                        "There is no page '" + named + "': use a rule id, such as UnfencedWrite. " + others()));
        getLog().info("\n\n" + text + "\n");
    }

    private static String others() {
        return "Guides (use -Dpage=<name>): " + String.join(", ", HelpPage.GUIDES) + ".";
    }
}
