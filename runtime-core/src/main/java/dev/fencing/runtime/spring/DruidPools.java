package dev.fencing.runtime.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/** Names the uses of Druid under which jobs fail. These are warnings, because the rest of the application may work. */
final class DruidPools {

    private static final Logger LOGGER = System.getLogger(FencedJobs.class.getName());
    private static final String POOL = "com.alibaba.druid.pool.DruidDataSource";

    private DruidPools() {}

    static void warnOf(ConfigurableListableBeanFactory beans, DataSource pool, String name) {
        ClassLoader loader = beans.getBeanClassLoader();
        if (!ClassUtils.isPresent(POOL, loader) || TestFrameworks.isMock(pool)) {
            return;
        }
        try {
            Class<?> druid = ClassUtils.forName(POOL, loader);
            if (hasWall(pool, druid)) {
                LOGGER.log(
                        Level.WARNING,
                        "The pool " + name
                                + " has Druid's wall filter, which refuses Fencing's SQL. Jobs and @NonJobWriter"
                                + " calls on it can fail with \"sql injection violation\". Remove wall from its filters.");
            }
            Optional<String> user =
                    druid.isInstance(pool) ? PoolInjections.askingForClass(beans, pool, name) : Optional.empty();
            if (user.isPresent()) {
                LOGGER.log(
                        Level.WARNING,
                        "The bean " + user.get() + " injects the pool " + name
                                + " as DruidDataSource, whose own connections cannot"
                                + " be fenced. A job that calls getConnection() on that type throws. Inject javax.sql.DataSource.");
            }
        } catch (ReflectiveOperationException | SQLException | RuntimeException | LinkageError e) {
            LOGGER.log(Level.DEBUG, "The pool " + name + " could not be examined.", e);
        }
    }

    private static boolean hasWall(DataSource pool, Class<?> druid) throws ReflectiveOperationException, SQLException {
        if (pool instanceof AbstractRoutingDataSource router) {
            for (DataSource target : router.getResolvedDataSources().values()) {
                if (hasWall(target, druid)) {
                    return true;
                }
            }
        }
        if (!pool.isWrapperFor(druid)) {
            return false;
        }
        Class<?> wall = ClassUtils.forName("com.alibaba.druid.wall.WallFilter", druid.getClassLoader());
        for (Object filter : (List<?>) druid.getMethod("getProxyFilters").invoke(pool.unwrap(druid))) {
            // A wall that only logs its violations refuses nothing.
            if (wall.isInstance(filter)
                    && (Boolean) wall.getMethod("isThrowException").invoke(filter)) {
                return true;
            }
        }
        return false;
    }
}
