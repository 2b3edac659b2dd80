package dev.fencing.java.libraries;

import java.util.Set;
import java.util.stream.Stream;

/** Collections, optionals, streams, pages and queries: library types that hold other objects. */
public final class Containers {

    private static final NamePattern SYNCHRONOUS = new NamePattern(
            "(?:(?:java|javax|jakarta|org\\.springframework\\.data|org\\.hibernate|com\\.google\\.common|com\\.querydsl)\\.[\\w.]*"
                    + "|io\\.quarkus\\.hibernate\\.orm\\.panache\\.Panache"
                    + "|Array|Linked|Hash|LinkedHash|Tree|Sorted|Int|Long|Map\\.|Typed)?"
                    + "(?:Lists?|Set|Map|Entry|Queue|Deque|Collections?|Collectors|Comparator|Arrays|Iterable|Iterator|Optional"
                    + "|Stream|StreamSupport|Streamable|Page|Slice|Window|Query)|org\\.springframework\\.batch\\..*\\.Chunk");
    private static final NamePattern DEFERRED = new NamePattern(
            "java\\..*(?:Future|Stage|Supplier|Function|Reference|ThreadLocal)|(?:javax|jakarta|org\\.springframework)\\..*\\.(?:Object)?Provider");
    private static final NamePattern ELEMENT = new NamePattern(
            "(?:get|remove|poll|peek)(?:First|Last)?|getOrDefault|getValue|getObject|getIfAvailable|compute\\w*|next|previous|pop|take|element|first|last"
                    + "|orElse\\w*|join|apply|getSingleResult\\w*|uniqueResult|firstResult|singleResult|fetchOne|fetchSingle|fetchAny|getAcquire|getPlain|getNow|getIfUnique|call|block|fetchFirst");
    private static final NamePattern MUTATOR = new NamePattern(
            "(?:add|remove|put|poll|offer|compute|replace|retain|set)(?:[A-Z]\\w*)?|clear|merge|push|pop|fill");
    private static final NamePattern KEEPER = new NamePattern(
            "(?:add|put|offer|compute|replace|set|complete)(?:[A-Z]\\w*)?|\\w+(?:AndSet|AndGet|AndUpdate)|lazySet|merge|push|fill|transfer|(?:array)?copy");
    private static final NamePattern LOOKUP = new NamePattern("get|getOrDefault|(?:remove|retain|contains)\\w*");
    private static final Set<String> REORDERING = Set.of("sort", "reverse", "shuffle", "swap", "rotate");
    private static final Set<String> VIEWS =
            Set.of("iterator", "listIterator", "subList", "reversed", "values", "keySet", "entrySet");

    /** Without a class path, a wildcard import leaves a name unqualified. */
    private static final NamePattern VALUES =
            new NamePattern("boolean|byte|char|short|int|long|float|double|java\\.(?:math|time)\\..*"
                    + "|(?:java\\.(?:lang|util)\\.)?(?:String|Boolean|Short|Integer|Long|Float|Double|Math|UUID|Date|Locale|Currency)"
                    + "|BigDecimal|BigInteger|Clock|Instant|Duration|(?:Local|Offset|Zoned)(?:Date|Time|DateTime)");

    private static final NamePattern TAKES_ELEMENT = new NamePattern("entry|singleton.*|orElse|getOrDefault|<init>");

    private Containers() {}

    /** Whether a type is a number, time, string or the like, which neither holds nor returns other objects. */
    public static boolean isValue(String type) {
        return VALUES.matches(type);
    }

    public static boolean isContainer(String type) {
        return type.endsWith("[]") || isSynchronous(type) || DEFERRED.matches(type);
    }

    /** Whether the methods of the type run their callbacks on the calling thread, unless a stream is parallel. */
    public static boolean isSynchronous(String type) {
        return SYNCHRONOUS.matches(type);
    }

    /** Whether the constructor of a type takes the elements of a collection, rather than keeping the collection. */
    public static boolean copiesElements(String type) {
        return isContainer(type) && Stream.of("List", "Set", "Map", "Deque").anyMatch(type::endsWith);
    }

    public static boolean returnsElement(String method, int arguments) {
        return ELEMENT.matches(method) && !(method.equals("peek") && arguments > 0);
    }

    /** Whether a method that returns an element may return its last argument, or the result of that callback. */
    public static boolean hasFallback(String method) {
        return method.equals("orElse")
                || method.equals("orElseGet")
                || method.equals("getOrDefault")
                || method.startsWith("compute");
    }

