package dev.fencing.runtime.internal.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import javax.sql.DataSource;

/** What JDBC does not say about a pool. The runtime depends on no pool, and so knows the common ones by name. */
public final class Pools {

    /** The pools that open their own connections. Any other {@code DataSource} may route by tenant. */
    private static final List<String> POOLS = List.of(
            "com.zaxxer.hikari.",
            "org.apache.tomcat.",
            "org.apache.commons.dbcp2.",
            "io.agroal.pool.",
            "com.mchange.v2.c3p0.",
            "com.alibaba.druid.pool.DruidDataSource",
            "oracle.ucp.");

    private static final List<String> SIZES =
            List.of("getMaximumPoolSize", "getMaxTotal", "getMaxActive", "getMaxPoolSize");

    private static final Set<String> DRIVERS = Set.of(
            "org.postgresql.jdbc.PgConnection",
            "com.mysql.cj.jdbc.ConnectionImpl",
            "org.mariadb.jdbc.Connection",
            "org.h2.jdbc.JdbcConnection");

    private static final ClassValue<Boolean> IS_POOL = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            try {
                // A subclass that overrides this method may route.
                String lender =
                        type.getMethod("getConnection").getDeclaringClass().getName();
                return POOLS.stream().anyMatch(lender::startsWith);
            } catch (NoSuchMethodException hiddenInNativeImage) {
                return false;
            }
        }
    };

    private Pools() {}

    /** Returns the pool that has lent a connection of this source, if it is known to serve a single database. */
    public static Optional<DataSource> lender(DataSource source, Connection connection) throws SQLException {
        return Jdbc.unwrap(connection, OwnConnection.Bypassable.class)
                .flatMap(OwnConnection.Bypassable::source)
                .or(() -> Optional.of(source))
                .filter(pool -> IS_POOL.get(pool.getClass()));
    }

    /** Returns how many connections the {@link #lender} may open, if it says so. */
    public static OptionalInt size(DataSource source, Connection connection) throws SQLException {
        Optional<DataSource> pool = lender(source, connection);
        for (String getter : pool.isEmpty() ? List.<String>of() : SIZES) {
            try {
                if (pool.get().getClass().getMethod(getter).invoke(pool.get()) instanceof Integer size && size > 0) {
                    return OptionalInt.of(size);
                }
            } catch (ReflectiveOperationException otherPool) {
                // Each pool has its own name for the size.
            }
        }
        return OptionalInt.empty();
    }

    /** Whether this is a driver's own connection, so that closing it ends its transaction and its waits. */
    public static boolean isUnpooled(Connection connection) {
        return DRIVERS.contains(connection.getClass().getName());
    }
}
