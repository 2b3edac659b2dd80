package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The database and schema of a connection. With a routing {@code DataSource}, they depend on the thread's tenant.
 *
 * @param url may contain a password, so it is never shown
 */
public record Route(
        @Nullable String url,
        @Nullable String catalog,
        @Nullable String schema) {

    /** Returns the route of a connection. Reading the schema takes a round trip on PostgreSQL. */
    public static Route of(Connection connection) throws SQLException {
        return of(connection, Optional.empty());
    }

    public static Route of(Connection connection, Optional<String> knownSchema) throws SQLException {
        String schema = knownSchema.isPresent() ? knownSchema.get() : connection.getSchema();
        return new Route(connection.getMetaData().getURL(), connection.getCatalog(), schema);
    }

    /** Whether the connection leads to the database in which the job table of this route is. */
    public boolean isReachedBy(Connection connection, JobSchema jobs) throws SQLException {
        String other;
        try {
            other = connection.getMetaData().getURL();
        } catch (SQLFeatureNotSupportedException otherDriver) {
            return false;
        }
        boolean isSameUrl = Objects.equals(url, other);
        if (!isSameUrl && (url == null || other == null || !withoutOptions(url).equals(withoutOptions(other)))) {
            return false;
        }
        // A qualified table is found from any catalog or schema. Otherwise the URL's options may select another schema.
        return jobs.name().contains(".")
                || (Objects.equals(catalog, connection.getCatalog())
                        && (isSameUrl || Objects.equals(schema, connection.getSchema())));
    }

    private static String withoutOptions(String url) {
        return url.split("[?;]", 2)[0];
    }

    @Override
    public String toString() {
        return schema == null ? String.valueOf(catalog) : catalog + "." + schema;
    }
}
