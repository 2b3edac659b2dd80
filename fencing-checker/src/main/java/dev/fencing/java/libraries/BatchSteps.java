package dev.fencing.java.libraries;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How Spring Batch launches a job and calls the parts of its steps. Types may be given by their simple names. */
public final class BatchSteps {

    private static final Set<String> LAUNCHES = Set.of("run", "start", "restart", "startNextInstance");

    public static final String PACKAGE = "org.springframework.batch.";

    private static final Pattern PART = Pattern.compile(
            "Tasklet|\\w*Item(?:Stream)?(?:Reader|Processor|Writer)|(?:Job|Step)ExecutionListener|(?:Chunk|Skip)Listener");

    private static final Pattern METHOD =
            Pattern.compile("execute|read|process|write|(?:before|after)(?:Job|Step|Chunk)\\w*|onSkipIn\\w+");

    /** The method that runs in the transaction of a chunk, by the simple name of its interface. */
    private static final Map<String, String> IN_TRANSACTION = Map.of(
            "Tasklet", "execute",
            "ItemReader", "read",
            "ItemStreamReader", "read",
            "ItemProcessor", "process",
            "ItemWriter", "write",
            "ItemStreamWriter", "write");

    private static final Set<String> BUILDER_METHODS = Set.of("tasklet", "reader", "processor", "writer");

    private BatchSteps() {}

    public static boolean launches(String type, String method) {
        return (type.endsWith("JobLauncher") || type.endsWith("JobOperator")) && LAUNCHES.contains(method);
    }

    /** Returns the names of the methods that launch a job. */
    public static List<String> launchMethods() {
        return LAUNCHES.stream().sorted().toList();
    }

    /** Whether a step calls this method of a type. */
    public static boolean isCalledByStep(String type, String method) {
        return METHOD.matcher(method).matches() && isPart(type);
    }

    /** Whether a bean of this type is a step or a part of one. */
    public static boolean isStepOrPart(String type) {
        return isPart(type) || (isBatch(type) && LibraryTypes.simple(type).matches("(?:Tasklet)?Step|Job"));
    }

    /** Whether this method of a builder makes its argument a part of the step. */
    public static boolean addsPart(String method) {
        return takesCallback(method) || method.equals("listener");
    }

    /** Whether a step calls an object of this interface in its transaction. */
    public static boolean isCallback(String type) {
        return isBatch(type) && IN_TRANSACTION.containsKey(LibraryTypes.simple(type));
    }

    /** Whether a step calls this method of the interface in its transaction. */
    public static boolean runsInStep(String type, String method) {
        return isCallback(type) && method.equals(IN_TRANSACTION.get(LibraryTypes.simple(type)));
    }

    /** Whether a method of a step builder takes such a callback. */
    public static boolean takesCallback(String method) {
        return BUILDER_METHODS.contains(method);
    }

    /** Whether a type begins the chain of calls that builds a step. */
    public static boolean isStepBuilder(String type) {
        return LibraryTypes.simple(type).endsWith("StepBuilder");
    }

    /** Whether creating this type only configures a write, which happens when the step runs. */
    public static boolean isWriter(String type) {
        return type.endsWith("ItemWriter") || type.endsWith("ItemWriterBuilder");
    }

    /** Whether code that uses Spring Batch may make a job or a step run on other threads than its launcher's. */
    public static boolean mayUseOtherThreads(String code) {
        return Stream.of("askExecutor(", ".partitioner(", "AsyncItem", "BatchTaskExecutor")
                        .anyMatch(code::contains)
                || (code.contains(".split(") && code.contains("Flow"));
    }

    private static boolean isPart(String type) {
        return isBatch(type) && PART.matcher(LibraryTypes.simple(type)).matches();
    }

    /** Behind a wildcard import, a name may be unqualified. */
    private static boolean isBatch(String type) {
        return type.startsWith(PACKAGE) || type.startsWith("org.mybatis.spring.batch.") || !type.contains(".");
    }
}
