package dev.fencing.code.commit;

import dev.fencing.code.library.PlainCalls;
import dev.fencing.code.resolve.ProgramIndex;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The class of an exception.
 *
 * @param exact whether it cannot be a subclass
 * @param unchecked whether it is known to be unchecked even if its superclasses are unknown
 */
record Thrown(String type, boolean exact, Source source, boolean unchecked) {

    /** Who has created an exception, which limits its classes. */
    enum Source {
        ANY,
        /** It is of no class of the application. */
        LIBRARY,
        /** It reports a failed statement, for which no library uses a class such as {@code NumberFormatException}. */
        DATABASE
    }

    static final String RUNTIME = "java.lang.RuntimeException";
    static final String THROWABLE = "java.lang.Throwable";
    static final String EXCEPTION = "java.lang.Exception";

    static final Thrown OF_LIBRARY = new Thrown(RUNTIME, false, Source.LIBRARY, true);
    static final Thrown OF_DATABASE = new Thrown(RUNTIME, false, Source.DATABASE, true);
    static final Thrown ANY_UNCHECKED = new Thrown(RUNTIME, false, Source.ANY, true);

    static Thrown anyOf(String type) {
        return new Thrown(type, false, Source.ANY, false);
    }

    List<String> supertypes(ProgramIndex module) {
        List<String> all = new ArrayList<>(hierarchy(module, type));
        if (unchecked && !all.contains(THROWABLE)) {
            all.addAll(List.of(RUNTIME, EXCEPTION));
        }
        all.add(THROWABLE);
        return all;
    }

    boolean is(ProgramIndex module, String other) {
        return supertypes(module).contains(qualified(module, other));
    }

    boolean isUnchecked(ProgramIndex module) {
        return is(module, RUNTIME) || is(module, "java.lang.Error");
    }

    boolean mayBe(ProgramIndex module, String other) {
        if (is(module, other)) {
            return true;
        }
        boolean isOwn = module.type(other).isPresent();
        List<String> above = hierarchy(module, other);
        boolean mayBeAbove = !isOwn && !hierarchy(module, type).contains(THROWABLE);
        boolean mayBeBelow = !exact
                && !(source != Source.ANY && isOwn)
                && !(source == Source.DATABASE && PlainCalls.isOfBadValue(qualified(module, other)))
                && (above.contains(qualified(module, type)) || !above.contains(THROWABLE));
        return mayBeAbove || mayBeBelow;
    }

    /** The JDK is not on the class path of every front end, but its exceptions are those of the running one. */
    private static List<String> hierarchy(ProgramIndex module, String type) {
        List<String> all = new ArrayList<>(module.withSupertypes(type));
        for (String each : module.withSupertypes(type)) {
            for (Class<?> known = inJdk(qualified(module, each)); known != null; known = known.getSuperclass()) {
                all.add(known.getName());
            }
        }
        return all;
    }

    /** Most classes of {@code java.lang} keep their simple names when a name is resolved. */
    private static String qualified(ProgramIndex module, String type) {
        return !type.contains(".") && module.type(type).isEmpty() && inJdk("java.lang." + type) != null
                ? "java.lang." + type
                : type;
    }

    static @Nullable Class<?> inJdk(String type) {
        try {
            return type.startsWith("java.") ? Class.forName(type, false, ClassLoader.getPlatformClassLoader()) : null;
        } catch (ClassNotFoundException unknown) {
            return null;
        }
    }
}
