package dev.fencing.maven;

import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.database.EpochResetRun;
import dev.fencing.run.database.JobsRun;
import dev.fencing.run.database.LeaseSettings;
import dev.fencing.run.database.LiveDatabase;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** Moves all epochs forward after a restore, or a failover that has lost commits. By default, it only prints them. */
@Mojo(name = "reset-epochs", threadSafe = true, requiresProject = false)
final class ResetEpochsMojo extends AbstractOperatorMojo {

    /** Whether to change the database. */
    @Parameter(property = "fencing.apply", defaultValue = "false")
    private boolean apply;

    /** How far to move the epochs. The default is a billion. */
    @Parameter(property = "fencing.gap")
    private @Nullable String gap;

    @Override
    JobsRun.Result run(List<ModuleConfig> modules, LiveDatabase database, LeaseSettings settings) {
        return EpochResetRun.of(modules, database, settings, Optional.ofNullable(gap), apply);
    }
}
