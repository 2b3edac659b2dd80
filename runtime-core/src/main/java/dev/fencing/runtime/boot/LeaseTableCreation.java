package dev.fencing.runtime.boot;

import dev.fencing.runtime.StartupCheck;
import dev.fencing.runtime.internal.jdbc.Failures;
import dev.fencing.runtime.internal.startup.LeaseTableSetup;
import dev.fencing.runtime.internal.startup.NewLeaseTable;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Carries out {@code fencing.runtime.create-lease-table}, where that can do no harm. */
final class LeaseTableCreation {

    private static final Logger LOGGER = System.getLogger(StartupCheck.class.getName());

    private LeaseTableCreation() {}

    /** Creates the missing table, or logs and returns a message that says why it has not. */
    static Optional<String> attempt(DataSource pool, FencingProperties properties, @Nullable ClassLoader loader)
            throws SQLException {
        String name = properties.leaseTable();
        int dot = name.indexOf('.');
        NewLeaseTable table = new NewLeaseTable(pool, dot < 0 ? Optional.empty() : Optional.of(name.substring(0, dot)));
        // A counter or a stored epoch may be ahead of the clock, and an epoch column may be too small for its time.
        if (properties.sharedCounter() != null || !properties.epochTables().isEmpty()) {
            return refuse("shared-counter or epoch-tables is set, and new epochs must fit the stored ones."
                    + " Create it with a migration or a script.");
        }
        // A misspelt schema does no such harm, because it does not exist and the statement fails.
        if (!name.substring(dot + 1).equals(LeaseTableSetup.SHIPPED_NAME)) {
            return refuse("lease-table is set to another name than " + LeaseTableSetup.SHIPPED_NAME
                    + ", and an instance with a misspelt name would run every job again."
                    + " Correct or remove that property, or create the table with a migration or a script.");
        }
        // Both tools leave a table of their own when they run, and Flyway refuses a schema that has only others.
        if ((ClassUtils.isPresent("org.flywaydb.core.Flyway", loader)
                        || ClassUtils.isPresent("liquibase.Liquibase", loader))
                && table.isSchemaEmpty()) {
            return refuse("Flyway or Liquibase has yet to migrate the empty schema. Run the migrations first.");
        }
        try {
            if (table.create()) {
                LOGGER.log(
                        Level.INFO,
                        "Created the lease table " + name + ". If there was one before, its"
                                + " intervals, pauses and unfinished runs are forgotten."
                                + " No instance of this service may still be using another lease table.");
            }
            return Optional.empty();
        } catch (SQLException e) {
            return refuse(
                    Failures.isDenied(e)
                            ? "the database user may not create it. Grant CREATE in the schema, or let its owner create"
                                    + " the table. If the service has another schema, as with hibernate.default_schema, set"
                                    + " fencing.runtime.lease-table=<schema>.fencing_lease. The database says: "
                                    + e.getMessage()
                            : "the statement failed. Start again, or create the table with a migration or a script."
                                    + " The database says: " + e.getMessage());
        }
    }

    private static Optional<String> refuse(String reason) {
        String message = "fencing.runtime.create-lease-table has not created the lease table, because " + reason;
        // The application may start all the same, with ignored-findings or in a test.
        LOGGER.log(Level.WARNING, message);
        return Optional.of(message);
    }
}
