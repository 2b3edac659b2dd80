package dev.fencing.runtime.boot;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.log.LogAccessor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Stands in for a pool that routes by tenant and has no default, and so gives the starting thread no connection. It
 * leads to one tenant while the runtime starts and checks its database, and to the routing pool from then on.
 */
final class StartupPool extends DelegatingDataSource {

    private volatile @Nullable DataSource tenant;

    private StartupPool(DataSource routing, DataSource tenant) {
        super(routing);
        this.tenant = tenant;
    }

    /** Returns nothing if the pool serves this thread. */
    static Optional<StartupPool> ifNeeded(DataSource pool) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            DatabaseProbe.refuseMock(connection); // a lazy proxy asks its pool only now
            return Optional.empty();
        } catch (RuntimeException noTenant) {
            if (!pool.isWrapperFor(AbstractRoutingDataSource.class)) {
                throw noTenant;
            }
            Map.Entry<Object, DataSource> first =
                    pool.unwrap(AbstractRoutingDataSource.class).getResolvedDataSources().entrySet().stream()
                            .min(Comparator.comparing(entry -> String.valueOf(entry.getKey())))
                            .orElseThrow(() -> new IllegalStateException(
                                    "Fencing must see a database at startup, but the routing DataSource has no tenant yet."
                                            + " Give it a tenant or a default whose database has the lease table.",
                                    noTenant));
            new LogAccessor(FencingAutoConfiguration.class)
                    .info("The DataSource has no default tenant. Checking the database of " + first.getKey() + ".");
            return Optional.of(new StartupPool(pool, first.getValue()));
        }
    }

    void started() {
        tenant = null;
    }

    @Override
    public Connection getConnection() throws SQLException {
        DataSource fixed = tenant;
        return fixed != null ? fixed.getConnection() : super.getConnection();
    }
}
