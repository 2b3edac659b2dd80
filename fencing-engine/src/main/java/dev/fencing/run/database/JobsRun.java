package dev.fencing.run.database;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.JobId;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.UnsupportedDatabaseException;
import dev.fencing.runtime.internal.operations.JobOperations;
import dev.fencing.runtime.internal.operations.JobStatus;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Lists, stops or pauses the jobs of a live database, without a running application.
 *
 * @param action "list", "stop", "pause" or "unpause"
 * @param after the name after which a list goes on
 */
public record JobsRun(
        String action,
        Optional<String> job,
        Optional<String> reason,
        Optional<String> until,
        boolean stops,
        Optional<String> after) {

    /** What to print, and whether the action has had its whole effect. */
    public record Result(boolean isDone, List<String> lines) {}

    private static final int PAGE = 100;
    private static final int MAX_COUNT = 10_000;

    /**
     * Carries out the action.
     *
     * @throws ConfigurationException if an option is invalid, or the database refuses a statement
     */
    public Result on(List<ModuleConfig> modules, LiveDatabase database, LeaseSettings settings) {
        if (!action.equals("pause") && (until.isPresent() || (stops && !action.equals("stop")))) {
            throw new ConfigurationException(
                    "The options stop and until belong to the action pause: set the action to pause, or to stop if you only want to stop the current run.");
        }
        try (LeaseKeeper keeper = LeaseKeeper.of(Arbiter.of(
                database, settings.leaseTable(ApplicationTables.of(modules, database), name -> Optional.empty())))) {
            JobOperations jobs = JobOperations.of(keeper);
            if (action.equals("list")) {
                return new Result(true, list(jobs));
            }
            // No declaration vouches for the name, and a misspelt one must not look like a success. Only a plain
            // pause makes sense for a job that has never run.
            if ((stops || action.equals("stop") || action.equals("unpause"))
                    && jobs.status(List.of(name())).get(0).state() == JobStatus.State.NEVER_RUN) {
                return new Result(false, List.of("The lease table has no such name. List the jobs, and check it."));
            }
            JobOperations.Result result = switch (action) {
                case "stop" -> jobs.stop(name());
                case "pause" ->
                    jobs.pause(
                            name(),
                            reason.orElse(""),
                            until.map(time -> OffsetDateTime.parse(time).toInstant()),
                            stops);
                case "unpause" -> jobs.endPause(name());
                default ->
                    throw new ConfigurationException("There is no action '" + action
                            + "': use list, stop, pause or unpause. Only a running application can run a job.");
            };
            return new Result(result.isDone(), List.of(result.message()));
        } catch (DateTimeException invalid) {
            throw new ConfigurationException("The end of the pause is invalid: write it as 2030-01-31T18:00:00Z.");
        } catch (SQLException | IllegalArgumentException | UnsupportedDatabaseException refused) {
            throw database.refusal("Cannot " + action + " the jobs", refused);
        }
    }

    /** The names that need attention come first, since a name for each message can fill many pages. */
    private List<String> list(JobOperations jobs) throws SQLException {
        Set<String> names = new LinkedHashSet<>(job.stream().toList());
        List<String> following = job.isPresent() ? List.of() : jobs.names(after.orElse(""), PAGE + MAX_COUNT);
        if (job.isEmpty() && after.isEmpty()) {
            names.addAll(jobs.openNames(PAGE));
        }
        following.stream().limit(PAGE).forEach(names::add);
        List<String> lines = new ArrayList<>();
        int width = names.stream()
                .mapToInt(name -> JobId.of(name).printable().length())
                .reduce("JOB".length(), Math::max);
        String columns = "%-" + width + "s  %-10s  %s";
        lines.add(columns.formatted("JOB", "STATE", "DESCRIPTION"));
        for (JobStatus status : jobs.status(names)) {
            lines.add(columns.formatted(JobId.of(status.name()).printable(), status.state(), status.description()));
        }
        if (following.size() > PAGE) {
            int rest = following.size() - PAGE;
            lines.add((rest == MAX_COUNT ? "At least " : "") + rest + " more names follow. To see them, set the option"
                    + " after to " + JobId.of(following.get(PAGE - 1)).printable() + ", or name one job.");
        }
        return names.isEmpty() ? List.of("The lease table has no names.") : lines;
    }

    private String name() {
        return job.orElseThrow(() -> new ConfigurationException("No job was named: say which one to " + action + "."));
    }
}
