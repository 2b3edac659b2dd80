package dev.fencing.code.library;

import java.util.Map;
import java.util.Set;

/** The callbacks that a step of Spring Batch runs inside the transaction of a chunk. */
public final class StepCallbacks {

    private static final String BATCH = "org.springframework.batch.";

    /** The method of each interface, by the interface's simple name, which is the same in every version. */
    private static final Map<String, String> METHODS = Map.of(
            "Tasklet", "execute",
            "ItemReader", "read",
            "ItemStreamReader", "read",
            "ItemProcessor", "process",
            "ItemWriter", "write",
            "ItemStreamWriter", "write");

    private static final Set<String> BUILDER_METHODS = Set.of("tasklet", "reader", "processor", "writer");

    private StepCallbacks() {}

    /** Whether source code may declare such a callback. */
    public static boolean isUsedIn(String source) {
        return source.contains(BATCH);
    }

    /** Whether a type is the interface of a callback. Behind a wildcard import, its name may be unqualified. */
    public static boolean isCallback(String type) {
        return (type.startsWith(BATCH) || !type.contains(".")) && METHODS.containsKey(simple(type));
    }

    /** Whether a step calls this method of the interface in its transaction. */
    public static boolean runsInStep(String type, String method) {
        return isCallback(type) && method.equals(METHODS.get(simple(type)));
    }

    /** Whether a method of a step builder takes a callback. */
    public static boolean takesCallback(String method) {
        return BUILDER_METHODS.contains(method);
    }

    /** Whether a type begins the chain of calls that builds a step. */
    public static boolean isStepBuilder(String type) {
        return simple(type).endsWith("StepBuilder");
    }

    private static String simple(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
