package dev.fencing.maven;

import dev.fencing.process.Request;
import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Records the current findings in {@code fencing-baseline.json}, so that {@code check} and javac fail only on new ones.
 * The modules of a build share one file, and each replaces its own entries.
 */
@Mojo(name = "baseline", threadSafe = true, requiresProject = false)
final class BaselineMojo extends AbstractAnalysisMojo {

    /** Whether to only remove the entries of fixed findings, without accepting new findings. */
    @Parameter(property = "fencing.prune", defaultValue = "false")
    private boolean prune;

    @Override
    void run(List<AbstractFencingMojo> goals) {
        String outcome = analysis().run(new Request.WriteBaseline(build(goals), prune), getLog()::info);
        outcome.lines().forEach(getLog()::info);
    }
}
