package dev.fencing.database.live;

import dev.fencing.database.guards.GuardTrigger;
import dev.fencing.finding.Finding;
import dev.fencing.sql.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads the triggers, routines, rules and views from the system catalogue of one database product, such as H2. */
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

    /** Returns the SQL dialect in which this database prints its definitions. */
    Dialect dialect();

    /**
     * Returns the DDL of the objects that can write a table, such as triggers and routines, and of the views through
     * which it can be written.
     */
    List<LiveDefinition> definitions(Connection connection) throws SQLException;

    /** Returns a message for each object that may write a table but has no readable SQL, such as an H2 Java trigger. */
    default List<String> unread(Connection connection) throws SQLException {
        return List.of();
    }

    /**
     * Returns a finding for each group of database objects, such as all triggers, that the connected user lacks the
     * privileges to read.
     *
     * @param schemas the schemas that contain the declared tables
     */
    default List<Finding> unreadableDefinitions(Connection connection, Set<String> schemas) throws SQLException {
        return List.of();
    }

    /**
     * Returns the name of the table's storage engine if the engine cannot roll back, such as MyISAM; otherwise empty.
     */
    default Optional<String> nonTransactionalEngine(Connection connection, LiveTable table) throws SQLException {
        return Optional.empty();
    }

    /** Returns what is wrong with the accounts as which a table's guards run, or cannot be found out about them. */
    default List<Definers.Problem> definerProblems(Connection connection, LiveTable table) throws SQLException {
        return List.of();
    }

    /** Returns the schema in which a table's observing guards keep their records. */
    default String recordsSchema(Connection connection, LiveTable table) throws SQLException {
        return table.schema();
    }

    /** Returns what an observing guard counts, in the singular. */
    default String recordedUnit() {
        return "row";
    }

    /** Returns a table's triggers, or empty if the user may not read them. */
    Optional<List<GuardTrigger>> triggers(Connection connection, LiveTable table) throws SQLException;
}
