package dev.fencing.runtime.internal.job;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the durations of {@code @FencedJob} as Spring 6.2 does, whose parser Boot 3.2 and 3.3 do not have. */
public final class Durations {

    private static final Pattern PARTS = Pattern.compile("\\+?\\(?(?:\\s?\\d++(?:[mun]s|[dhms]))++\\)?");
    private static final Pattern PART = Pattern.compile("(\\d+)([a-z]+)");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "d", ChronoUnit.DAYS,
            "h", ChronoUnit.HOURS,
            "m", ChronoUnit.MINUTES,
            "s", ChronoUnit.SECONDS,
            "ms", ChronoUnit.MILLIS,
            "us", ChronoUnit.MICROS,
            "ns", ChronoUnit.NANOS);

    private Durations() {}

    /**
     * Parses {@code 0}, {@code 30s}, {@code 1h 30m} or {@code PT1H}. Returns nothing for other text, and for a negative
     * duration.
     */
    public static Optional<Duration> parse(String written) {
        String text = written.toLowerCase(Locale.ROOT) + (written.matches("\\+?0+") ? "s" : "");
        try {
            return Optional.of(PARTS.matcher(text).matches() ? sum(text) : Duration.parse(text))
                    .filter(duration -> !duration.isNegative());
        } catch (DateTimeException | ArithmeticException | NumberFormatException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Refuses a number other than 0 without a unit. Any guess could be wrong by a factor of 1000, because ShedLock and
     * Spring read such a number as milliseconds.
     *
     * @param lineWithUnit returns the line to write, given a unit
     * @throws IllegalArgumentException if the unit is missing
     */
    public static void requireUnit(String setting, String value, UnaryOperator<String> lineWithUnit) {
        if (value.matches("\\+?0*+\\d+")) {
            throw new IllegalArgumentException(setting + " is " + value + ", which has no unit. Write "
                    + lineWithUnit.apply("s") + " for seconds, or " + lineWithUnit.apply("ms") + " for milliseconds.");
        }
    }

    private static Duration sum(String text) {
        Duration sum = Duration.ZERO;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            sum = sum.plus(Long.parseLong(part.group(1)), UNITS.get(part.group(2)));
        }
        return sum;
    }
}
