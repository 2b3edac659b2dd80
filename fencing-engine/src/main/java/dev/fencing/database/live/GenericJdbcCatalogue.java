package dev.fencing.database.live;

import dev.fencing.database.guards.GuardTrigger;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The fallback for databases other than PostgreSQL, MySQL, MariaDB and H2. It reads no triggers, routines or views; the
 * tables are still read, by {@link LiveTableReader}.
 */
record GenericJdbcCatalogue(String product) implements Catalogue {

    @Override
    public Dialect dialect() {
        return DialectNames.named(
                switch (product.toLowerCase(Locale.ROOT)) {
                    case "oracle" -> "oracle";
                    case "microsoft sql server" -> "sqlserver";
                    case "sqlite" -> "sqlite";
                    default -> "auto";
                });
    }

    @Override
    public List<LiveDefinition> definitions(Connection connection) {
        return List.of();
    }

    @Override
    public List<String> unread(Connection connection) {
        return List.of("the triggers, routines and views of " + product
                + " are not read from the database: let the build check their sources");
    }

    @Override
    public Optional<List<GuardTrigger>> triggers(Connection connection, LiveTable table) {
        return Optional.of(List.of());
    }
}
