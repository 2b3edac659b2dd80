package dev.fencing.java.libraries;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** How an application wires Spring's transactions, and what else its proxies may do. Types are qualified. */
public final class SpringTransactions {

    public static final String DEFAULT_MANAGER = "transactionManager";

    /** The code that makes Spring intercept the calls within an object too. */
    public static final String WEAVING = "AdviceMode.ASPECTJ";

    /** The code that chooses another default manager, or keeps an inner failure from rolling back. */
    public static final List<String> MANAGER_SETTINGS =
            List.of("TransactionManagementConfigurer", "setGlobalRollbackOnParticipationFailure");

    /** The code by which an application puts its own advice around methods. */
    public static final List<String> ASPECTS =
            List.of("ProceedingJoinPoint", "MethodInterceptor", "MethodInvocation", "AfterThrowing", "AroundInvoke");

    /** The code that may give a bean another name than its declaration does. */
    public static final List<String> BEAN_NAMING =
            List.of("NameGenerator", "registerBean", "registerAlias", "ImportResource");

    /** The code that replaces how the settings of {@code @Transactional} are read. */
    public static final String ROLLBACK_RULES = "TransactionAttributeSource";

    /** A class that only Spring 5 and earlier have. */
    public static final String OF_SPRING_5 = "org.springframework.jca.cci.core.CciTemplate";

    /** Spring 6 cannot be used with this package. */
    public static final String OLD_PERSISTENCE = "javax.persistence.";

    public static final String JAVAX_ANNOTATION = "javax.transaction.Transactional";

    private static final Pattern INTERCEPTS = Pattern.compile(
            "Cacheable|Caching|CacheResult|Retry(able)?|CircuitBreaker|Fallback|RateLimiter|Bulkhead|TimeLimiter");

    private static final NamePattern DESCRIBES_BEAN = new NamePattern(
            "io\\.micrometer\\.core\\.instrument\\.(MeterRegistry|\\w*Gauge|Function(Counter|Timer))|org\\.slf4j\\..*"
                    + "|org\\.apache\\.commons\\.lang3?\\.builder\\..*|com\\.google\\.common\\.base\\.MoreObjects"
                    + "|org\\.springframework\\.(context\\.ApplicationEvent|util\\.(Class|Object)Utils|beans\\.BeanUtils"
                    + "|aop\\.support\\.AopUtils|beans\\.factory\\.config\\.AutowireCapableBeanFactory)");

    private SpringTransactions() {}

    /** Whether an annotation, given by its simple name, may skip a method, repeat it or swallow its exception. */
    public static boolean intercepts(String annotation) {
        return INTERCEPTS.matcher(annotation).matches();
    }

    /** Whether an annotation is known to do none of that. */
    public static boolean isPassive(String annotation) {
        String name = LibraryTypes.simple(annotation);
        return !intercepts(name)
                && (annotation.startsWith("dev.fencing.")
                        || isJdbiTransaction(annotation)
                        || BackgroundWork.isInert(name)
                        || BackgroundWork.isSchedule(name)
                        || name.matches(
                                "\\w*Listener|\\w*Mapping|C\\w*Value|CanIgnore\\w*|ClaimStatement|NonJobWriter|ConfiguredTable"));
    }

    /** Whether an annotation on a configuration class is known not to keep Spring from loading it. */
    public static boolean isUnconditional(String annotation) {
        return annotation.startsWith("lombok.")
                || ((annotation.startsWith(Frameworks.SPRING) || !annotation.contains("."))
                        && LibraryTypes.simple(annotation)
                                .matches("Configuration|SpringBootApplication|Enable\\w+|Import|\\w+Scan"));
    }

    public static boolean isJdbiTransaction(String annotation) {
        return annotation.equals("org.jdbi.v3.sqlobject.transaction.Transaction");
    }

    /** Whether a method returns the status of the nearest {@code @Transactional} method. */
    public static boolean returnsStatus(String type, String method) {
        return type.startsWith("org.springframework.transaction.") && method.equals("currentTransactionStatus");
    }

    public static boolean isManager(String type) {
        return type.endsWith("TransactionManager");
    }

    /** Whether one transaction of a manager may include several pools. */
    public static boolean spansPools(String type) {
        return type.endsWith("ChainedTransactionManager") || type.endsWith("JtaTransactionManager");
    }

