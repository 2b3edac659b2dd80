package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.PostgreSqlDriver;
import dev.fencing.runtime.internal.jdbc.Trait;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Sends a statement's write, if it returns only a count, in one string with statements of the wrapper. That needs a
 * second statement of the driver, so this keeps the parameters, and afterwards the result. Only {@link #cancel} is
 * thread-safe.
 */
final class CountingWrite {

    /** SQL that begins a transaction, in exactly two statements, or that ends it. */
    record Part(String sql, List<Object> parameters) {}

    /** @param arguments null if one of them may change, or can be read only once */
    private record Setter(Method method, @Nullable List<@Nullable Object> arguments) {}

    private static final Set<Class<?>> VALUES = Set.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigDecimal.class,
            String.class,
            UUID.class);

    /** With these tokens, the statement may return rows, or its parameters cannot be counted. */
    private static final Set<String> OBSTACLES = Set.of("returning", "$", "{", SqlTokens.DOUBT);

    private final Statement target;
    private final Map<Integer, Setter> setters = new TreeMap<>();
    private String sql = "";
    private int placeholders = -1;
    private boolean isCounted;
    private volatile @Nullable Statement running;
    private @Nullable SQLWarning warnings;
    private long count;

    CountingWrite(Statement target) {
        this.target = target;
    }

    /** Notes a call on the statement that has succeeded. */
    void after(Method method, Object[] arguments) {
        switch (method.getName()) {
            case "clearParameters" -> setters.clear();
            case "clearWarnings" -> warnings = null;
            case "getMoreResults" -> count = -1;
            default -> {
                if (method.getDeclaringClass() == PreparedStatement.class
                        && method.getName().startsWith("set")) {
                    setters.put((Integer) arguments[0], new Setter(method, copyOf(arguments)));
                }
            }
        }
    }

    /** Chooses the write that {@link #send} sends. */
    void use(String text) {
        isCounted &= text.equals(sql);
        sql = text;
    }

    /** Whether the application would get the same as from its own statement. */
    boolean canBeSent(Connection connection, Dialect dialect) throws SQLException {
        if (!dialect.has(Trait.PIPELINES) || target.isClosed() || !PostgreSqlDriver.commitsAtOnce(connection)) {
            return false;
        }
        if (!isCounted) {
            List<String> tokens = SqlTokens.of(sql, dialect);
            boolean isPlain = Collections.disjoint(tokens, OBSTACLES)
                    && Collections.indexOfSubList(tokens, List.of("?", "?")) < 0
                    && tokens.get(0).matches("insert|update|delete|merge")
                    && Collections.frequency(tokens, "(") == Collections.frequency(tokens, ")");
            placeholders = isPlain ? Collections.frequency(tokens, "?") : -1;
            isCounted = true;
        }
        return setters.size() == placeholders
                && setters.values().stream().allMatch(setter -> setter.arguments() != null);
    }

    /** Sends the write between the two parts. If that fails, no transaction is left open. */
    void send(Session session, Part before, Part after) throws SQLException {
        Connection connection = session.connection();
        // The line break ends a comment.
        try (PreparedStatement all = connection.prepareStatement(before.sql() + ";" + sql + "\n;" + after.sql())) {
            Jdbc.bind(all, before.parameters().toArray());
            int offset = before.parameters().size();
            for (Map.Entry<Integer, Setter> setter : setters.entrySet()) {
                Object[] arguments =
                        Objects.requireNonNull(setter.getValue().arguments()).toArray();
                arguments[0] = setter.getKey() + offset;
                Proxies.call(all, setter.getValue().method(), arguments);
            }
            for (int i = 0; i < after.parameters().size(); i++) {
                all.setObject(offset + placeholders + i + 1, after.parameters().get(i));
            }
            all.setQueryTimeout(target.getQueryTimeout());
            execute(all);
        } catch (SQLException failure) {
            session.reset(() -> {
                if (!connection.isClosed() && session.hasBegun()) {
                    session.rollBack();
                }
            });
            throw failure;
        }
    }

    long count() {
        return count;
    }

    @Nullable
    SQLWarning warnings() {
        return warnings;
    }

    void cancel() throws SQLException {
        Statement statement = running;
        if (statement != null) {
            statement.cancel();
        }
    }

    private void execute(PreparedStatement all) throws SQLException {
        count = -1;
        warnings = null;
        running = all;
        try {
            all.execute();
        } finally {
            running = null;
            warnings = all.isClosed() ? null : all.getWarnings();
        }
        all.getMoreResults();
        all.getMoreResults();
        count = all.getLargeUpdateCount();
    }

    @SuppressWarnings("JavaUtilDate") // JDBC's own types for times extend it.
    private static @Nullable List<@Nullable Object> copyOf(Object[] arguments) {
        Object[] copy = arguments.clone();
        for (int i = 1; i < copy.length; i++) {
            Object value = copy[i];
            if (value instanceof byte[] bytes) {
                copy[i] = bytes.clone();
            } else if (value instanceof Date date) {
                copy[i] = date.clone();
            } else if (value instanceof Calendar calendar) {
                copy[i] = calendar.clone();
            } else if (value != null && !VALUES.contains(value.getClass()) && !(value instanceof Temporal)) {
                return null;
            }
        }
        return Arrays.asList(copy);
    }
}
