package dev.fencing.database;

import dev.fencing.guard.GuardTrigger;
import dev.fencing.sql.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads the triggers, routines, rules and views of one kind of database. */
sealed interface Catalogue permits PostgreSqlCatalogue, MySqlCatalogue, H2Catalogue, GenericJdbcCatalogue {

    static Catalogue of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName();
        return switch (product.toLowerCase(Locale.ROOT)) {
            case "postgresql" -> new PostgreSqlCatalogue();
            case "mariadb" -> new MySqlCatalogue("mariadb");
            case "mysql" -> new MySqlCatalogue("mysql");
            case "h2" -> new H2Catalogue();
            default -> new GenericJdbcCatalogue(product);
        };
    }

    /** The dialect of the definitions. */
    Dialect dialect();

    /** Returns the objects that may write a table or be an alias of one. */
    List<Definition> definitions(Connection connection) throws SQLException;

    /** Returns the objects that may write a table and cannot be read, each with the reason. */
    List<String> unread(Connection connection) throws SQLException;

    /** Returns the definitions in these schemas that the connection lacks the privileges to read. */
    default List<UnreadableDefinitions> unreadableDefinitions(Connection connection, Set<String> schemas)
            throws SQLException {
        return List.of();
    }

    /** Returns the name of a table's storage engine if that has no transactions. */
    default Optional<String> nonTransactionalEngine(Connection connection, LiveTable table) throws SQLException {
        return Optional.empty();
    }

    /** Returns a table's triggers, or empty if the user may not read them. */
    Optional<List<GuardTrigger>> triggers(Connection connection, LiveTable table) throws SQLException;
}
