package dev.fencing.java.libraries;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How code selects or creates a connection pool. Annotations and types may be given by their simple names. */
public final class DataSources {

    public static final String POOL = "DataSource";

    public static final String SET_DEFAULT_TARGET = "setDefaultTargetDataSource";

    /** Hibernate calls this method for the tenant of a session. */
    public static final String TENANT_METHOD = "resolveCurrentTenantIdentifier";

    /** The name of each type with which Hibernate gives a tenant its own connections contains this. */
    public static final String TENANT_CONNECTIONS = "MultiTenantConnectionProvider";

    /** Spring or Hibernate calls these methods to choose the database of a connection. */
    public static final List<String> ROUTING_METHODS =
            List.of("determineCurrentLookupKey", "determineTargetDataSource", TENANT_METHOD);

    /** The annotation with which dynamic-datasource selects a pool. */
    public static final String DYNAMIC_ANNOTATION = "com.baomidou.dynamic.datasource.annotation.DS";

    public static final String DYNAMIC_KEY = "DynamicDataSourceContextHolder";

    /** Its primary pool, unless a setting names another. */
    public static final String DYNAMIC_PRIMARY = "master";

    private static final Set<String> WRAPPERS = Set.of(
            "SingleConnectionDataSource",
            "TransactionAwareDataSourceProxy",
            "LazyConnectionDataSourceProxy",
            "DelegatingDataSource");

    private static final Set<String> FACTORIES = Set.of(
            "DriverManager", "DataSourceBuilder", "DataSourceProperties", "EmbeddedDatabaseBuilder", "Persistence");

    /** The beans that Spring Boot creates on the application's own pool. */
    private static final Set<String> DEFAULT_BEANS = Set.of(
            "dataSource",
            "jdbcTemplate",
            "namedParameterJdbcTemplate",
            "jdbcClient",
            "dslContext",
            "entityManagerFactory",
            "sqlSessionFactory",
            "sqlSessionTemplate",
            "default");

    private static final Set<String> PROVIDERS = Set.of("Optional", "ObjectProvider", "ObjectFactory", "Provider");

    /** Without a class path, a wildcard import hides the packages of these annotations. */
    private static final Set<String> NEUTRAL =
            Set.of("Lazy", "Getter", "Setter", "Retention", "Target", "Documented", "Inherited");

    private DataSources() {}

    /** Returns the element in which an annotation names the bean or persistence unit to inject. */
    public static Optional<String> qualifier(String annotation) {
        return switch (annotation) {
            case "Qualifier", "Named" -> Optional.of("value");
            case "Resource" -> Optional.of("name");
            case "PersistenceContext", "PersistenceUnit" -> Optional.of("unitName");
            default -> Optional.empty();
        };
    }

    public static boolean isDefaultBean(String name) {
        return DEFAULT_BEANS.contains(name);
    }

    /** Returns the name of the bean of a type that Boot creates, if it creates one. */
    public static Optional<String> defaultBean(String type) {
        return DEFAULT_BEANS.stream()
                .filter(name -> provides(Character.toUpperCase(name.charAt(0)) + name.substring(1), type))
                .findFirst();
    }

    /** Whether a bean with this annotation is injected where no qualifier selects another. */
    public static boolean isPrimary(String annotation) {
        return annotation.equals("Primary");
    }

    /** Whether an annotation is known to select no bean, even if its declaration is not on the class path. */
    public static boolean selectsNoBean(String annotation) {
        return Stream.of("java.", "kotlin.", "lombok.").anyMatch(annotation::startsWith)
                || BackgroundWork.isInert(LibraryTypes.simple(annotation))
                || NEUTRAL.contains(LibraryTypes.simple(annotation));
    }

    /** Whether an annotation injects the value of an expression, which may be any bean. */
    public static boolean injectsExpression(String annotation) {
        return annotation.equals("Value");
    }

    public static boolean injectsPersistence(String annotation) {
        return annotation.equals("PersistenceContext") || annotation.equals("PersistenceUnit");
    }

    /** Returns the name that Spring gives to the bean of a class, given by its simple name. */
    public static String beanName(String type) {
        boolean isAcronym = type.length() > 1 && Character.isUpperCase(type.charAt(1));
        return isAcronym ? type : Character.toLowerCase(type.charAt(0)) + type.substring(1);
    }

