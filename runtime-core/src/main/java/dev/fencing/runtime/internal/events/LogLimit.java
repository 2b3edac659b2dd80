package dev.fencing.runtime.internal.events;

import dev.fencing.runtime.internal.jdbc.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Lets one message for each subject through in ten minutes, and counts the others. Thread-safe. */
public final class LogLimit {

    private static final Duration PERIOD = Duration.ofMinutes(10);

    /** Further subjects share one period, so that a name for each message cannot fill the log or the heap. */
    private static final int MAX_SUBJECTS = 200;

    private record Period(Deadline end, long leftOut) {}

    private final Map<String, Period> periods = new HashMap<>();

    /** Returns a sentence to append to the message, which may be blank, or empty if the message is to be left out. */
    public synchronized Optional<String> admit(String subject) {
        if (periods.size() >= MAX_SUBJECTS && !periods.containsKey(subject)) {
            periods.values().removeIf(period -> period.end().hasPassed());
        }
        String key = periods.size() < MAX_SUBJECTS || periods.containsKey(subject) ? subject : "";
        Period last = periods.get(key);
        if (last != null && !last.end().hasPassed()) {
            periods.put(key, new Period(last.end(), last.leftOut() + 1));
            return Optional.empty();
        }
        periods.put(key, new Period(Deadline.after(PERIOD), 0));
        return Optional.of(
                last == null || last.leftOut() == 0 ? "" : " Similar messages left out: " + last.leftOut() + ".");
    }
}