    /** Whether a manager's transactions cover JDBC on its pool and, if there are entities, JPA too. */
    public static boolean isKnownManager(String type, boolean hasEntities) {
        return type.matches("org\\.springframework\\.orm\\..*\\.(Jpa|Hibernate)TransactionManager")
                || (!hasEntities
                        && type.matches("org\\.springframework\\.jdbc\\..*\\.(DataSource|Jdbc)TransactionManager"));
    }

    public static boolean wrapsPool(String type) {
        return LibraryTypes.simple(type).matches("\\w*DataSource(Proxy|Adapter|Spy|Wrapper)?");
    }

    /** Whether a method makes another {@code DataSource}. */
    public static boolean buildsPool(String type, String method) {
        return LibraryTypes.simple(type).matches("\\w*DataSource(Builder|Factory)") || method.matches("wrap\\w*");
    }

    /** Whether a {@code DataSource} hands out the connection of Spring's transaction. */
    public static boolean isAwarePool(String type) {
        return type.equals("org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy");
    }

    /** Whether a library joins Spring's transaction only on such a {@code DataSource}. */
    public static boolean needsAwarePool(String type) {
        return type.startsWith("org.jooq.");
    }

    /** Whether a method or constructor of that library decides where its connections come from. */
    public static boolean createsContext(String type, String method) {
        return (type.equals("org.jooq.impl.DSL") && method.equals("using"))
                || (type.startsWith("org.jooq.impl.Default") && method.equals("<init>"));
    }

    /** Whether a bean of this type replaces a part of Boot's configuration of that library. */
    public static boolean configuresContext(String type) {
        return type.matches("org\\.jooq\\..*(Configuration|ConnectionProvider)");
    }

    public static boolean setsPool(String method) {
        return method.equals("setDataSource") || method.equals("dataSource");
    }

    /** Whether the pool of an object of this type decides in which transaction statements run. */
    public static boolean takesPool(String type) {
        return type.matches(".*(SessionFactory|EntityManagerFactory|TransactionManager|JdbcTemplate|DaoSupport).*");
    }

    /** Whether a version of Spring reads a {@code @Transactional}. A wildcard import can leave its name unqualified. */
    public static boolean readsAnnotation(String type, boolean isSpring5) {
        return type.equals(TransactionApis.ANNOTATION)
                || type.startsWith(Frameworks.SPRING)
                || type.equals(isSpring5 ? JAVAX_ANNOTATION : "jakarta.transaction.Transactional");
    }

    /** Whether a method returns a bean as Spring would inject it. */
    public static boolean returnsProxy(String type, String method) {
        return type.startsWith(Frameworks.SPRING)
                && (method.equals("getBean")
                        || method.equals("currentProxy")
                        || (type.endsWith(".ObjectProvider") && method.equals("getObject")));
    }

    /** Whether a method creates an object by reflection, or takes one out of its proxy. */
    public static boolean returnsBareObject(String method) {
        return switch (method) {
            case "newInstance", "instantiateClass", "getSingletonTarget", "getTargetSource", "getTargetObject" -> true;
            default -> false;
        };
    }

    /**
     * Whether a class with this annotation, given by its simple name, returns the bean from each call of a bean method.
     */
    public static boolean interceptsBeanMethods(String annotation, Set<String> elements) {
        return Set.of("Configuration", "SpringBootApplication").contains(annotation)
                && !elements.contains("proxyBeanMethods");
    }

    /** Whether a type takes a bean only to print, measure, inspect or fill it, or as the source of an event. */
    public static boolean onlyDescribesBean(String type) {
        return DESCRIBES_BEAN.matches(type);
    }

    /** Whether Spring calls a synchronization's method of this name when the transaction has ended. */
    public static boolean followsTransaction(String method) {
        return method.equals("afterCommit") || method.equals("afterCompletion");
    }

    /** Whether a {@code @Transactional} is that of Jakarta or javax. */
    public static boolean isOfJta(String annotation) {
        return annotation.startsWith("jakarta.") || annotation.startsWith("javax.");
    }

    /** Whether an aspect's method with this annotation, given by its simple name, starts before the advised one. */
    public static boolean advisesBefore(String annotation) {
        return annotation.equals("Before") || annotation.equals("Around");
    }

    public static boolean advises(String annotation) {
        return advisesBefore(annotation)
                || annotation.equals("After")
                || annotation.equals("AfterReturning")
                || annotation.equals("AfterThrowing");
    }
}
