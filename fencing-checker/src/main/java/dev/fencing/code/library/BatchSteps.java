package dev.fencing.code.library;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How Spring Batch launches a job and calls the parts of its steps. Types may be given by their simple names. */
public final class BatchSteps {

    private static final Set<String> LAUNCHES = Set.of("run", "start", "restart", "startNextInstance");

    private static final String PACKAGE = "org.springframework.batch.";

    private static final Pattern PART = Pattern.compile(
            "Tasklet|\\w*Item(?:Stream)?(?:Reader|Processor|Writer)|(?:Job|Step)ExecutionListener|(?:Chunk|Skip)Listener");

    private static final Pattern METHOD =
            Pattern.compile("execute|read|process|write|(?:before|after)(?:Job|Step|Chunk)\\w*|onSkipIn\\w+");

    private static final Set<String> BUILDER_METHODS = Set.of("tasklet", "reader", "processor", "writer", "listener");

    private BatchSteps() {}

    public static boolean launches(String type, String method) {
        return (type.endsWith("JobLauncher") || type.endsWith("JobOperator")) && LAUNCHES.contains(method);
    }

    /** Whether a step calls this method of a type. */
    public static boolean isCalledByStep(String type, String method) {
        return METHOD.matcher(method).matches() && isPart(type);
    }

    /** Whether a bean of this type is a step or a part of one. */
    public static boolean isStepOrPart(String type) {
        return isPart(type) || (isBatch(type) && simple(type).matches("(?:Tasklet)?Step|Job"));
    }

    /** Whether this method of a builder makes its argument a part of the step. */
    public static boolean addsPart(String method) {
        return BUILDER_METHODS.contains(method);
    }

    /** Whether creating this type only configures a write, which happens when the step runs. */
    public static boolean isWriter(String type) {
        return type.endsWith("ItemWriter") || type.endsWith("ItemWriterBuilder");
    }

    /** Whether source code may make a job or a step run on other threads than its launcher's. */
    public static boolean mayUseOtherThreads(String source) {
        return source.contains(PACKAGE)
                && Stream.of("askExecutor(", ".split(", ".partitioner(", "AsyncItem", "BatchTaskExecutor")
                        .anyMatch(
                                word -> source.contains(word) && (!word.equals(".split(") || source.contains("Flow")));
    }

    private static boolean isPart(String type) {
        return isBatch(type) && PART.matcher(simple(type)).matches();
    }

    /** Behind a wildcard import, a name may be unqualified. */
    private static boolean isBatch(String type) {
        return type.startsWith(PACKAGE) || !type.contains(".");
    }

    private static String simple(String type) {
        return type.substring(type.lastIndexOf('.') + 1);
    }
}
