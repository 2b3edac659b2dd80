package dev.fencing.runtime.internal.startup;

import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Where a connection to PostgreSQL finds a table whose name has no schema.
 *
 * @param ofTable the schema in which it finds the lease table
 * @param ofOtherTables the first schema on the path that has any other table
 */
public record SearchPath(Optional<String> ofTable, Optional<String> ofOtherTables) {

    private static final String FIRST_SCHEMA = """
            SELECT schemaname FROM pg_tables
            WHERE schemaname = ANY (current_schemas(false)) AND tablename %s lower('%s')
            ORDER BY array_position(current_schemas(false), schemaname) LIMIT 1""";

    public static SearchPath of(Connection connection, String leaseTable) throws SQLException {
        String name = Identifier.column(leaseTable);
        List<String> ofTable = Jdbc.texts(connection, FIRST_SCHEMA.formatted("=", name));
        List<String> ofOthers = Jdbc.texts(connection, FIRST_SCHEMA.formatted("<>", name));
        return new SearchPath(ofTable.stream().findFirst(), ofOthers.stream().findFirst());
    }
}
