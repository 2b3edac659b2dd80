package dev.fencing.maven;

import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.database.JobsRun;
import dev.fencing.run.database.LeaseSettings;
import dev.fencing.run.database.LiveDatabase;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Lists, stops or pauses the jobs of a live database. */
@Mojo(name = "jobs", threadSafe = true, requiresProject = false)
@SuppressWarnings("NullAway.Init") // Maven fills the fields before it runs the goal.
final class JobsMojo extends AbstractOperatorMojo {

    /** What to do: {@code list}, {@code stop}, {@code pause} or {@code unpause}. */
    @Parameter(property = "fencing.action", defaultValue = "list")
    private String action;

    /** The name of the job's lease. */
    @Parameter(property = "fencing.job")
    private @Nullable String job;

    /** Why the job is paused. */
    @Parameter(property = "fencing.reason")
    private @Nullable String reason;

    /** The end of the pause, such as {@code 2030-01-31T18:00:00Z}. By default, it lasts until further notice. */
    @Parameter(property = "fencing.until")
    private @Nullable String until;

    /** Whether a pause stops the run that is going on. */
    @Parameter(property = "fencing.stop", defaultValue = "false")
    private boolean stop;

    /** The name after which the list goes on. */
    @Parameter(property = "fencing.after")
    private @Nullable String after;

    @Override
    JobsRun.Result run(List<ModuleConfig> modules, LiveDatabase database, LeaseSettings settings) {
        return new JobsRun(
                        action,
                        Optional.ofNullable(job),
                        Optional.ofNullable(reason),
                        Optional.ofNullable(until),
                        stop,
                        Optional.ofNullable(after))
                .on(modules, database, settings);
    }
}
