package dev.fencing.runtime.boot;

import dev.fencing.runtime.StartupCheck;
import dev.fencing.runtime.StartupFinding;
import dev.fencing.runtime.internal.jdbc.Identifier;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayList;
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
        Optional<String> ofHibernate =
                Optional.ofNullable(environment.getProperty(HIBERNATE_SCHEMA)).map(Identifier::unquoted);
        if (found.equals(Optional.of(name))) {
            List<String> own = new ArrayList<>(migrationSchemas);
            // Migrations without a configured schema create the table in the connection's, whatever Hibernate's is.
            if (properties.createLeaseTable() || !own.isEmpty()) {
                ofHibernate.ifPresent(own::add);
            }
            setup.foundOutside(name, own).ifPresent(LeaseTableChoice::warn);
        } else {
            found.ifPresent(table -> log(table, Stream.concat(migrationSchemas.stream(), ofHibernate.stream())));
        }
        return found;
    }

    private static void log(String table, Stream<String> ownSchemas) {
        String schema = Identifier.unquoted(table.substring(0, table.lastIndexOf('.')));
        if (ownSchemas.map(Identifier::unquoted).anyMatch(schema::equalsIgnoreCase)) {
            LOGGER.log(Level.INFO, "Using the lease table " + table + ".");
        } else {
            warn(table);
        }
    }

    private static void warn(String table) {
        LOGGER.log(
                Level.WARNING,
                "Using the lease table " + table + ", which is outside the service's own schema."
                        + " If another service or environment uses it too, each skips the jobs that the other has run."
                        + " To keep this table, set fencing.runtime.lease-table=" + table + "."
                        + " To change tables, stop all instances first, and then name the service's own schema in that property.");
    }
}
