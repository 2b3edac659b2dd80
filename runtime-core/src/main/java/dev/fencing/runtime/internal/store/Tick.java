package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.store.WorkerColumn.Owner;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.zip.CRC32;

/**
 * The firing of a cron timer that a claim is for, as in {@code ^5e1f0k}. It is the same on all instances. Ticks are
 * only compared for equality, so neither a late timer nor a wrong clock can cancel another tick.
 *
 * <p>A claim is refused if the row shows that <em>another</em> instance has succeeded at its tick. One instance may
 * rightly call a job several times for a tick, as an aspect does for each tenant.
 */
public record Tick(String digits) {

    static final String FORMAT = " \\^[0-9a-z]{6}";

    /** The negation of {@link #isDoneIn} in SQL, which takes the {@link #patterns}. */
    static final String IS_NOT_DONE = "NOT (CONCAT({status}, '') = {done}"
            + " AND COALESCE({worker}, '') LIKE ? AND COALESCE({worker}, '') NOT LIKE ?)";

    /** The least number with seven digits. As many seconds are 69 years, within which no tick of a job recurs. */
    private static final long RANGE = Long.parseLong("1000000", Character.MAX_RADIX);

    /** The schedule is left out, so that instances with different ones agree on the times that they share. */
    public static Tick of(Owner job, Instant scheduledTime) {
        CRC32 hash = new CRC32();
        hash.update((job.application() + " " + job.method()).getBytes(StandardCharsets.UTF_8));
        long value = Math.floorMod(hash.getValue() + scheduledTime.getEpochSecond(), RANGE);
        return new Tick(Long.toString(RANGE + value, Character.MAX_RADIX).substring(1));
    }

    /** Reads text that matches the {@link #FORMAT}. */
    static Tick parse(String text) {
        return new Tick(text.substring(" ^".length()));
    }

    /** Whether the row's last run has succeeded at this tick, on another instance than this one. */
    public boolean isDoneIn(LeaseRow row, String instance) {
        WorkerColumn last = row.worker();
        return row.state() == LeaseRow.State.SUCCEEDED
                && !row.isPaused()
                && last.tick().filter(this::equals).isPresent()
                && last.ticket().filter(own -> own.instance().equals(instance)).isEmpty();
    }

    List<Object> patterns(Ticket own) {
        return List.of("%" + text() + "%", "%" + own.instanceText() + "%");
    }

    String text() {
        return " ^" + digits;
    }
}
