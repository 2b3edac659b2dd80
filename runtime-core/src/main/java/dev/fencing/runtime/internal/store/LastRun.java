package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.JobId;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the row of a name says about its last run. The times are by the database's clock.
 *
 * <p>The number of the attempt is a part of the worker column, as in {@code pid-7@web-1 (attempt 2)}. The claim itself
 * writes it, so an attempt counts even if it kills its JVM, and an ordinary claim of any release starts again at one.
 *
 * @param sinceDue the time since run_at: the start of the run, plus the minimum interval if the run has succeeded
 * @param age the time since the first attempt began; if the row does not show that, the same as {@code sinceEnd}
 * @param sinceEnd the time since the last attempt failed or its lease expired
 */
public record LastRun(
        NameRows.State state, long epoch, String worker, Duration sinceDue, Duration age, Duration sinceEnd) {

    static final LastRun NONE = new LastRun(NameRows.State.ABSENT, 0, "", Duration.ZERO, Duration.ZERO, Duration.ZERO);

    private static final Pattern ATTEMPT = Pattern.compile(" \\(attempt (\\d{1,9})\\)$");
    private static final int WORKER_LENGTH = 100;

    /** Returns the worker column for an attempt. */
    static String worker(String name, int attempt) {
        return attempt == 1 ? name : worker(name, " (attempt " + attempt + ")");
    }

    /** Appends a note to a worker's name, within the length of the column. A long name loses its beginning. */
    public static String worker(String name, String note) {
        String text = name + note;
        int surplus = text.codePointCount(0, text.length()) - WORKER_LENGTH;
        return surplus > 0 ? text.substring(text.offsetByCodePoints(0, surplus)) : text;
    }

    public int attempt() {
        Matcher number = ATTEMPT.matcher(worker);
        return number.find() ? Integer.parseInt(number.group(1)) : 1;
    }

    /** Whether the run has begun, has not succeeded, and is no longer going on. */
    public boolean isUnfinished() {
        return state == NameRows.State.UNFINISHED || state == NameRows.State.EXPIRED;
    }

    public String printableWorker() {
        return worker.isEmpty() ? "an unnamed worker" : JobId.of(worker).printable();
    }
}
