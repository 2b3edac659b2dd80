package dev.fencing.runtime.internal.renewal;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.NetworkTimeout;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** The source of a keeper's renewal connections. */
public interface RenewalConnections {

    /**
     * Runs the work on a connection in auto-commit mode.
     *
     * @param timeout how long to wait for a connection
     * @param seconds the network timeout
     */
    <T> T use(Duration timeout, int seconds, Jdbc.Work<T> work) throws SQLException;

    /** Called before each handler starts. May wait briefly for the pool. */
    default void prepare() {}

    /** Called after each handler. */
    default void finished() {}

    /** Called periodically. Releases the connections that no running handler needs, and replaces a missing one. */
    default void releaseIfIdle() {}

    /** Borrows a connection for each renewal, from a pool that handlers do not use up. */
    record Dedicated(DataSource dataSource) implements RenewalConnections {
        @Override
        public <T> T use(Duration timeout, int seconds, Jdbc.Work<T> work) throws SQLException {
            return OwnWork.inOwnStatement(dataSource, connection -> NetworkTimeout.within(connection, seconds, work));
        }
    }
}