    /** Whether a method ends a synchronous pipeline. This identifies a stream or optional whose type is unknown. */
    public static boolean isTerminal(String method) {
        return Stream.of("forEach", "ifPresent", "orElse", "toList", "findFirst")
                        .anyMatch(method::startsWith)
                || method.equals("collect");
    }

    /** Whether a method runs a pipeline, and returns its elements. */
    public static boolean collects(String method) {
        return method.equals("toList") || method.equals("collect");
    }

    /** Whether a method of a function returns one that calls both that function and the argument. */
    public static boolean composesFunctions(String method) {
        return method.equals("andThen") || method.equals("compose");
    }

    /** Whether a change to the result changes the receiver. */
    public static boolean returnsView(String method) {
        return VIEWS.contains(method);
    }

    public static boolean returnsArgument(String method) {
        return method.startsWith("requireNonNull")
                || method.equals("checkNotNull")
                || method.equals("verifyNotNull")
                || method.equals("unproxy")
                || method.equals("cast");
    }

    /**
     * Whether a library's method may return the very object that it or its receiver was given. An unqualified type is
     * unknown.
     */
    public static boolean mayReturnOperand(String type, String method) {
        return isContainer(type)
                || isKeyed(type)
                || returnsArgument(method)
                || !type.contains(".")
                || type.startsWith("java.")
                || type.startsWith("kotlin.");
    }

    /** Whether a method returns the first of its arguments that is not null. */
    public static boolean returnsEitherArgument(String method) {
        return method.equals("requireNonNullElse") || method.equals("firstNonNull") || method.equals("defaultIfNull");
    }

    /** Whether a static method makes a collection of its arguments. Unless {@code mayChange}, it must be immutable. */
    public static boolean listsElements(String simpleType, String method, boolean mayChange) {
        return method.equals("of")
                ? simpleType.matches("(Immutable)?(List|Set)") || (mayChange && simpleType.equals("EnumSet"))
                : mayChange && method.equals("asList");
    }

    /** Whether a static method makes a collection whose only element is its argument. */
    public static boolean listsOneElement(String simpleType, String method) {
        return simpleType.equals("Collections") && (method.equals("singleton") || method.equals("singletonList"));
    }

    public static boolean testsForNull(String method) {
        return method.equals("isNull") || method.equals("nonNull") || method.equals("notNull");
    }

    public static boolean mutates(String method) {
        return MUTATOR.matches(method);
    }

    /** Whether an argument of the method may afterwards be in its receiver or, if it is static, in another argument. */
    public static boolean keepsArgument(String method) {
        return KEEPER.matches(method);
    }

    /** Whether a lambda that is passed to the method may be an element, rather than a callback. */
    public static boolean takesElement(String method) {
        return stores(method) || Callbacks.wraps(method) || TAKES_ELEMENT.matches(method);
    }

    /** Whether the method copies the contents of its receiver into an argument. */
    public static boolean fillsArgument(String method) {
        return method.equals("drainTo") || method.equals("toArray");
    }

    /** Whether an argument only selects elements. */
    public static boolean looksUp(String method, int position) {
        return position == 0 && LOOKUP.matches(method);
    }

    /** Whether a method of a map may replace the value that a key has. */
    public static boolean replacesEntry(String method) {
        return keepsArgument(method) && !method.endsWith("IfAbsent");
    }

    public static boolean isKeyed(String type) {
        return type.endsWith("Map") || type.endsWith("Cache");
    }

    public static boolean reorders(String method) {
        return REORDERING.contains(method);
    }

    /** Whether the method keeps its argument, rather than calling it. */
    public static boolean stores(String method) {
        return Stream.of("add", "put", "of", "push", "set", "asList").anyMatch(method::startsWith);
    }

    /** Whether the type is a basic attribute type that has setters. */
    public static boolean isMutableValue(String type) {
        return Stream.of("Date", "Calendar", "Timestamp", "ObjectNode").anyMatch(LibraryTypes.simple(type)::equals);
    }

    /** Whether the callback of a mapping method returns another container. */
    public static boolean flattens(String method) {
        return method.matches("flat.*|.*[cC]ompose.*|concatMap|chain|defer|transformToUni");
    }

    /** Whether a method of the JDK calls nothing on its argument but the methods of {@code Object}. */
    public static boolean onlyHoldsOrPrints(String type, String method) {
        if (isContainer(type)) {
            return takesElement(method) || mutates(method) || looksUp(method, 0);
        }
        return isValue(type)
                || method.startsWith("print")
                || Set.of("System", "Objects", "StringBuilder").contains(LibraryTypes.simple(type));
    }
}
