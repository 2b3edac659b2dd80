package dev.fencing.java.libraries;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How schedulers start jobs, brokers deliver messages, and threads run and wait. Annotations are given by their simple
 * names. An entry point that is missing here is reported as unknown.
 */
public final class BackgroundWork {

    /** The element in which an annotation names the method to call after a failure. */
    public static final String FALLBACK = "fallbackMethod";

    /** The class with which code describes a lock of ShedLock. */
    public static final String LOCK_CONFIGURATION = "LockConfiguration";

    /** Spring Modulith's event listener, which is also {@code @Async}. */
    static final String MODULE_LISTENER = "ApplicationModuleListener";

    private static final Pattern SCHEDULE =
            Pattern.compile("Schedule[ds]?|SchedulerLock|Job|Recurring|XxlJob|PowerJobHandler|JobWorker|ZeebeWorker");

    private static final Pattern LISTENER = Pattern.compile(
            "(?:Kafka|Rabbit|Jms|Sqs|Stream|(?:Reactive)?Pulsar)(?:Listeners?|Handler)|DltHandler|PulsarReader|Incoming");

    private static final Pattern OTHER_TRIGGER = Pattern.compile(
            "ServiceActivator|InboundChannelAdapter|Consume|ConsumeEvent|Subscribe|(?:Event|Command)Handler|PostLoad");

    private static final Pattern CALLED_BY_FRAMEWORK = Pattern.compile(
            "\\w*(?:Job|Task|Cron|Schedul|Listener|Consume|Subscribe|Handler|Trigger|Worker|Activator)\\w*|PostLoad");

    private static final Pattern INERT = Pattern.compile(
            "Override|Deprecated|SuppressWarnings|SafeVarargs|SneakyThrows|\\w*Transactional|Async|Retryable|Recover"
                    + "|Cach\\w+|(?:Pre|Post)(?:Authorize|Filter)|Secured|RolesAllowed|Valid(?:ated)?|\\w*Null\\w*|Nonnull"
                    + "|Timed|Counted|Observed|WithSpan|Autowired|Inject|Generated|Fenced\\w+|Unfenced\\w+");

    /** The interfaces and base classes of jobs, each with the method that its scheduler calls. */
    private static final Set<String> JOB_METHODS = Set.of(
            "JobRequestHandler.run",
            "TimerTask.run",
            "AbstractScheduledService.runOneIteration",
            "QuartzJobBean.executeInternal",
            "IJobHandler.execute",
            "SimpleJob.execute",
            "DataflowJob.processData",
            "BasicProcessor.process",
            "JavaDelegate.execute");

    private static final List<String> BROKERS = List.of(
            "jakarta.jms.",
            "javax.jms.",
            "org.springframework.jms.",
            "org.springframework.kafka.",
            "org.springframework.amqp.",
            "org.springframework.pulsar.",
            "org.apache.pulsar.",
            "com.rabbitmq.",
            "org.apache.rocketmq.",
            "org.springframework.data.redis.stream.",
            "io.awspring.cloud.sqs.");

    private static final Set<String> DELIVERIES =
            Set.of("onMessage", "onMessageBatch", "received", "handleDelivery", "consumeMessage");

    private static final Set<String> SUBSCRIPTIONS =
            Set.of("setMessageListener", "setupMessageListener", "messageListener", "basicConsume");

    private static final Set<String> TASKS = Set.of("Runnable", "Thread", "Callable");

    /** Behind a wildcard import, a name may be unqualified. */
    private static final Pattern CALLBACK = Pattern.compile(
            "(?:java\\.[a-z.]+)?(?:Runnable|Thread|Callable|\\w*Consumer"
                    + "|\\w*Function|\\w*Supplier|\\w*Predicate)|org\\.springframework\\.(?:jdbc|transaction|retry)\\..*Callback\\w*");

    private static final Pattern THREADS = Pattern.compile(
            "(?:java\\.[a-z.]+|org\\.springframework\\.(?:core\\.task|scheduling)[a-z.]*|com\\.google\\.common[a-z.]+)?"
                    + "(?!Sync)(?:\\w*Executor(?:Service)?|ForkJoinPool|Thread)");

    private static final Pattern STARTS_TASK = Pattern.compile("execute|submit\\w*|startVirtualThread|<init>");

    private static final Set<String> WAITS =
            Set.of("sleep", "take", "poll", "receive", "receiveMessage", "await", "wait", "park", "parkNanos");

