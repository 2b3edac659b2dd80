package dev.fencing.java.program.types;

import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The hierarchy of exceptions, and the handlers that catch them, for rejected writes and for transactions. */
public final class Exceptions {

    public static final String RUNTIME = "java.lang.RuntimeException";
    public static final String EXCEPTION = "java.lang.Exception";
    public static final String THROWABLE = "java.lang.Throwable";

    /** The classes above an unchecked exception whose own superclasses are unknown. */
    public static final List<String> GENERAL = List.of(RUNTIME, EXCEPTION, THROWABLE);

    public static final String FENCED_OUT = "FencedOutException";

    /** Stands for an unchecked exception of a library. */
    public static final String UNNAMED = "RuntimeException";

    private Exceptions() {}

    /** Whether a handler catches an exception of which only the simple name is known, as in a method's summary. */
    public static boolean catches(String handler, String thrown) {
        String name = Names.simple(handler);
        return name.equals(thrown)
                || GENERAL.contains("java.lang." + name)
                || (isFencedOut(name) && isFencedOut(thrown));
    }

    /** Whether a call is inside a try statement that has a catch clause. */
    public static boolean isGuarded(Statement body, Expression call) {
        return Trees.find(body, Statement.Try.class)
                .anyMatch(attempt ->
                        !attempt.catches().isEmpty() && attempt.body().span().contains(call.span()));
    }

    public static boolean isFencedOut(String type) {
        return FencingRuntime.SIGNALS.contains(Names.simple(type));
    }

    /** The JDK is not on the class path of every front end, but its exceptions are those of the running one. */
    public static List<String> hierarchy(ProgramIndex module, String type) {
        List<String> all = new ArrayList<>(module.withSupertypes(type));
        for (String each : module.withSupertypes(type)) {
            for (Class<?> known = inJdk(qualified(module, each)); known != null; known = known.getSuperclass()) {
                all.add(known.getName());
            }
        }
        return all;
    }

    /** Most classes of {@code java.lang} keep their simple names when a name is resolved. */
    public static String qualified(ProgramIndex module, String type) {
        return !type.contains(".") && module.type(type).isEmpty() && inJdk("java.lang." + type) != null
                ? "java.lang." + type
                : type;
    }

    public static @Nullable Class<?> inJdk(String type) {
        try {
            return type.startsWith("java.") ? Class.forName(type, false, ClassLoader.getPlatformClassLoader()) : null;
        } catch (ClassNotFoundException unknown) {
            return null;
        }
    }
}
