package dev.fencing.runtime.boot;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.PostgreSql;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import dev.fencing.runtime.internal.startup.SearchPath;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a lease table outside the service's own schemas. Another service or environment may use that table too, and
 * each would then skip the jobs that the other has run.
 *
 * @param table the lease table's name, which has no schema
 * @param configured the schemas of the migration tool and of Hibernate
 * @param ownsPublic whether PostgreSQL's {@code public} counts as the service's if its connections are in that schema.
 *     All connections are there by default, also those of services that keep their tables elsewhere.
 * @param isStated whether the user has set {@code lease-table}
 */
record OwnSchemas(String table, List<String> configured, boolean ownsPublic, boolean isStated) {

    private static final String PROPERTY = "fencing.runtime.lease-table=";

    /** Checks the table that has been found under this name, which has a schema unless connections reach it without. */
    void requireOwn(Connection connection, String found) throws SQLException {
        if (!found.equals(table)) {
            if (!isConfigured(Identifier.unquoted(found.substring(0, found.indexOf('.'))))) {
                throw refusal(connection, found, found);
            }
        } else if (Dialect.of(connection) instanceof PostgreSql) {
            SearchPath path = SearchPath.of(connection, table);
            if (path.ofTable().isPresent()) {
                requireOwn(connection, path.ofTable().get(), path.ofOtherTables());
            }
        }
    }

    /** Refuses to create a table that the next start would refuse. */
    void requireOwnForCreation(Connection connection) throws SQLException {
        if (Dialect.of(connection) instanceof PostgreSql && isSharedDefault(connection.getSchema())) {
            throw new ForeignLeaseTableException("fencing.runtime.create-lease-table would create public." + table
                    + ", which is outside the service's own schema. To create it, " + stepToOwnTable(connection));
        }
    }

    private void requireOwn(Connection connection, String schema, Optional<String> ofOtherTables) throws SQLException {
        boolean isOfConnection = schema.equals(connection.getSchema());
        if (isConfigured(schema) || (isOfConnection && !isSharedDefault(schema))) {
            return;
        }
        // As with "$user", public: the schemas before it are empty, so the service's SQL finds its tables in this one.
        if (configured.isEmpty() && ofOtherTables.equals(Optional.of(schema))) {
            return;
        }
        // If the property cannot name the schema, the table's name alone is all that the user can state.
        Optional<String> qualified = LeaseTableSetup.qualified(connection, schema, table);
        if (qualified.isEmpty() && isStated) {
            return;
        }
        // The name alone keeps each tenant in its own table, if the pool switches between schemas.
        throw refusal(connection, qualified.orElse(table), isOfConnection ? table : qualified.orElse(table));
    }

    private boolean isSharedDefault(@Nullable String schema) {
        return "public".equals(schema) && !isConfigured("public") && !ownsPublic && !isStated;
    }

    private boolean isConfigured(String schema) {
        return configured.stream().map(Identifier::unquoted).anyMatch(schema::equalsIgnoreCase);
    }

    private ForeignLeaseTableException refusal(Connection connection, String found, String toKeep) throws SQLException {
        return new ForeignLeaseTableException("The lease table " + found + " is outside the service's own schema."
                + " If another service or environment uses it too, each skips the jobs that the other has run."
                + " To keep this table, which running instances of this service use, set " + PROPERTY + toKeep + "."
                + " To give the service its own table, stop all its instances first, and then "
                + stepToOwnTable(connection));
    }

    private String stepToOwnTable(Connection connection) throws SQLException {
        List<String> existing = new ArrayList<>();
        try (ResultSet schemas = connection.getMetaData().getSchemas()) {
            while (schemas.next()) {
                existing.add(schemas.getString("TABLE_SCHEM"));
            }
        }
        List<String> names = configured.stream().map(Identifier::unquoted).toList();
        String own = LeaseTableSetup.firstOf(names, existing)
                .or(() -> names.stream().findFirst())
                .orElse(Objects.requireNonNullElse(connection.getSchema(), "your_schema"));
        return LeaseTableSetup.qualified(connection, own, table)
                .map(name -> "set " + PROPERTY + name + ". A migration or create-lease-table must create that table.")
                .orElse("create " + table + " in the schema " + own + ", and make that the connection's schema.");
    }
}
