package dev.fencing.java.libraries;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which calls open, join or leave a fenced Spring transaction. Annotations are given by their simple names. */
public final class ThreadTransactions {

    /** On the class path of every Spring application. */
    public static final String STEREOTYPE = "org.springframework.stereotype.Component";

    public static final String PUBLISH_EVENT = "publishEvent";

    public static final String MULTICAST_EVENT = "multicastEvent";

    /** The name of the bean that delivers all events. */
    public static final String MULTICASTER = "applicationEventMulticaster";

    public static final String SET_EXECUTOR = "setTaskExecutor";

    /** The methods that hand an event to Spring Data, which publishes it when the entity is saved. */
    public static final Set<String> DEFERRED_EVENTS = Set.of("registerEvent", "andEvent");

    private static final String RUNTIME = "dev.fencing.runtime.spring.";
    private static final String CURRENT_JOB = "dev.fencing.runtime.CurrentJob";

    private static final Pattern COMPONENT = Pattern.compile(
            "Component|Service|Repository|(?:Rest|RepositoryRest)?Controller(?:Advice)?|(?:Auto)?Configuration|SpringBootApplication");

    private ThreadTransactions() {}

    /** Whether source code may open a fenced Spring transaction. */
    public static boolean isUsedIn(String source) {
        return source.contains(RUNTIME) || source.contains("FencedJob");
    }

    public static boolean opensFencedTransaction(String type, String method) {
        return type.startsWith(RUNTIME)
                && Libraries.ALL.operations(type, method).contains(new Operation.Passes(FencingRuntime.TRANSACTION));
    }

    /** Whether every commit in the callback of this method is fenced, although it opens no transaction. */
    public static boolean runsJob(String type, String method) {
        return (type.equals(FencingRuntime.JOBS) && method.equals("executeFencedIfFree"))
                || (type.equals(FencingRuntime.DATA_SOURCE) && method.equals("runFenced"));
    }

    /** Whether the callback of this method stays in the caller's job on any thread. */
    public static boolean carriesJob(String type, String method) {
        return isCurrentJob(type) && method.equals("carry");
    }

    /** Whether the callback of this method runs outside the caller's job. */
    public static boolean leavesJob(String type, String method) {
        return isCurrentJob(type) && method.equals("runUnfenced");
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

    /** Whether a container creates the objects of a class with this annotation. */
    public static boolean declaresComponent(String annotation) {
        return COMPONENT.matcher(annotation).matches();
    }

    /** Whether a call of a method with this annotation returns the bean's proxy. */
    public static boolean declaresBean(String annotation) {
        return annotation.equals("Bean");
    }

    /** Whether a method returns a function that runs the callback on the thread that calls that function. */
    public static boolean decoratesCallback(String type, String method) {
        return (type.startsWith("io.github.resilience4j.retry.")
                        && method.startsWith("decorate")
                        && !method.endsWith("Stage"))
                // A gatherer runs where its stream does, apart from that of mapConcurrent.
                || (type.equals("java.util.stream.Gatherers") && (method.equals("fold") || method.equals("scan")))
                || (type.startsWith("java.util.stream.Gatherer") && method.startsWith("of"))
                || (type.startsWith("io.micrometer.") && method.matches("wrap(?:Checked)?"));
    }

    /** Whether the callback runs on this thread when its transaction ends, which is before the thread's job does. */
    public static boolean runsAtEndOfTransaction(String type, String method) {
        return type.endsWith("TransactionSynchronizationManager") && method.equals("registerSynchronization");
    }

    /** Whether a repository with these supertypes uses the thread's transaction. */
    public static boolean isBlockingRepository(List<String> types) {
        return types.stream().anyMatch(type -> type.startsWith("org.springframework.") && SpringData.isRepository(type))
                && types.stream().noneMatch(type -> type.contains(".reactive.") || type.contains(".r2dbc."));
    }

    public static boolean publishesEvent(String method) {
        return method.equals(PUBLISH_EVENT);
    }

    /** Returns the names of the methods that publish an event, at once or when an aggregate is saved. */
    public static List<String> eventMethods() {
        return Stream.concat(Stream.of(PUBLISH_EVENT), DEFERRED_EVENTS.stream().sorted())
                .toList();
    }

    /** Whether {@link #needsNoTransaction} holds for a method of this name in some type. */
    public static boolean mayNeedNoTransaction(String method) {
        return needsNoTransaction(FencingRuntime.JOBS, method)
                || needsNoTransaction(FencingRuntime.TRANSACTIONS, method);
    }

    /** Whether source code may deliver events on other threads. */
    public static boolean reroutesEvents(String source) {
        return source.contains("ApplicationEventMulticaster");
    }

    /** Whether Spring Data publishes what a method with this annotation returns. */
    public static boolean returnsEvents(String annotation) {
        return annotation.equals("DomainEvents");
    }

    /** Whether a method of this name, with one parameter, is that of Spring's listener interface. */
    public static boolean receivesEvent(String method) {
        return method.equals("onApplicationEvent");
    }

    /** Whether a listener with this annotation and these enum values runs before its publisher commits. */
    public static boolean listensInTransaction(String annotation, List<String> values) {
        return annotation.equals("EventListener")
                || (annotation.equals("TransactionalEventListener") && values.contains("BEFORE_COMMIT"));
    }

    public static boolean isEventListener(String annotation) {
        return annotation.endsWith("EventListener") || annotation.equals(BackgroundWork.MODULE_LISTENER);
    }

    public static boolean isCurrentJob(String type) {
        return type.equals(CURRENT_JOB) || type.equals("CurrentJob");
    }
}