    /**
     * Whether a bean of one type is injected as another, as far as their names show. A template implements its
     * operations, and a {@code FactoryBean} stands for the factory that it makes.
     */
    public static boolean provides(String bean, String type) {
        String given = LibraryTypes.simple(bean);
        String wanted = LibraryTypes.simple(type);
        return given.equals(wanted)
                || given.equals(wanted.replace("Operations", "Template"))
                || (wanted.endsWith("Factory") && given.endsWith(wanted + "Bean"));
    }

    /** Returns the type of the bean on which Boot builds a client, if the application declares no such client. */
    public static Optional<String> builtOn(String type) {
        return switch (LibraryTypes.simple(type)) {
            case "JdbcClient" -> Optional.of("NamedParameterJdbcTemplate");
            case "NamedParameterJdbcTemplate", "NamedParameterJdbcOperations" -> Optional.of("JdbcTemplate");
            case "EntityManager" -> Optional.of("EntityManagerFactory");
            case "SqlSession", "SqlSessionTemplate" -> Optional.of("SqlSessionFactory");
            case "DSLContext", "DslContext" -> Optional.of("ConnectionProvider");
            default -> Optional.empty();
        };
    }

    /** Whether the objects of a library's type are a pool, or may use one. */
    public static boolean isClient(String type) {
        return !providesBean(type)
                && (mayCarryPool(type)
                        || builtOn(type).isPresent()
                        || LibraryTypes.simple(type).equals("Jdbi"));
    }

    /** Whether a type is one of Spring's own clients for JDBC. */
    public static boolean isJdbcClient(String type) {
        return LibraryTypes.simple(type).matches("(NamedParameter)?Jdbc(Template|Operations|Client)");
    }

    /** Whether Spring fills an object of this type with the one bean that a field of its argument's type would get. */
    public static boolean providesBean(String type) {
        return PROVIDERS.contains(LibraryTypes.simple(type));
    }

    /** Whether a method of a provider gives that bean. The others list all beans of the type. */
    public static boolean asksForOneBean(String method) {
        return method.startsWith("get") || method.startsWith("if");
    }

    public static boolean isWrapper(String type) {
        return WRAPPERS.contains(LibraryTypes.simple(type));
    }

    public static boolean isJndiFactory(String type) {
        return LibraryTypes.simple(type).equals("JndiObjectFactoryBean");
    }

    public static boolean isPool(String type) {
        return type.endsWith("DataSource") && !isWrapper(type);
    }

    /** Whether a method returns a pool or a connection that bypasses the application's {@code DataSource}. */
    public static boolean bypasses(String type, String method) {
        return FACTORIES.contains(LibraryTypes.simple(type))
                || method.equals("getTargetDataSource")
                || (LibraryTypes.simple(type).equals("Connection") && method.equals("unwrap"))
                || (isPool(type) && (method.equals("unwrap") || method.equals("pool")));
    }

    /** Whether a method gives a template, a DAO or the factory of some sessions its pool. */
    public static boolean setsPool(String method) {
        return SpringTransactions.setsPool(method)
                || method.equals("setJdbcTemplate")
                || method.equals("setSqlSessionFactory")
                || method.equals("setSqlSessionTemplate");
    }

    /** Whether a bean with this annotation exists only in some deployments. */
    public static boolean isCondition(String annotation) {
        return annotation.equals("Profile") || annotation.startsWith("Conditional");
    }

    public static boolean asksForReadOnly(String method) {
        return method.equals("readOnly")
                || method.equals("isReadOnly")
                || method.equals("isCurrentTransactionReadOnly");
    }

    public static boolean injectsByName(String annotation) {
        return annotation.equals("Resource");
    }

    public static boolean looksUpBean(String method) {
        return method.equals("getBean") || method.equals("getBeanProvider") || looksUpAll(method);
    }

    public static boolean looksUpAll(String method) {
        return method.equals("getBeansOfType");
    }

    /** Whether a static method opens its own connections when it is given a URL. */
    public static boolean connects(String method) {
        return method.equals("create") || method.equals("open") || method.equals("using");
    }

    /** Whether an argument of this type may decide which pool a library's object uses. */
    public static boolean mayCarryPool(String type) {
        return type.matches(".*(?:DataSource\\w*|Connection|Template|Operations|Factory|Configuration|Provider)");
    }

    /** Whether an object of this type keeps the connection that it was given when it was opened. */
    public static boolean holdsConnection(String type) {
        return TransactionApis.isSession(type) || type.endsWith("Statement");
    }

    /** Whether a type's transactions are not made of JDBC commits on the calling thread. */
    public static boolean isReactive(String type) {
        return type.contains(".reactive.") || type.contains(".r2dbc.") || type.startsWith("io.vertx.");
    }
}