    private static final Set<String> TAKES = Set.of("take", "poll", "receive", "receiveMessage", "drainTo");

    /** The same packages as in the runtime, which refuses a job with any other parameter and no {@code ifTaken}. */
    private static final Pattern RUN_CONTEXT = Pattern.compile(
            "(?:org\\.(?:quartz|jobrunr|springframework\\.(?:boot|context\\.event|batch\\.core))|com\\.github\\.kagkarlsson)\\..*");

    private static final Pattern HANDLER_TYPE =
            Pattern.compile("\\w*(?:Job|Task)(?:Handler|Processor|Executor|Runner)?");
    private static final Pattern WORK = Pattern.compile("(?:exec|run|handle|process|perform|call|do[A-Z]|on[A-Z])\\w*");

    private BackgroundWork() {}

    /** Whether the names suggest that an application's own type, given by its simple name, is that of its jobs. */
    public static boolean isHandlerMethod(String type, String method) {
        return HANDLER_TYPE.matcher(type).matches() && runsWork(method);
    }

    public static boolean runsWork(String method) {
        return WORK.matcher(method).matches();
    }

    /** Whether an annotation or a type, given by its simple name, takes ShedLock's lock. */
    public static boolean isShedLock(String name) {
        return name.equals("SchedulerLock") || name.endsWith("LockingTaskExecutor");
    }

    /**
     * Returns the argument that names ShedLock's lock, if a constructor describes one. The current time may be first.
     */
    public static <T> Optional<T> lockName(String type, List<T> arguments) {
        return type.equals(LOCK_CONFIGURATION)
                ? arguments.stream().skip(arguments.size() == 4 ? 1 : 0).findFirst()
                : Optional.empty();
    }

    /** Whether code that calls the methods of these names takes ShedLock's lock, and still has it at its end. */
    public static boolean keepsLock(Set<String> called) {
        return called.contains("lock") && !called.contains("unlock");
    }

    public static boolean isSchedule(String annotation) {
        return SCHEDULE.matcher(annotation).matches();
    }

    /** Whether a scheduler calls this method of a type, which is given by its simple name. */
    public static boolean isJobMethod(String type, String method) {
        return JOB_METHODS.contains(type + "." + method);
    }

    /**
     * Whether a base class of jobs has final methods, which a proxy cannot pass on, so that the job is better kept in
     * another bean.
     */
    public static boolean refusesProxy(String type) {
        return type.endsWith("QuartzJobBean") || type.endsWith("AbstractScheduledService");
    }

    /** Whether a scheduler runs the callback of this method as a job. */
    public static boolean schedules(String type, String method) {
        return (method.startsWith("schedule")
                        && (type.endsWith("Scheduler")
                                || type.endsWith("ScheduledExecutorService")
                                || type.equals("java.util.Timer")))
                || method.equals("scheduleAtFixedRate")
                || method.equals("scheduleWithFixedDelay")
                || type.endsWith("ScheduledTaskRegistrar")
                || type.endsWith("LockingTaskExecutor")
                || type.startsWith("org.springframework.scheduling.config.")
                || storesCalls(type)
                || type.startsWith("com.github.kagkarlsson.scheduler.task.");
    }

    /** Whether a scheduler does not run the lambda that it is given, but stores the call in it. */
    public static boolean storesCalls(String type) {
        return type.startsWith("org.jobrunr.scheduling.");
    }

    /** Whether a scheduler passes an object of this type to its jobs. */
    public static boolean isJobContext(String type) {
        return type.equals("org.quartz.JobExecutionContext")
                || type.equals("com.github.kagkarlsson.scheduler.task.ExecutionContext");
    }

    /** Whether a framework passes an object of this type to say when or how a job runs, and not what it works on. */
    public static boolean describesRun(String type) {
        return RUN_CONTEXT.matcher(type).matches();
    }

    /** Whether a method puts work into a queue on which other threads wait. */
    public static boolean handsOverItem(String type, String method) {
        return (type.endsWith("BlockingQueue") || type.endsWith("BlockingDeque")) && Containers.keepsArgument(method);
    }

    /** Whether a method takes work from a queue. */
    public static boolean takesItem(String method) {
        return TAKES.contains(method);
    }

    /** Whether a method with this annotation runs when the application stops, to finish what is left. */
    public static boolean isShutdown(String annotation) {
        return annotation.equals("PreDestroy");
    }

