package dev.fencing.runtime.boot;

import dev.fencing.runtime.StartupCheck;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import dev.fencing.runtime.internal.startup.StartupProblem;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Chooses the service's lease table. Two tables would be two arbiters, so it is always the one that running instances
 * of an earlier release may be using. If they have only guessed it, the user must confirm it.
 */
final class LeaseTableChoice {

    private static final Logger LOGGER = System.getLogger(StartupCheck.class.getName());

    /** The properties that say in which schema migrations create their tables. */
    private static final List<String> MIGRATION_SCHEMAS =
            List.of("spring.flyway.default-schema", "spring.flyway.schemas", "spring.liquibase.default-schema");

    private static final String HIBERNATE_SCHEMA = "spring.jpa.properties.hibernate.default_schema";

    private LeaseTableChoice() {}

    /**
     * Returns the table's name, or nothing if the service has none yet.
     *
     * @throws ForeignLeaseTableException if the table is outside the service's own schema
     */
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
                properties.ignoredFindings().contains(StartupProblem.MissingPrivilege.class.getSimpleName());
        Optional<String> found =
                runsWithoutPrivileges ? setup.find(name, migrationSchemas) : setup.findUsable(name, migrationSchemas);
        if (!name.contains(".")) {
            OwnSchemas own = ownSchemas(pool, properties, environment, migrationSchemas);
            OwnWork.inOwnStatement(pool, connection -> {
                if (found.isPresent()) {
                    own.requireOwn(connection, found.get());
                } else if (properties.createLeaseTable()) {
                    own.requireOwnForCreation(connection);
                }
                return true;
            });
        }
        found.filter(table -> !table.equals(name))
                .ifPresent(table -> LOGGER.log(Level.INFO, "Using the lease table " + table + "."));
        return found;
    }

    private static OwnSchemas ownSchemas(
            DataSource pool, FencingProperties properties, Environment environment, List<String> migrationSchemas) {
        List<String> configured = new ArrayList<>(migrationSchemas);
        Optional.ofNullable(environment.getProperty(HIBERNATE_SCHEMA))
                .filter(schema -> !schema.isBlank())
                .ifPresent(configured::add);
        // Migrations without a configured schema create the table in the connection's, whatever Hibernate's is.
        boolean isMigratedThere = migrationSchemas.isEmpty() && !properties.createLeaseTable();
        // The runtime itself creates a test's table there, and a routing pool's schemas belong to its tenants.
        boolean ownsPublic =
                configured.isEmpty() || isMigratedThere || TestSettings.allowFixtures(environment) || isRouting(pool);
        boolean isStated = Binder.get(environment)
                .bind("fencing.runtime.lease-table", String.class)
                .isBound();
        return new OwnSchemas(properties.leaseTable(), configured, ownsPublic, isStated);
    }

    private static boolean isRouting(DataSource pool) {
        try {
            return pool.isWrapperFor(AbstractRoutingDataSource.class);
        } catch (SQLException | RuntimeException unknownPool) {
            return false;
        }
    }
}
