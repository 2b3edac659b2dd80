package dev.fencing.runtime.internal.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;

/** What PostgreSQL's driver knows about a connection. The runtime does not depend on it, and so uses reflection. */
public final class PostgreSqlDriver {

    private static final String CONNECTION = "org.postgresql.PGConnection";

    /** The methods of the driver's connection, and the value "always" of its option {@code autosave}. */
    private record Api(Method processId, Method getAutosave, Method setAutosave, Object always) {
        Optional<?> driverOf(Connection connection) throws SQLException {
            return Jdbc.unwrap(connection, processId.getDeclaringClass());
        }
    }

    private static final ClassValue<Optional<Api>> API = new ClassValue<>() {
        @Override
        protected Optional<Api> computeValue(Class<?> type) {
            try {
                Class<?> driver = Class.forName(CONNECTION, false, type.getClassLoader());
                Method getAutosave = driver.getMethod("getAutosave");
                Class<?> modes = getAutosave.getReturnType();
                return Optional.of(new Api(
                        driver.getMethod("getBackendPID"),
                        getAutosave,
                        driver.getMethod("setAutosave", modes),
                        modes.getField("ALWAYS").get(null)));
            } catch (ReflectiveOperationException otherDriver) {
                return Optional.empty();
            }
        }
    };

    private PostgreSqlDriver() {}

    /** Returns the process id that the driver got when it connected, or empty for another driver. */
    public static OptionalInt processId(Connection connection) throws SQLException {
        Optional<Api> api = api(connection);
        Optional<?> driver = api.isEmpty() ? Optional.empty() : api.get().driverOf(connection);
        return driver.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of((Integer) call(api.orElseThrow().processId(), driver.get()));
    }

    /**
     * Makes the driver send a savepoint with each statement, until the returned step is run. If the server refuses the
     * statement's outdated plan, the driver then prepares it again.
     */
    static Jdbc.Cleanup saveAlways(Connection connection) throws SQLException {
        Api api = api(connection).orElse(null);
        Object driver = api == null ? null : api.driverOf(connection).orElse(null);
        if (api == null || driver == null) {
            return () -> {};
        }
        Object original = call(api.getAutosave(), driver);
        call(api.setAutosave(), driver, api.always());
        return () -> call(api.setAutosave(), driver, original);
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

    private static Optional<Api> api(Connection connection) throws SQLException {
        return API.get(connection.getMetaData().getClass()).or(() -> API.get(PostgreSqlDriver.class));
    }

    private static Object call(Method method, Object driver, Object... arguments) throws SQLException {
        try {
            return method.invoke(driver, arguments);
        } catch (ReflectiveOperationException e) {
            throw new SQLException("The driver refused " + method.getName() + ".", e);
        }
    }
}
