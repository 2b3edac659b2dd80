package dev.fencing.java.libraries;

import java.util.List;

/** Spring's invokers and adapters, which are given an object and the name of the method to call on it. */
public final class Invokers {

    /** The name of each such type contains one of these. */
    private static final List<String> NAMES = List.of(
            "MethodInvok",
            "ScheduledMethodRunnable",
            "MessageListenerAdapter",
            "ItemReaderAdapter",
            "ItemProcessorAdapter",
            "ItemWriterAdapter",
            "DelegatingItemWriter",
            "ServiceActivatingHandler",
            "IntegrationFlow");

    private Invokers() {}

    /** Whether the name of a type, or the text of a file, has the name of an invoker. */
    public static boolean isNamedIn(String text) {
        return NAMES.stream().anyMatch(text::contains);
    }

    /** Whether the last argument of a setter is the name of the method. */
    public static boolean takesName(String setter) {
        return setter.contains("Method");
    }

    /** Whether the argument of a setter is the object, or the name of its bean. */
    public static boolean takesObject(String setter) {
        return setter.matches("set(TargetObject|TargetBeanName|Object|Delegate)");
    }

    /** Whether each call of a type may take an object and a name, as Spring Integration's {@code handle} does. */
    public static boolean isFlow(String type) {
        return type.contains("IntegrationFlow");
    }

    /** Returns the method that an invoker calls if it is given no name; an empty string if that is unknown. */
    public static String defaultMethod(String type) {
        return type.endsWith("MessageListenerAdapter") ? "handleMessage" : "";
    }

    public static boolean passesArguments(String type) {
        return !type.contains("MethodInvok");
    }

    /** Whether an invoker is a part of a Spring Batch step, which a fenced job may launch. */
    public static boolean isOfStep(String type) {
        return LibraryTypes.simple(type).contains("Item") || type.endsWith("TaskletAdapter");
    }
}
