package dev.fencing.code.library;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** How code selects or creates a connection pool. Annotations and types may be given by their simple names. */
public final class DataSources {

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

    private static final Set<String> FACTORIES =
            Set.of("DriverManager", "DataSourceBuilder", "DataSourceProperties", "Persistence");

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

    /** Whether a bean with this annotation is injected where no qualifier selects another. */
    public static boolean isPrimary(String annotation) {
        return annotation.equals("Primary");
    }

    /** Whether a bean's type is the template that implements an interface of Spring, such as {@code JdbcOperations}. */
    public static boolean isTemplateOf(String bean, String type) {
        return LibraryTypes.simple(bean).equals(LibraryTypes.simple(type).replace("Operations", "Template"));
    }

    public static boolean isPool(String type) {
        return type.endsWith("DataSource") && !WRAPPERS.contains(LibraryTypes.simple(type));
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
        return method.equals("getBean");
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
        return Transactions.isSession(type) || type.endsWith("Statement");
    }

    /** Whether a type's transactions are not made of JDBC commits on the calling thread. */
    public static boolean isReactive(String type) {
        return type.contains(".reactive.") || type.contains(".r2dbc.") || type.startsWith("io.vertx.");
    }
}
