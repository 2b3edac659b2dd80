package dev.fencing.runtime.boot;

import dev.fencing.runtime.UnsupportedDatabaseException;
import dev.fencing.runtime.internal.jdbc.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.util.ClassUtils;

/** Borrows a connection at startup, to find out what a pool leads to. */
final class DatabaseProbe {

    static final String SHARDING_SPHERE =
            "Fencing does not support ShardingSphere, which rewrites and routes the runtime's SQL."
                    + " Run the jobs on a DataSource that connects directly to the database.";

    private static final String SHARDING_CONNECTION =
            "org.apache.shardingsphere.driver.jdbc.core.connection.ShardingSphereConnection";

    /** Without this property, Druid waits for ever for a database that is down. */
    private static final String FAIL_FAST = "failFast";

    private DatabaseProbe() {}

    /** Throws if the database cannot be reached, or is not supported. */
    static void requireAnswer(DataSource pool) {
        BeanWrapper settings = new BeanWrapperImpl(pool);
        boolean waits = settings.isWritableProperty(FAIL_FAST)
                && settings.isReadableProperty(FAIL_FAST)
                && Boolean.FALSE.equals(settings.getPropertyValue(FAIL_FAST));
        if (waits) {
            settings.setPropertyValue(FAIL_FAST, true);
        }
        try (Connection connection = pool.getConnection()) {
            refuseMock(connection);
            var unused = Dialect.of(connection);
        } catch (SQLException e) {
            throw new UnusableDatabaseException("The database cannot be reached.", e);
        } catch (UnsupportedDatabaseException | UnusableDatabaseException e) {
            throw e;
        } catch (RuntimeException noTenant) {
            // StartupPool chooses a tenant for a routing pool, and throws for any other.
        } finally {
            if (waits) {
                settings.setPropertyValue(FAIL_FAST, false);
            }
        }
    }

    static void refuseMock(@Nullable Connection connection) throws SQLException {
        if (connection == null || connection.getMetaData() == null) {
            throw new UnusableDatabaseException(
                    "The DataSource is a mock. Remove it from the test, so that each @FencedJob is a plain call.",
                    null);
        }
    }

    static boolean isShardingSphere(DataSource pool) {
        if (!ClassUtils.isPresent(SHARDING_CONNECTION, null)) {
            return false;
        }
        try (Connection connection = pool.getConnection()) {
            return connection.isWrapperFor(ClassUtils.resolveClassName(SHARDING_CONNECTION, null));
        } catch (SQLException | RuntimeException reportedByStartupCheck) {
            return false;
        }
    }
}
