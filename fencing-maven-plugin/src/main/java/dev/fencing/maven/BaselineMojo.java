package dev.fencing.maven;

import dev.fencing.driver.BaselineRun;
import dev.fencing.driver.CheckConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Records the current findings in {@code fencing-baseline.json}, so that {@code check} and javac fail only on new ones.
 * The modules of a build share one file, and each replaces its own entries.
 */
@Mojo(name = "baseline", threadSafe = true, requiresProject = false)
final class BaselineMojo extends AbstractFencingMojo {

    /** Whether to only remove the entries of fixed findings, without accepting new findings. */
    @Parameter(property = "fencing.prune", defaultValue = "false")
    private boolean prune;

    @Override
    void run() {
        if (!prune) {
            moduleLog().accept(BaselineRun.write(config(), moduleLog()));
        } else if (isDelegated() && pending().isEmpty()) {
            // This module has its own plugin class loader, so the top module cannot use its configuration.
            getLog().info(BaselineRun.prune(List.of(config()), moduleLog()));
        } else {
            pending().add(config());
        }
    }

    /** Several modules can read one file, so an entry can be removed only when all of them have been checked. */
    @Override
    void afterAllModules() {
        List<CheckConfig> modules = new ArrayList<>();
        if (pending().drainTo(modules) > 0) {
            getLog().info(BaselineRun.prune(modules, getLog()::info));
        }
    }

    private BlockingQueue<CheckConfig> pending() {
        return SessionState.of(session(), BaselineMojo.class, LinkedBlockingQueue::new);
    }
}
