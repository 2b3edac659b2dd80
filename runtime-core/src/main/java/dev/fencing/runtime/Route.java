package dev.fencing.runtime;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The database and schema of a connection. With a routing {@code DataSource}, they depend on the thread's tenant.
 *
 * @param url may contain a password, so it is never shown
 */
record Route(
        @Nullable String url,
        @Nullable String catalog,
        @Nullable String schema) {

    /** Returns the route of a connection. Reading the schema takes a round trip on PostgreSQL. */
    static Route of(Connection connection) throws SQLException {
        return of(connection, Optional.empty());
    }

    static Route of(Connection connection, Optional<String> knownSchema) throws SQLException {
        String schema = knownSchema.isPresent() ? knownSchema.get() : connection.getSchema();
        return new Route(connection.getMetaData().getURL(), connection.getCatalog(), schema);
    }

    @Override
    public String toString() {
        return schema == null ? String.valueOf(catalog) : catalog + "." + schema;
    }
}
