package dev.fencing.code.library;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** How brokers deliver messages, and how threads run and wait. Annotations are given by their simple names. */
public final class BackgroundWork {

    private static final Pattern LISTENER = Pattern.compile(
            "(?:Kafka|Rabbit|Jms|Sqs|(?:Reactive)?Pulsar)(?:Listeners?|Handler)|DltHandler|PulsarReader");

    private static final List<String> BROKERS = List.of(
            "jakarta.jms.",
            "javax.jms.",
            "org.springframework.jms.",
            "org.springframework.kafka.",
            "org.springframework.amqp.",
            "org.springframework.pulsar.",
            "org.apache.pulsar.",
            "com.rabbitmq.",
            "io.awspring.cloud.sqs.");

    private static final Set<String> DELIVERIES = Set.of("onMessage", "onMessageBatch", "received", "handleDelivery");

    private static final Set<String> SUBSCRIPTIONS =
            Set.of("setMessageListener", "setupMessageListener", "messageListener", "basicConsume");

    private static final Set<String> TASKS = Set.of("Runnable", "Thread", "Callable");

    private static final Set<String> WAITS =
            Set.of("sleep", "take", "poll", "receive", "receiveMessage", "await", "wait", "park", "parkNanos");

    private BackgroundWork() {}

    /** Whether a broker's messages are delivered to a method with this annotation. */
    public static boolean isListener(String annotation) {
        return LISTENER.matcher(annotation).matches();
    }

    /** Whether this is a broker's listener interface. Behind a wildcard import, its name may be unqualified. */
    public static boolean isListenerType(String type) {
        return type.contains(".")
                ? BROKERS.stream().anyMatch(type::startsWith)
                        && (type.endsWith("Listener") || type.endsWith("Consumer") || type.endsWith("DeliverCallback"))
                : type.endsWith("MessageListener") || type.equals("DefaultConsumer");
    }

    /** Whether this method of a listener interface receives the messages. */
    public static boolean delivers(String method) {
        return DELIVERIES.contains(method);
    }

    /** Whether the callback of this method becomes a listener. */
    public static boolean subscribes(String method) {
        return SUBSCRIPTIONS.contains(method);
    }

    /** Whether a thread runs this method of a type, which is given by its simple name. */
    public static boolean isTask(String type, String method) {
        return TASKS.contains(type) && (method.equals("run") || method.equals("call"));
    }

    public static boolean isAsynchronous(String annotation) {
        return annotation.equals("Async");
    }

    /** Whether a method waits for time to pass or for work to arrive. */
    public static boolean waits(String method) {
        return WAITS.contains(method);
    }
}
