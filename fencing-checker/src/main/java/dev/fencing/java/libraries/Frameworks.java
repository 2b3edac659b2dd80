package dev.fencing.java.libraries;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Which container runs an application, and which methods Spring's proxy cannot make into a job. */
public final class Frameworks {

    public static final String SPRING = "org.springframework.";

    /** Spring passes each bean to this method of a post-processor before it adds the proxy. */
    public static final String BEFORE_PROXY = "postProcessBeforeInitialization";

    /** A type that every application with Spring's proxies has. */
    public static final String SPRING_AOP = "org.springframework.aop.Advisor";

    private static final Pattern OTHER_CONTAINER = Pattern.compile(
            "(?:io\\.(?:quarkus|micronaut|dropwizard|helidon)|(?:jakarta|javax)\\.(?:ejb|enterprise))\\..*");

    /** Without a class path, supertypes are not known, and a name behind a wildcard import stays unqualified. */
    private static final Pattern DEFERRED_RESULT = Pattern.compile(
            "(?:(?:java|reactor|org\\.reactivestreams)\\.(?:[a-z]+\\.)*)?(?:Runnable|Thread|Callable|CompletionStage"
                    + "|(?:Base|Int|Long|Double)?Stream|(?:Completable|Scheduled)?Future(?:Task)?|(?:Flow\\.)?Publisher|Mono|Flux)");

    private static final Map<String, String> LIFECYCLE_METHODS = Map.of(
            "InitializingBean", "afterPropertiesSet",
            "DisposableBean", "destroy",
            "AutoCloseable", "close",
            "Closeable", "close");
    private static final Set<String> INJECTIONS = Set.of("Autowired", "Inject", "Resource");

    private Frameworks() {}

    /** Whether a class with this annotation, given by its simple name, starts a Spring Boot application. */
    public static boolean startsBoot(String annotation) {
        return annotation.equals("SpringBootApplication") || annotation.equals("EnableAutoConfiguration");
    }

    /** Whether a qualified name belongs to a container that creates beans without Spring. */
    public static boolean isOtherContainer(String name) {
        return OTHER_CONTAINER.matcher(name).matches();
    }

    /** Whether a result of this type can do its work after the method has returned. */
    public static boolean isDeferredResult(String type) {
        return DEFERRED_RESULT.matcher(type).matches();
    }

    /** Whether Spring calls this method of an interface, given by its simple name, to create or destroy a bean. */
    public static boolean isLifecycleMethod(String type, String method) {
        return method.equals(LIFECYCLE_METHODS.get(type));
    }

    /** Whether Spring calls a method with this annotation to inject its parameters. */
    public static boolean injects(String annotation) {
        return INJECTIONS.contains(annotation);
    }

    /** Whether a library calls a method of its argument, which it finds by reflection. */
    public static boolean invokesByReflection(String type, String method) {
        return (type.equals("java.lang.reflect.Method") && method.equals("invoke"))
                || (type.startsWith(SPRING)
                        && (method.equals("invokeMethod")
                                || method.equals("setTargetObject")
                                || type.endsWith(".ScheduledMethodRunnable")));
    }
}
