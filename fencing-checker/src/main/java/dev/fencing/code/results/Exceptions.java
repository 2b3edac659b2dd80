package dev.fencing.code.results;

import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.Set;

/** Matches the exception of a rejected write against handlers, by simple names. */
public final class Exceptions {

    public static final String FENCED_OUT = "FencedOutException";

    /** Stands for an unchecked exception of a library. */
    public static final String UNNAMED = "RuntimeException";

    private static final Set<String> GENERAL = Set.of("RuntimeException", "Exception", "Throwable");

    private Exceptions() {}

    public static boolean catches(String handler, String thrown) {
        String name = simpleName(handler);
        return name.equals(thrown) || GENERAL.contains(name) || (isFencedOut(name) && isFencedOut(thrown));
    }

    /** Whether a call is inside a try statement that has a catch clause. */
    public static boolean isGuarded(Statement body, Expression call) {
        return Trees.find(body, Statement.Try.class)
                .anyMatch(attempt ->
                        !attempt.catches().isEmpty() && attempt.body().span().contains(call.span()));
    }

    public static boolean isFencedOut(String type) {
        return FencingRuntime.SIGNALS.contains(simpleName(type));
    }

    static String simpleName(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
