package dev.fencing.java.libraries;

import java.util.Set;

/**
 * The numbers that brokers give their messages. They are the same in a redelivery, or start again, so none is an epoch.
 */
public final class Deliveries {

    private static final Set<String> POSITIONS = Set.of(
            "offset",
            "timestamp",
            "getDeliveryTag",
            "getJMSTimestamp",
            "getSequenceId",
            "getQueueOffset",
            "OFFSET",
            "RECEIVED_TIMESTAMP",
            "DELIVERY_TAG",
            "kafka_offset");

    private Deliveries() {}

    /** Whether a library's method, or a header, has the name of such a number. */
    public static boolean isPosition(String name) {
        return POSITIONS.contains(name);
    }
}
