package dev.fencing.java.libraries;

import java.util.regex.Pattern;

/**
 * How messages are sent and received, and how a listener acknowledges by hand. The runtime's
 * {@code ManualAcknowledgement} knows the same types and calls.
 */
public final class Brokers {

    private static final Pattern TYPE = Pattern.compile(
            "(?:(?:jakarta|javax)\\.jms|com\\.rabbitmq|io\\.awspring|org\\.(?:apache|springframework)\\.(?:kafka|pulsar|activemq))\\..*");
    private static final Pattern HANDLE = Pattern.compile(".*(?:Acknowledge?ment|\\.Channel)");
    private static final Pattern CALL = Pattern.compile("acknowledge\\w*|basicAck|commitA?[sS]ync");

    private Brokers() {}

    /** Whether a listener takes a parameter of this type in order to acknowledge. */
    public static boolean isHandle(String type) {
        return TYPE.matcher(type).matches() && HANDLE.matcher(type).matches();
    }

    public static boolean acknowledges(String type, String method) {
        return TYPE.matcher(type).matches() && mayAcknowledge(method);
    }

    /** Whether a library's method may send its argument to a broker or an event bus. */
    public static boolean maySend(String method) {
        return method.matches("send\\w*|convertAndSend|post|publish");
    }

    public static boolean subscribes(String annotation) {
        return annotation.matches("\\w+Listener|(Kafka|Rabbit)Handler|Subscribe|ConsumeEvent|Incoming");
    }

    public static boolean mayAcknowledge(String method) {
        return CALL.matcher(method).matches();
    }
}
