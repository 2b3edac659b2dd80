package dev.fencing.sql.dialect;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises JDBC drivers by the names of their artifacts. */
public final class Drivers {

    private static final Map<String, String> DATABASES = Map.of(
            "postgresql",
            "postgresql",
            "mysql-connector-j",
            "mysql",
            "mysql-connector-java",
            "mysql",
            "mariadb-java-client",
            "mariadb",
            "h2",
            "h2",
            "mssql-jdbc",
            "sqlserver",
            "sqlite-jdbc",
            "sqlite",
            "jcc",
            "db2");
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
