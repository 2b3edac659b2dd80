package dev.fencing.runtime.internal.jdbc;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What PostgreSQL's driver knows about a connection. The runtime does not depend on it, and so uses reflection. */
public final class PostgreSqlDriver {

    private static final String CONNECTION = "org.postgresql.PGConnection";

    /**
     * The context that a server adds if it logs the parameters of failed statements. The words before the first
     * parameter depend on the server's language. The context of a function would be a further line.
     */
    private static final Pattern BOUND_PARAMETERS =
            Pattern.compile("[^\\n$]*+(?:\\$\\d++ = (?:NULL|(?:'[^']*+')++)(?:, )?+)++");

    /** The methods of the driver's connection. */
    private record Api(Method processId) {
        Optional<?> driverOf(Connection connection) throws SQLException {
            return Jdbc.unwrap(connection, processId.getDeclaringClass());
        }
    }

    private static final ClassValue<Optional<Api>> API = new ClassValue<>() {
        @Override
        protected Optional<Api> computeValue(Class<?> type) {
            try {
                Class<?> driver = Class.forName(CONNECTION, false, type.getClassLoader());
                return Optional.of(new Api(driver.getMethod("getBackendPID")));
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
     * Whether the driver would prepare the statement again in auto-commit mode. The failure of a batch has no such
     * details, and a batch is gone once it has been sent. A failure with another context than the bound parameters
     * comes from a function that has begun to run.
     */
    public static boolean isOutdatedPlan(SQLException failure) {
        try {
            Object details =
                    failure.getClass().getMethod("getServerErrorMessage").invoke(failure);
            return details != null
                    && precedesExecution(
                            (String) details.getClass().getMethod("getWhere").invoke(details))
                    && ("26000".equals(failure.getSQLState())
                            || "RevalidateCachedQuery"
                                    .equals(details.getClass()
                                            .getMethod("getRoutine")
                                            .invoke(details)));
        } catch (ReflectiveOperationException noDetails) {
            return false;
        }
    }

    private static boolean precedesExecution(@Nullable String context) {
        return context == null || BOUND_PARAMETERS.matcher(context).matches();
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
