package dev.fencing.maven;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.database.JobsRun;
import dev.fencing.run.database.LeaseSettings;
import dev.fencing.run.database.LiveDatabase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** A goal that acts on the jobs of one live database. */
abstract class AbstractOperatorMojo extends AbstractDatabaseMojo {

    /** The lease table. The default is the application's setting, and otherwise {@code fencing_lease}. */
    @Parameter(property = "fencing.leaseTable")
    private @Nullable String leaseTable;

    /** The shared counter of the lease table, or a list with entries such as {@code jobs:job_epoch}. */
    @Parameter(property = "fencing.sharedCounter")
    private @Nullable String sharedCounter;

    abstract JobsRun.Result run(List<ModuleConfig> modules, LiveDatabase database, LeaseSettings settings);

    @Override
    final void run(List<AbstractFencingMojo> goals) throws MojoFailureException {
        Map<List<String>, List<AbstractFencingMojo>> databases = byDatabase(goals);
        if (databases.size() > 1) {
            throw new ConfigurationException("The modules use several databases: choose those of one with -pl.");
        }
        List<AbstractFencingMojo> modules = databases.values().iterator().next();
        AbstractOperatorMojo first = (AbstractOperatorMojo) modules.get(0);
        JobsRun.Result result = first.run(
                build(modules),
                new LiveDatabase(first.drivers(modules), first.url(), first.login(), first.secret()),
                new LeaseSettings(Optional.ofNullable(first.leaseTable), Optional.ofNullable(first.sharedCounter)));
        if (!result.isDone()) {
            throw new MojoFailureException(String.join("\n", result.lines()));
        }
        result.lines().forEach(getLog()::info);
    }
}
