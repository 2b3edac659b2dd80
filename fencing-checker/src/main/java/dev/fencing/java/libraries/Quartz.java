package dev.fencing.java.libraries;

import java.util.List;

/** How Quartz comes by the objects of its jobs. Behind a wildcard import, the name of a type may be unqualified. */
public final class Quartz {

    public static final String SET_FACTORY = "setJobFactory";

    /** Without this call, Spring's factory creates plain objects. */
    public static final String SET_CONTEXT = "setApplicationContext";

    /** The constructors and methods that make a scheduler whose default factory creates plain objects. */
    public static final List<String> SCHEDULERS =
            List.of("SchedulerFactoryBean", "StdSchedulerFactory", "getDefaultScheduler");

    private static final NamePattern JOB = new NamePattern("(?:org\\.quartz\\.)?(?:Interruptable|Stateful)?Job");
    private static final NamePattern PLAIN_FACTORY =
            new NamePattern("(?:org\\.[a-z.]+)?(?:Adaptable|Simple|PropertySetting)JobFactory");
    private static final NamePattern BEAN_FACTORY = new NamePattern("(?:org\\.[a-z.]+)?SpringBeanJobFactory");

    private Quartz() {}

    public static boolean isJob(String type) {
        return JOB.matches(type) || LibraryTypes.simple(type).equals("QuartzJobBean");
    }

    public static boolean runsJob(String method, List<String> parameters) {
        return (method.equals("execute") || method.equals("executeInternal"))
                && parameters.size() == 1
                && LibraryTypes.simple(parameters.get(0)).equals("JobExecutionContext");
    }

    public static boolean isFactory(String type) {
        return LibraryTypes.simple(type).equals("JobFactory") || isPlainFactory(type) || isBeanFactory(type);
    }

    public static boolean isPlainFactory(String type) {
        return PLAIN_FACTORY.matches(type);
    }

    public static boolean isBeanFactory(String type) {
        return BEAN_FACTORY.matches(type);
    }

    /** Whether a factory returns the job from its method of this name. */
    public static boolean makesJob(String method) {
        return method.equals("newJob") || method.equals("createJobInstance");
    }

    /**
     * Whether a library's method returns a new object without a proxy. Spring's {@code autowire} only fills its fields.
     */
    public static boolean makesPlainObject(String method) {
        return SpringTransactions.returnsBareObject(method) || method.equals("autowire");
    }
}
