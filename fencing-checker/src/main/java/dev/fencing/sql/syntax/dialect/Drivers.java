package dev.fencing.sql.syntax.dialect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises JDBC and R2DBC drivers by the names of their artifacts. */
public final class Drivers {

    private static final Map<String, String> DATABASES = Map.ofEntries(
            Map.entry("postgresql", "postgresql"),
            Map.entry("r2dbc-postgresql", "postgresql"),
            Map.entry("mysql-connector-j", "mysql"),
            Map.entry("mysql-connector-java", "mysql"),
            Map.entry("r2dbc-mysql", "mysql"),
            Map.entry("mariadb-java-client", "mariadb"),
            Map.entry("r2dbc-mariadb", "mariadb"),
            Map.entry("h2", "h2"),
            Map.entry("mssql-jdbc", "sqlserver"),
            Map.entry("r2dbc-mssql", "sqlserver"),
            Map.entry("jtds", "sqlserver"),
            Map.entry("oracle-r2dbc", "oracle"),
            Map.entry("sqlite-jdbc", "sqlite"),
            Map.entry("jcc", "db2"));
    private static final Pattern ORACLE = Pattern.compile("ojdbc\\d+");
    private static final Pattern VERSION = Pattern.compile("(?:-\\d.*)?\\.jar$");

    private Drivers() {}

    /** Returns the database of a library, if that is a driver. Not every such database has a dialect. */
    public static Optional<String> database(String groupId, String artifactId) {
        // Testcontainers names its modules after the databases.
        if (groupId.equals("org.testcontainers")) {
            return Optional.empty();
        }
        return ORACLE.matcher(artifactId).matches()
                ? Optional.of("oracle")
                : Optional.ofNullable(DATABASES.get(artifactId));
    }

    /** Returns the databases whose drivers are among the jars with these paths. */
    public static List<String> among(Stream<String> jars) {
        return jars.map(jar -> jar.replace('\\', '/'))
                .filter(jar -> jar.endsWith(".jar") && !jar.replace('/', '.').contains(".org.testcontainers."))
                .map(jar ->
                        VERSION.matcher(jar.substring(jar.lastIndexOf('/') + 1)).replaceFirst(""))
                .flatMap(artifact -> database("", artifact).stream())
                .distinct()
                .sorted()
                .toList();
    }
}
