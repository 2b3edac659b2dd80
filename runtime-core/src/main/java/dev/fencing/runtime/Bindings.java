package dev.fencing.runtime;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parameter values for one execution of a fenced statement, from the caller and from the token. */
final class Bindings {

    private final NamedSql statement;
    private final Set<String> parameters;
    private final FencingToken token;
    private final Map<String, @Nullable Object> values = new HashMap<>();

    Bindings(FencedStatement statement, FencingToken token) {
        this(statement.sql(), statement.parameters(), token);
    }

    Bindings(NamedSql statement, Set<String> parameters, FencingToken token) {
        this.statement = statement;
        this.parameters = parameters;
        this.token = token;
    }

    void set(String name, @Nullable Object value) {
        if (name.equals(FencedStatement.EPOCH) || name.equals(FencedStatement.JOB)) {
            throw new IllegalArgumentException(":" + name + " is bound from the token. Do not set it.");
        }
        if (!parameters.contains(name)) {
            throw new IllegalArgumentException("The statement has no parameter :" + name + ": "
                    + statement.text().strip());
        }
        values.put(name, value);
    }

    void requireAll() {
        if (values.size() < parameters.size()) {
            Set<String> missing = new HashSet<>(parameters);
            missing.removeAll(values.keySet());
            throw new IllegalStateException("The parameters " + missing + " are not set: "
                    + statement.text().strip());
        }
    }

    void bind(PreparedStatement prepared, NamedSql sql, Dialect dialect) throws SQLException {
        int index = 1;
        for (String name : sql.names()) {
            Object value = switch (name) {
                case FencedStatement.EPOCH -> token.epoch();
                case FencedStatement.JOB -> token.jobId().value();
                default -> values.get(name);
            };
            prepared.setObject(index++, value == null ? null : dialect.bindable(value));
        }
    }

    FencingToken token() {
        return token;
    }

    /** Returns the sequence number of this write within its claim. */
    long sequence() {
        Object value = values.get(FencedStatement.SEQUENCE);
        if (value instanceof Long || value instanceof Integer) {
            return ((Number) value).longValue();
        }
        throw new IllegalStateException(":seq must be a long or an int, not " + value + ".");
    }

    /** Describes the rows for a message, with the parameter values that select them. */
    String describe(FencedRows rows) {
        StringBuilder text = new StringBuilder(rows.toString());
        for (String name : rows.lockingRead().names()) {
            Object value = name.equals(FencedStatement.JOB) ? token.jobId() : values.get(name);
            text.append(text.indexOf(" [") < 0 ? " [" : ", ")
                    .append(name)
                    .append('=')
                    .append(value);
        }
        return text.indexOf(" [") < 0 ? text.toString() : text.append(']').toString();
    }
}
