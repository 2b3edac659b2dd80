package dev.fencing.runtime.boot;

import dev.fencing.runtime.JobAccess;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import dev.fencing.runtime.internal.jdbc.TableHome;
import dev.fencing.runtime.internal.store.NameRows;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Finds out whether a routing pool has a lease table for each tenant. One that only splits reads from writes has not.
 */
final class TenantTables {

    private TenantTables() {}

    /** The pools are asked in the background, so that one which is down delays neither the startup nor an operator. */
    static BooleanSupplier exist(LeaseKeeper keeper, @Nullable DataSource pool) {
        AtomicBoolean isFound = new AtomicBoolean();
        Thread search = new Thread(
                () -> isFound.set(
                        pool != null && hasSeveral(pool, JobAccess.names(keeper).rows())),
                "fencing-tenants");
        search.setDaemon(true);
        search.start();
        return () -> isFound.get() || JobAccess.renewals(keeper).routes().hasTenants();
    }

    private static boolean hasSeveral(DataSource pool, NameRows rows) {
        try {
            return pool.isWrapperFor(AbstractRoutingDataSource.class)
                    && Stream.concat(
                                            Stream.of(pool),
                                            pool
                                                    .unwrap(AbstractRoutingDataSource.class)
                                                    .getResolvedDataSources()
                                                    .values()
                                                    .stream())
                                    .flatMap(target -> writableTable(target, rows).stream())
                                    .map(home -> List.of(home.jobs(), home.server()))
                                    .distinct()
                                    .limit(2)
                                    .count()
                            == 2;
        } catch (SQLException | RuntimeException unknownPool) {
            return false;
        }
    }

    private static Optional<TableHome> writableTable(DataSource target, NameRows rows) {
        try {
            return Optional.of(OwnWork.inOwnStatement(target, rows::home))
                    .filter(home -> !home.server().orElseThrow().isReadOnly());
        } catch (SQLException | RuntimeException noLeaseTable) {
            return Optional.empty();
        }
    }
}