    /** Whether a framework is known to call a method with this annotation for something other than a request. */
    public static boolean isTrigger(String annotation) {
        return isSchedule(annotation)
                || isListener(annotation)
                || ThreadTransactions.isEventListener(annotation)
                || ThreadTransactions.isLifecycleCallback(annotation)
                || OTHER_TRIGGER.matcher(annotation).matches();
    }

    /** Whether the name of an annotation suggests that some framework calls the method, even if the sources do too. */
    public static boolean suggestsEntryPoint(String annotation) {
        return CALLED_BY_FRAMEWORK.matcher(annotation).matches() || ThreadTransactions.isLifecycleCallback(annotation);
    }

    /** Whether an annotation is known not to make a framework call the method. */
    public static boolean isInert(String annotation) {
        return INERT.matcher(annotation).matches();
    }

    /** Whether a broker's messages are delivered to a method with this annotation. */
    public static boolean isListener(String annotation) {
        return LISTENER.matcher(annotation).matches();
    }

    /** Whether this is a broker's listener interface. Behind a wildcard import, its name may be unqualified. */
    public static boolean isListenerType(String type) {
        return type.contains(".")
                ? BROKERS.stream().anyMatch(type::startsWith)
                        && (type.endsWith("Listener") || type.endsWith("Consumer") || type.endsWith("DeliverCallback"))
                : type.endsWith("MessageListener") || type.equals("DefaultConsumer");
    }

    /** Whether this method of a listener interface receives the messages. */
    public static boolean delivers(String method) {
        return DELIVERIES.contains(method);
    }

    /** Whether the callback of this method becomes a listener. */
    public static boolean subscribes(String method) {
        return SUBSCRIPTIONS.contains(method);
    }

    /** Whether a thread runs this method of a type, which is given by its simple name. */
    public static boolean isTask(String type, String method) {
        return TASKS.contains(type) && (method.equals("run") || method.equals("call"));
    }

    /** Whether a library's type is a task or a function, which runs where the code that is given it decides. */
    public static boolean isCallback(String type) {
        return CALLBACK.matcher(type).matches();
    }

    public static boolean isAsynchronous(String annotation) {
        return annotation.equals("Async") || annotation.equals("Asynchronous") || annotation.equals(MODULE_LISTENER);
    }

    /** The same for an annotation with these enum values, such as Resilience4j's bulkhead with a thread pool. */
    public static boolean isAsynchronous(String annotation, List<String> values) {
        return isAsynchronous(annotation) || (annotation.equals("Bulkhead") && values.contains("THREADPOOL"));
    }

    /**
     * Whether a library is known to run the callback of this method on another thread. Any unknown one may. JobRunr
     * does not run the callback itself, but makes its call on the bean.
     */
    public static boolean changesThread(String type, String method) {
        return (schedules(type, method) && !type.endsWith("LockingTaskExecutor") && !type.startsWith("org.jobrunr."))
                || (THREADS.matcher(type).matches()
                        && STARTS_TASK.matcher(method).matches())
                || (type.endsWith("CompletableFuture") && method.endsWith("Async"))
                || KotlinLibrary.changesThread(type, method)
                || method.equals("removalListener");
    }

    /** Whether an executor runs the tasks that this method is given, and waits for them. */
    public static boolean invokesTasks(String type, String method) {
        return method.startsWith("invoke") && THREADS.matcher(type).matches();
    }

    /** Whether Resilience4j repeats a method with this annotation and result on a thread of its own. */
    public static boolean retriesOnOtherThread(String annotation, String result) {
        return annotation.equals("Retry") && (result.equals("CompletableFuture") || result.equals("CompletionStage"));
    }

    public static boolean isThread(String type) {
        return type.equals("Thread") || type.equals("java.lang.Thread") || type.endsWith("TimerTask");
    }

    /** Whether {@link #schedules} may hold for a method of this name. */
    public static boolean maySchedule(String method) {
        return method.startsWith("schedule") || (method.startsWith("add") && method.endsWith("Task"));
    }

    /** Whether a method of Spring's context returns the beans of a class. */
    public static boolean looksUpBeans(String method) {
        return method.startsWith("getBean");
    }

    /** Whether a method waits for time to pass or for work to arrive. */
    public static boolean waits(String method) {
        return WAITS.contains(method);
    }

    /** Whether a library calls a method with this annotation when another one has failed. */
    public static boolean isFallback(String annotation) {
        return annotation.equals("Recover");
    }
}
