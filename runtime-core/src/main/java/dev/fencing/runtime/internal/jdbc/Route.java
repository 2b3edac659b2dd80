package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The way to the database and schema of a connection. With a routing {@code DataSource}, it depends on the thread's
 * tenant.
 *
 * @param pool see {@link Pools#lender}
 * @param url may contain a password, so it is never shown. A cluster's driver changes it with the current writer.
 */
public record Route(
        Optional<DataSource> pool,
        @Nullable String url,
        @Nullable String catalog,
        @Nullable String schema) {

    /** Returns the route of a connection of this source. Reading the schema takes a round trip on PostgreSQL. */
    public static Route of(DataSource source, Connection connection) throws SQLException {
        return of(source, connection, Optional.empty());
    }

    public static Route of(DataSource source, Connection connection, Optional<String> knownSchema) throws SQLException {
        String schema = knownSchema.isPresent() ? knownSchema.get() : connection.getSchema();
        return new Route(
                Pools.lender(source, connection), connection.getMetaData().getURL(), connection.getCatalog(), schema);
    }

    /** Returns the route of the connections that this thread gets from the source. */
    public static Route of(DataSource source) throws SQLException {
        return OwnWork.inOwnStatement(source, connection -> of(source, connection));
    }

    /** Whether both routes lead to the same tables. */
    public boolean leadsTo(Route other) {
        return ((pool.isPresent() && pool.equals(other.pool)) || Objects.equals(url, other.url))
                && Objects.equals(catalog, other.catalog)
                && Objects.equals(schema, other.schema);
    }

    @Override
    public String toString() {
        return schema == null ? String.valueOf(catalog) : catalog + "." + schema;
    }
}
