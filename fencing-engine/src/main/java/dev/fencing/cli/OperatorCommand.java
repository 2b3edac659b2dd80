package dev.fencing.cli;

import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.database.EpochResetRun;
import dev.fencing.run.database.JobsRun;
import dev.fencing.run.database.LeaseSettings;
import dev.fencing.run.database.LiveDatabase;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that acts on the jobs of a live database, with a JDBC driver from {@code --class-path}. */
abstract class OperatorCommand extends Subcommand {

    @Mixin
    DatabaseOptions database = new DatabaseOptions();

    @Option(
            names = "--lease-table",
            paramLabel = "NAME",
            description = "The lease table (default: the application's setting, else fencing_lease).")
    Optional<String> leaseTable = Optional.empty();

    @Option(
            names = "--shared-counter",
            paramLabel = "LIST",
            description = "The shared counter of the lease table, or TABLE:COUNTER for a job table.")
    Optional<String> sharedCounter = Optional.empty();

    @Mixin
    InputOptions input = new InputOptions();

    abstract JobsRun.Result run(List<ModuleConfig> modules, LiveDatabase live, LeaseSettings settings);

    @Override
    public Integer call() throws IOException {
        ModuleConfig module =
                ModuleConfig.alone(input.withUsualResources(folder()).configOfAnyPaths(folder()));
        try (URLClassLoader drivers = DatabaseOptions.drivers(input.libraries(folder()))) {
            JobsRun.Result result =
                    run(List.of(module), database.using(drivers), new LeaseSettings(leaseTable, sharedCounter));
            result.lines().forEach(terminal().out()::println);
            return result.isDone() ? Main.CLEAN : Main.FINDINGS;
        }
    }

    @Command(name = "jobs", description = "Lists, stops or pauses the jobs of a live database.")
    static final class Jobs extends OperatorCommand {

        @Option(names = "--action", paramLabel = "ACTION", description = "list (default), stop, pause or unpause.")
        String action = "list";

        @Option(names = "--job", paramLabel = "NAME", description = "The name of the job's lease.")
        Optional<String> job = Optional.empty();

        @Option(names = "--reason", paramLabel = "TEXT", description = "Why the job is paused.")
        Optional<String> reason = Optional.empty();

        @Option(names = "--until", paramLabel = "TIME", description = "The end of the pause, as 2030-01-31T18:00:00Z.")
        Optional<String> until = Optional.empty();

        @Option(names = "--stop", description = "Lets a pause stop the run that is going on.")
        boolean stop;

        @Option(names = "--after", paramLabel = "NAME", description = "The name after which the list goes on.")
        Optional<String> after = Optional.empty();

        @Override
        JobsRun.Result run(List<ModuleConfig> modules, LiveDatabase live, LeaseSettings settings) {
            return new JobsRun(action, job, reason, until, stop, after).on(modules, live, settings);
        }
    }

    @Command(name = "reset-epochs", description = "Moves all epochs forward after a restore or a lossy failover.")
    static final class ResetEpochs extends OperatorCommand {

        @Option(names = "--apply", description = "Changes the database. Otherwise the changes are only printed.")
        boolean apply;

        @Option(names = "--gap", paramLabel = "NUMBER", description = "How far to move them (default: a billion).")
        Optional<String> gap = Optional.empty();

        @Override
        JobsRun.Result run(List<ModuleConfig> modules, LiveDatabase live, LeaseSettings settings) {
            return EpochResetRun.of(modules, live, settings, gap, apply);
        }
    }
}
