package dev.fencing.code.results;

import dev.fencing.code.library.FencingRuntime;
import java.util.Set;

/** Matches the exception of a rejected write against handlers, by simple names. */
public final class Exceptions {

    public static final String FENCED_OUT = "FencedOutException";
    private static final Set<String> GENERAL = Set.of("RuntimeException", "Exception", "Throwable");

    private Exceptions() {}

    public static boolean catches(String handler, String thrown) {
        String name = simpleName(handler);
        return name.equals(thrown) || GENERAL.contains(name) || (isFencedOut(name) && isFencedOut(thrown));
    }

    static boolean isFencedOut(String type) {
        return FencingRuntime.SIGNALS.contains(simpleName(type));
    }

    static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
