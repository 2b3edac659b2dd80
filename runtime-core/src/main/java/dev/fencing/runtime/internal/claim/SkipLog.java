package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.store.LastRun;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;

/** Tells operators why a call did not run. Thread-safe. */
public final class SkipLog {

    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.NamedLeases");

    private final NameClaimer names;
    private final LogLimit limit = new LogLimit();

    public SkipLog(NameClaimer names) {
        this.names = names;
    }

    /** Reads the name's row only if the message is written. */
    public void skipped(String job, JobId name) {
        if (LOGGER.isLoggable(Level.INFO)) {
            limit.admit(job)
                    .ifPresent(others -> LOGGER.log(
                            Level.INFO,
                            "Skipped a call of the job " + name.printable() + ", because " + reason(name) + "."
                                    + others));
        }
    }

    private String reason(JobId name) {
        LastRun run;
        try {
            run = names.lastRun(name);
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "Reading the lease of a job failed.", e);
            return "its name is taken";
        }
        String worker = run.printableWorker();
        return switch (run.state()) {
            case HELD, EXPIRED -> worker + " holds its lease, for a run that began " + readable(run.age()) + " ago";
            case IN_INTERVAL ->
                worker + " has run it, and its minimum interval ends in "
                        + readable(run.sinceDue().negated());
            case POSTPONED ->
                worker + " has postponed it for another "
                        + readable(run.sinceDue().negated());
            case ABSENT, SUCCEEDED, UNFINISHED -> "another run had its name until a moment ago";
        };
    }

    private static String readable(Duration time) {
        return time.toHours() > 0
                ? time.toHours() + " h " + time.toMinutesPart() + " min"
                : Math.max(0, time.toSeconds()) + " s";
    }
}
