package dev.fencing.java.libraries;

import java.util.Set;

/** The methods of the JDK that read the clock, or convert a point in time without moving it. */
public final class JavaTime {

    private static final Set<String> CLOCKS = Set.of("now", "currentTimeMillis", "instant", "millis");
    private static final Set<String> OF_ARGUMENT = Set.of("from", "valueOf", "ofInstant", "ofEpochMilli");
    private static final Set<String> OF_RECEIVER = Set.of(
            "toEpochMilli",
            "getEpochSecond",
            "getTime",
            "toInstant",
            "atOffset",
            "atZone",
            "toLocalDateTime",
            "toOffsetDateTime",
            "truncatedTo");

    private JavaTime() {}

    public static boolean readsClock(String method) {
        return CLOCKS.contains(method);
    }

    /** Whether a new object of a type has the present time, if its constructor gets no argument. */
    public static boolean startsAtPresent(String written) {
        return written.matches("(.*\\.)?(Date|GregorianCalendar|DateTime)");
    }

    public static boolean returnsPresent(String type, String method) {
        return type.endsWith("Calendar") && method.equals("getInstance");
    }

    public static boolean convertsArgument(String method) {
        return OF_ARGUMENT.contains(method);
    }

    public static boolean convertsReceiver(String method) {
        return OF_RECEIVER.contains(method);
    }

    /** Whether the type's constructor takes the time, or reads the clock if it has no argument. */
    public static boolean isTimeType(String written) {
        return written.matches("(java\\.\\w+\\.)?(Date|Timestamp)");
    }
}
