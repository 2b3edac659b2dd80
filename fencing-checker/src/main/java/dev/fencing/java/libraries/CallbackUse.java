package dev.fencing.java.libraries;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a library's method runs the callback that it is given. Both the paths and the proof of a transaction ask here.
 */
public enum CallbackUse {
    /** Runs it once, returns its result and lets its exceptions out. */
    ONCE,
    /** Runs it for each element of an optional or a collection, and lets its exceptions out. */
    FOR_EACH_ELEMENT,
    /** Runs it before returning, but may skip it, retry it, catch its exceptions or give it a transaction. */
    ON_THIS_THREAD,
    /** May run it at any time, on any thread. */
    UNKNOWN;

    private static final Pattern MEASURES = Pattern.compile(
            "io\\.micrometer\\.(?:observation\\.Observation\\.(?:observe|scoped)(?:Checked)?|core\\.instrument\\.(?:LongTask)?Timer\\.record(?:Callable)?)");
    private static final Pattern OF_OPTIONAL = Pattern.compile("ifPresent(?:OrElse)?|orElse(?:Get|Throw)");
    private static final Pattern OF_COLLECTION = Pattern.compile("forEach|removeIf|replaceAll|compute\\w*|sort");
    private static final Pattern OF_DATABASE = Pattern.compile(
            "(?:with|use)(?:Handle|Extension)|(?:in|use)Transaction|transaction(?:Result)?|do(?:Returning)?Work"
                    + "|executeWithLock|executeBatch|(?:run|call)(?:InTransaction|WithConnection)"
                    + "|tx(?:WithResult)?|(?:in|from)(?:Stateless)?(?:Session|Transaction)");

    /** Looks up a method. The steps of a stream are not listed, because they depend on the whole pipeline. */
    public static CallbackUse of(String type, String method) {
        if (MEASURES.matcher(type + "." + method).matches()
                || (type.equals(JavaUtil.CARRIER) && (method.equals("run") || method.equals("call")))) {
            return ONCE;
        } else if (visitsElements(type, method)) {
            return FOR_EACH_ELEMENT;
        }
        return staysOnThread(type, method) ? ON_THIS_THREAD : UNKNOWN;
    }

    /** Whether a method of this name runs its callback at most once, on whichever thread. This needs no type. */
    public static boolean runsOnce(String method) {
        return switch (method) {
            case "execute", "withHandle", "inTransaction", "transactionResult" -> true;
            default -> runsAsBlock(method);
        };
    }

    /** Whether it has also done so when it returns, and takes no result from the callback. */
    public static boolean runsAsBlock(String method) {
        return switch (method) {
            case "executeWithoutResult", "useTransaction", "useHandle", "transaction", "ifPresent" -> true;
            default -> false;
        };
    }

    /** Whether the callback runs on the calling thread, before the method returns. */
    public boolean isInPlace() {
        return this != UNKNOWN;
    }

    /** Whether the callback may run any number of times, including never. */
    public boolean mayRepeat() {
        return this != ONCE;
    }

    /** Whether the method may return although the callback has thrown. */
    public boolean maySwallow() {
        return this != ONCE && this != FOR_EACH_ELEMENT;
    }

    private static boolean visitsElements(String type, String method) {
        // Only optionals have methods of these names, so their type need not be known.
        return (OF_OPTIONAL.matcher(method).matches() && (!type.contains(".") || type.startsWith("java.util.")))
                || (type.equals("java.util.Optional") && PlainCalls.visitsRows(method))
                || ((type.startsWith("java.util.") || type.equals("java.lang.Iterable"))
                        && Containers.isSynchronous(type)
                        && !PlainCalls.isStream(type)
                        && OF_COLLECTION.matcher(method).matches());
    }

    private static boolean staysOnThread(String type, String method) {
        // jOOQ and Resilience4j have such variants beside the methods that block.
        if (Stream.of("Async", "Publisher", "CompletionStage").anyMatch(method::endsWith)) {
            return false;
        }
        return TransactionApis.bindsToThread(type, method)
                || KotlinLibrary.runsInPlace(type)
                || TransactionApis.looksLikeDatabase(type)
                || OF_DATABASE.matcher(method).matches()
                || (type.startsWith("dev.fencing.runtime.") && method.endsWith("nTransaction"))
                || (type.endsWith(".RetryTemplate") && method.matches("execute|invoke"))
                || type.equals(MyBatisDynamicSql.UTILITIES)
                || (type.startsWith("io.github.resilience4j.retry.") && method.startsWith("execute"))
                || (type.matches(
                                "(?:com\\.github\\.benmanes\\.caffeine|com\\.google\\.common|org\\.springframework)\\.cache\\.(?:Loading)?Cache")
                        && method.startsWith("get"))
                || (type.startsWith("io.micrometer.")
                        && method.matches(
                                "record(?:Callable)?|(?:observe|scoped|tryScoped)(?:Checked)?(?:WithContext)?"));
    }
}
