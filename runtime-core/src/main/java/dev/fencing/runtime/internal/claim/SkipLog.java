package dev.fencing.runtime.internal.claim;

import dev.fencing.runtime.JobId;
import dev.fencing.runtime.internal.events.LogLimit;
import dev.fencing.runtime.internal.events.ManualLinks;
import dev.fencing.runtime.internal.store.LeaseRow;
import dev.fencing.runtime.internal.store.WorkerColumn;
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

    /** Reads the name's row only if a message may be written. */
    public void skipped(String job, JobId name, WorkerColumn.Owner owner) {
        if (LOGGER.isLoggable(owner.equals(WorkerColumn.Owner.NONE) ? Level.INFO : Level.WARNING)) {
            limit.admit(job).ifPresent(others -> log(name, owner, others));
        }
    }

    private void log(JobId name, WorkerColumn.Owner owner, String others) {
        Level level = Level.INFO;
        String reason = "its name is taken";
        String advice = "";
        try {
            LeaseRow row = names.read(name);
            reason = reason(row);
            if (row.worker().isForeignTo(owner)) {
                level = Level.WARNING;
                advice = " That worker belongs to another application. If the two jobs do different work, give them"
                        + " different names, as in ${spring.application.name}-" + name.printable() + "."
                        + ManualLinks.RENAMING;
            }
        } catch (SQLException | RuntimeException e) {
            LOGGER.log(Level.DEBUG, "Reading the lease of a job failed.", e);
        }
        LOGGER.log(
                level, "Skipped a call of the job " + name.printable() + ", because " + reason + "." + advice + others);
    }

    private static String reason(LeaseRow row) {
        String worker = row.worker().printableName();
        if (row.isPaused()) {
            return "an operator has paused it, with the reason: "
                    + row.pause().orElseThrow().reason();
        }
        if (row.isInInterval() && row.state() != LeaseRow.State.IN_INTERVAL) {
            return "its minimum interval ends in " + readable(row.sinceDue().negated());
        }
        return switch (row.state()) {
            case HELD, EXPIRED -> worker + " holds its lease, for a run that began " + readable(row.age()) + " ago";
            case IN_INTERVAL ->
                worker + " has run it, and its minimum interval ends in "
                        + readable(row.sinceDue().negated());
            case POSTPONED ->
                worker + " has postponed it for another "
                        + readable(row.sinceDue().negated());
            case SUCCEEDED -> worker + " has just run it";
            case ABSENT, RELEASED, FAILED -> "another run had its name until a moment ago";
        };
    }

    private static String readable(Duration time) {
        return time.toHours() > 0
                ? time.toHours() + " h " + time.toMinutesPart() + " min"
                : Math.max(0, time.toSeconds()) + " s";
    }
}
