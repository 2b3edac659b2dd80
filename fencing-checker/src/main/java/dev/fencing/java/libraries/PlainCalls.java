package dev.fencing.java.libraries;

import java.util.Optional;
import java.util.Set;

/** What a proof may assume about the JDK and about common helpers: what they return, keep and throw. */
public final class PlainCalls {

    /** The value that an assertion refuses. */
    public enum Refused {
        FALSE,
        NULL,
        EMPTY
    }

    private static final NamePattern OWN_EXCEPTIONS = new NamePattern(
            "(org\\.springframework\\.(jdbc|data)|jakarta\\.persistence|javax\\.persistence|org\\.jooq|org\\.jdbi|org\\.slf4j|java\\.sql)\\..*"
                    + "|java\\.lang\\.(StringBuilder|System|\\w*Exception)|java\\.util\\.Objects"
                    + "|org\\.springframework\\.util\\.(Assert|(String|Collection|Object)Utils)");
    private static final NamePattern ASSERTIONS = new NamePattern(
            "org\\.springframework\\.util\\.Assert|com\\.google\\.common\\.base\\.(Preconditions|Verify)|org\\.apache\\.commons\\.lang3\\.Validate|java\\.util\\.Objects");

    private static final NamePattern LAZY = new NamePattern(".*(Stream|Iterator|Iterable|Comparator)");
    private static final NamePattern BAD_VALUES =
            new NamePattern("java\\.(lang|util|time|time\\.format)\\.(?!Runtime|IllegalState)\\w+Exception");
    private static final NamePattern OF_MAIL_OR_HTTP =
            new NamePattern("(?:(?:org\\.springframework|org\\.apache(?:\\.commons)?|jakarta|javax|java\\.net)"
                    + "\\.(?:mail|http|web|ws|hc)|feign|okhttp3|retrofit2?)\\..*");
    private static final NamePattern SNEAKY =
            new NamePattern("sneak\\w*|rethrow|throwException|throwAsUnchecked\\w*|asRuntimeException");
    private static final NamePattern BUILDS = new NamePattern("append|bind\\w*|params?|with\\p{Lu}\\w*");
    private static final NamePattern ENDS_STREAM =
            new NamePattern("forEach\\w*|to(List|Array)|collect|count|sum|reduce|min|max|find\\w+|\\w+Match");

    private PlainCalls() {}

    /**
     * Whether the methods of a type throw only what they declare, and run no code of the application unless given some.
     */
    public static boolean throwsOnlyItsOwn(String type) {
        return OWN_EXCEPTIONS.matches(type)
                || Containers.isValue(type)
                || (Containers.isSynchronous(type) && !isLazy(type));
    }

    /** Whether the methods of a type turn a callback's {@code SQLException} into an unchecked one. */
    public static boolean wrapsSqlExceptions(String type) {
        return type.startsWith("org.springframework.jdbc.");
    }

    /** Whether reading an object of a type may run any code. */
    public static boolean isLazy(String type) {
        return LAZY.matches(type);
    }

    /**
     * Whether no statement fails with an exception of a class, because the JDK rejects a value with it, or its package
     * is that of a mail or HTTP library. A library may report anything as an illegal state.
     */
    public static boolean isNotOfDatabase(String exception) {
        return BAD_VALUES.matches(exception) || OF_MAIL_OR_HTTP.matches(exception);
    }

    /** Whether a library's method is known to throw checked exceptions that it does not declare. */
    public static boolean throwsSneakily(String method) {
        return SNEAKY.matches(method);
    }

    /** Returns the first argument for which a method throws. */
    public static Optional<Refused> refusedBy(String type, String method) {
        if (!ASSERTIONS.matches(type)) {
            return Optional.empty();
        } else if (Callbacks.asserts(method)) {
            return Optional.of(Refused.FALSE);
        } else if (method.matches("(not|checkNot|verifyNot|requireNon)Null")) {
            return Optional.of(Refused.NULL);
        }
        return method.equals("notEmpty") ? Optional.of(Refused.EMPTY) : Optional.empty();
    }

    /** Whether a method of a library's functional interface is known to be the abstract one. */
    public static boolean runsFunction(String method) {
        return method.matches("run|call|test|invoke|mapRow|(get|apply)(As\\w+)?|accept|doIn\\w+|(with|use)Handle");
    }

    /** Whether a method keeps its arguments in its receiver, even if it returns a value. */
    public static boolean stores(String method) {
        return Containers.mutates(method) || BUILDS.matches(method);
    }

    /** Whether the static methods of a type give another value than their argument, rather than another form of it. */
    public static boolean computes(String type) {
        return type.endsWith(".Math");
    }

    /** Whether the objects of a type, which is no collection, gather the values that they are given. */
    public static boolean accumulates(String type) {
        return type.startsWith("java.util.concurrent.atomic.") || type.matches(".*String(Builder|Buffer|Joiner)");
    }

    public static boolean readsThreadContext(String type, String method) {
        return method.equals("get") && (type.endsWith("ThreadLocal") || type.endsWith("ScopedValue"));
    }

    public static boolean combinesValues(String method) {
        return Set.of("merge", "compute", "computeIfPresent").contains(method);
    }

    public static boolean addsUp(String method) {
        return method.matches("getAnd(Add|Set|Update|Accumulate)|(update|accumulate)AndGet|accumulate|compareAndSet");
    }

    /** Whether a method of a map returns only the value of the key that it is given. */
    public static boolean looksUpKey(String type, String method) {
        return type.endsWith("Map")
                && Set.of("get", "getOrDefault", "computeIfAbsent", "containsKey")
                        .contains(method);
    }

    public static boolean isStream(String type) {
        return type.startsWith("java.util.stream.") && type.endsWith("Stream");
    }

    public static boolean beginsSequentialStream(String method, int arguments) {
        return (method.equals("stream") && arguments < 2)
                || Set.of("range", "rangeClosed", "of").contains(method);
    }

    public static boolean endsStream(String method) {
        return ENDS_STREAM.matches(method);
    }

    /** Whether a method calls its first callback only for the elements that there are. */
    public static boolean visitsRows(String method) {
        return method.matches("forEach|ifPresent|map|flatMap|filter|peek");
    }

    /** Whether a method of an optional calls its last callback if it is empty. */
    public static boolean takesFallback(String method) {
        return Set.of("orElseGet", "orElseThrow", "ifPresentOrElse").contains(method);
    }
}
