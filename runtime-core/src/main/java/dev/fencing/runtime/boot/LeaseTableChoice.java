package dev.fencing.runtime.boot;

import dev.fencing.runtime.StartupCheck;
import dev.fencing.runtime.StartupFinding;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Chooses the service's lease table. Two tables would be two arbiters, so it is always the one that running instances
 * of an earlier release may be using, even if they have only guessed it.
 */
final class LeaseTableChoice {

    private static final Logger LOGGER = System.getLogger(StartupCheck.class.getName());

    /** The properties that say in which schema migrations create their tables. */
    private static final List<String> MIGRATION_SCHEMAS =
            List.of("spring.flyway.default-schema", "spring.flyway.schemas", "spring.liquibase.default-schema");

    private static final String HIBERNATE_SCHEMA = "spring.jpa.properties.hibernate.default_schema";

    private LeaseTableChoice() {}

    /** Returns the table's name, or nothing if the service has none yet. */
    static Optional<String> find(DataSource pool, FencingProperties properties, Environment environment)
            throws SQLException {
        // Validate the name before it is used in SQL.
        String name = properties.table(properties.leaseTable()).name();
        Binder binder = Binder.get(environment);
        List<String> migrationSchemas = MIGRATION_SCHEMAS.stream()
                .flatMap(property -> binder.bind(property, Bindable.listOf(String.class)).orElseGet(List::of).stream())
                .toList();
        LeaseTableSetup setup = new LeaseTableSetup(pool);
        // Such an instance may be a reader, whose privileges say nothing about those of the workers.
        boolean runsWithoutPrivileges =
                properties.ignoredFindings().contains(StartupFinding.MissingPrivilege.class.getSimpleName());
        Optional<String> found =
                runsWithoutPrivileges ? setup.find(name, migrationSchemas) : setup.findUsable(name, migrationSchemas);
        found.filter(table -> !table.equals(name)).ifPresent(table -> log(table, migrationSchemas, environment));
        return found;
    }

    private static void log(String table, List<String> migrationSchemas, Environment environment) {
        String schema = Identifier.unquoted(table.substring(0, table.lastIndexOf('.')));
        boolean isOwn = Stream.concat(
                        migrationSchemas.stream(), Stream.ofNullable(environment.getProperty(HIBERNATE_SCHEMA)))
                .map(Identifier::unquoted)
                .anyMatch(schema::equalsIgnoreCase);
        if (isOwn) {
            LOGGER.log(Level.INFO, "Using the lease table " + table + ".");
            return;
        }
        LOGGER.log(
                Level.WARNING,
                "Using the lease table " + table + ", because the service's own schema has none."
                        + " If another service or environment uses it too, each skips the jobs that the other has run."
                        + " To keep this table, set fencing.runtime.lease-table=" + table + "."
                        + " To change tables, stop all instances first, and then name the service's own schema in that property.");
    }
}
