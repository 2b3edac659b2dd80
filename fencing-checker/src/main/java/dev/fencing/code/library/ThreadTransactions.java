package dev.fencing.code.library;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Which calls open, join or leave a fenced Spring transaction. Annotations are given by their simple names. */
public final class ThreadTransactions {

    public static final String PUBLISH_EVENT = "publishEvent";

    /** The methods that hand an event to Spring Data, which publishes it when the entity is saved. */
    public static final Set<String> DEFERRED_EVENTS = Set.of("registerEvent", "andEvent");

    private static final String RUNTIME = "dev.fencing.runtime.spring.";
    private static final Set<String> SCHEDULES = Set.of("Scheduled", "Schedules", "SchedulerLock", "Job", "Recurring");
    private static final Pattern ENTRY_POINT = Pattern.compile(
            "\\w+(?:Listener|Mapping|Operation)|ExceptionHandler|PostConstruct|PreDestroy|PostLoad|Bean|ModelAttribute|GET|POST|PUT|PATCH|DELETE");
    private static final Set<String> SUSPENDING = Set.of("REQUIRES_NEW", "NOT_SUPPORTED", "NEVER");

    private ThreadTransactions() {}

    /** Whether source code may open a fenced Spring transaction. */
    public static boolean isUsedIn(String source) {
        return source.contains(RUNTIME) || source.contains("FencedJob");
    }

    public static boolean opensFencedTransaction(String type, String method) {
        return type.startsWith(RUNTIME)
                && Libraries.ALL.operations(type, method).contains(new Operation.Passes(FencingRuntime.TRANSACTION));
    }

    /** Whether a method of the runtime throws if it is called in a transaction. */
    public static boolean needsNoTransaction(String type, String method) {
        return opensFencedTransaction(type, method)
                || (type.startsWith(RUNTIME)
                        && Libraries.ALL.operations(type, method).contains(new Operation.BeginsExecution()));
    }

    /** Whether Spring calls a method with this annotation without the bean's proxy. */
    public static boolean isLifecycleCallback(String annotation) {
        return annotation.equals("PostConstruct") || annotation.equals("PreDestroy") || declaresBean(annotation);
    }

    /** Whether a call of a method with this annotation returns the bean's proxy. */
    public static boolean declaresBean(String annotation) {
        return annotation.equals("Bean");
    }

    /**
     * Whether the callback runs in the caller's fenced transaction. The runtime refuses a template that would suspend
     * it.
     */
    public static boolean runsCallbackInPlace(String type, String method) {
        return Transactions.bindsToThread(type, method)
                || Transactions.joins(type)
                || type.endsWith(".RetryTemplate")
                || type.startsWith("io.micrometer.");
    }

    /** Whether a repository with these supertypes uses the thread's transaction. */
    public static boolean isBlockingRepository(List<String> types) {
        return types.stream().anyMatch(type -> type.startsWith("org.springframework.") && SpringData.isRepository(type))
                && types.stream().noneMatch(type -> type.contains(".reactive.") || type.contains(".r2dbc."));
    }

    public static boolean isSchedule(String annotation) {
        return SCHEDULES.contains(annotation);
    }

    /** Whether a framework calls a method with this annotation. */
    public static boolean isEntryPoint(String annotation) {
        return isSchedule(annotation)
                || BackgroundWork.isListener(annotation)
                || ENTRY_POINT.matcher(annotation).matches();
    }

    /** Whether a method with this annotation and these enum values runs outside its caller's transaction. */
    public static boolean leavesTransaction(String annotation, List<String> values) {
        return BackgroundWork.isAsynchronous(annotation)
                || (annotation.equals(Transactions.ANNOTATION)
                        && values.stream().anyMatch(SUSPENDING::contains));
    }

    /** Whether a scheduler runs the callback of this method as a job. */
    public static boolean schedules(String type, String method) {
        return (method.startsWith("schedule")
                        && (type.endsWith("Scheduler") || type.endsWith("ScheduledExecutorService")))
                || type.endsWith("ScheduledTaskRegistrar")
                || type.startsWith("org.jobrunr.scheduling.")
                || type.startsWith("com.github.kagkarlsson.scheduler.task.");
    }

    /** Whether a scheduler passes an object of this type to its jobs. */
    public static boolean isJobContext(String type) {
        return type.equals("org.quartz.JobExecutionContext")
                || type.equals("com.github.kagkarlsson.scheduler.task.ExecutionContext");
    }

    public static boolean publishesEvent(String method) {
        return method.equals(PUBLISH_EVENT);
    }

    /** Whether source code may publish events in a way that no call shows, or deliver them on other threads. */
    public static boolean reroutesEvents(String source) {
        return source.contains("ApplicationEventMulticaster") || source.contains("@DomainEvents");
    }

    /** Whether a listener with this annotation and these enum values runs before its publisher commits. */
    public static boolean listensInTransaction(String annotation, List<String> values) {
        return annotation.equals("EventListener")
                || (annotation.equals("TransactionalEventListener") && values.contains("BEFORE_COMMIT"));
    }

    public static boolean isEventListener(String annotation) {
        return annotation.endsWith("EventListener");
    }
}
