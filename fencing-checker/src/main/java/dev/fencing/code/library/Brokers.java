package dev.fencing.code.library;

import java.util.regex.Pattern;

/** How a listener acknowledges by hand. The runtime's {@code ManualAcknowledgement} knows the same types and calls. */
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

    public static boolean mayAcknowledge(String method) {
        return CALL.matcher(method).matches();
    }
}
