package dev.fencing.runtime.internal.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;

/** What PostgreSQL's driver knows about a connection. The runtime does not depend on it, and so uses reflection. */
public final class PostgreSqlDriver {

    private static final String CONNECTION = "org.postgresql.PGConnection";

    private static final ClassValue<Optional<Method>> PROCESS_ID = new ClassValue<>() {
        @Override
        protected Optional<Method> computeValue(Class<?> type) {
            try {
                return Optional.of(
                        Class.forName(CONNECTION, false, type.getClassLoader()).getMethod("getBackendPID"));
            } catch (ReflectiveOperationException otherDriver) {
                return Optional.empty();
            }
        }
    };

    private PostgreSqlDriver() {}

    /** Returns the process id that the driver got when it connected, or empty for another driver. */
    public static OptionalInt processId(Connection connection) throws SQLException {
        Optional<Method> method =
                PROCESS_ID.get(connection.getMetaData().getClass()).or(() -> PROCESS_ID.get(PostgreSqlDriver.class));
        Optional<?> driver = method.isEmpty()
                ? Optional.empty()
                : Jdbc.unwrap(connection, method.get().getDeclaringClass());
        try {
            return driver.isEmpty()
                    ? OptionalInt.empty()
                    : OptionalInt.of((Integer) method.get().invoke(driver.get()));
        } catch (ReflectiveOperationException e) {
            throw new SQLException("The driver did not give its process id.", e);
        }
    }

    /**
     * Whether sending COMMIT as SQL does what {@code commit()} would. A library between the wrapper and the driver may
     * defer or refuse commits, so only the driver's own connections and HikariCP's qualify.
     */
    public static boolean commitsAtOnce(Connection connection) throws SQLException {
        Connection below = connection.getClass().getName().startsWith("com.zaxxer.hikari.")
                ? connection.unwrap(Connection.class)
                : connection;
        return below.getClass().getName().equals("org.postgresql.jdbc.PgConnection");
    }
}
