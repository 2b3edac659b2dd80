package dev.fencing.maven;

import dev.fencing.process.ModuleVerdict;
import dev.fencing.report.Report;
import dev.fencing.run.config.FailOn;
import dev.fencing.run.config.ReportFiles;
import dev.fencing.run.database.DatabaseRun;
import dev.fencing.run.database.LiveDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;

/**
 * Checks a live database without writing to it: epoch columns, guards, and the foreign keys, triggers, rules and
 * routines that write fenced tables. It shows the mode of each table's guards, and what observing guards have recorded.
 */
@Mojo(name = "verify-database", threadSafe = true, requiresProject = false)
@SuppressWarnings("NullAway.Init") // Maven fills the fields before it runs the goal.
final class VerifyDatabaseMojo extends AbstractDatabaseMojo {

    /** The least severe finding that fails the build: {@code error}, {@code warning}, or {@code never} for none. */
    @Parameter(property = "fencing.failOn", defaultValue = "error")
    private String failOn;

    @Override
    void run(List<AbstractFencingMojo> goals) throws MojoFailureException {
        List<String> failures = new ArrayList<>();
        for (List<AbstractFencingMojo> modules : byDatabase(goals).values()) {
            try {
                ((VerifyDatabaseMojo) modules.get(0)).verify(modules);
            } catch (MojoFailureException failed) {
                failures.add(String.valueOf(failed.getMessage()));
            }
        }
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("; ", failures));
        }
    }

    /** Asks one database about the tables of all modules that use it. */
    private void verify(List<AbstractFencingMojo> modules) throws MojoFailureException {
        FailOn threshold = FailOn.named(failOn);
        Optional<String> login = login();
        Optional<String> secret = secret();
        Report report = DatabaseRun.of(build(modules), new LiveDatabase(drivers(modules), url(), login, secret));
        ReportFiles outputs = outputs("database.sarif", "database.html");
        outputs.write(report, ProjectLayout.title(project()), version());
        publish(ModuleVerdict.of(report, threshold), outputs);
    }
}
