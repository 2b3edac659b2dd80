package dev.fencing.runtime.internal.rows;

import dev.fencing.runtime.FencingToken;
import dev.fencing.runtime.internal.jdbc.Dialect;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parameter values for one execution of a fenced statement, from the caller and from the token. */
public final class Bindings {

    private final NamedSql statement;
    private final Set<String> parameters;
    private final FencingToken token;
    private final Map<String, @Nullable Object> values = new HashMap<>();

    public Bindings(NamedSql statement, Set<String> parameters, FencingToken token) {
        this.statement = statement;
        this.parameters = parameters;
        this.token = token;
    }

    public void set(String name, @Nullable Object value) {
        if (name.equals(NamedSql.EPOCH) || name.equals(NamedSql.JOB)) {
            throw new IllegalArgumentException(":" + name + " is bound from the token. Do not set it.");
        }
        if (!parameters.contains(name)) {
            throw new IllegalArgumentException("The statement has no parameter :" + name + ": "
                    + statement.text().strip());
        }
        values.put(name, value);
    }

    public void requireAll() {
        if (values.size() < parameters.size()) {
            Set<String> missing = new HashSet<>(parameters);
            missing.removeAll(values.keySet());
            throw new IllegalStateException("The parameters " + missing + " are not set: "
                    + statement.text().strip());
        }
    }

    public void bind(PreparedStatement prepared, NamedSql sql, Dialect dialect) throws SQLException {
        int index = 1;
        for (String name : sql.names()) {
            Object value = switch (name) {
                case NamedSql.EPOCH -> token.epoch();
                case NamedSql.JOB -> token.jobId().value();
                default -> values.get(name);
            };
            prepared.setObject(index++, value == null ? null : dialect.bindable(value));
        }
    }

    public FencingToken token() {
        return token;
    }

    /** Returns the sequence number of this write within its claim. */
    public long sequence() {
        Object value = values.get(NamedSql.SEQUENCE);
        if (value instanceof Long || value instanceof Integer) {
            return ((Number) value).longValue();
        }
        throw new IllegalStateException(":seq must be a long or an int, not " + value + ".");
    }

    /** Describes the rows for a message, with the parameter values that select them. */
    public String describe(TargetRows rows) {
        StringBuilder text = new StringBuilder(rows.toString());
        for (String name : rows.lockingRead().names()) {
            Object value = name.equals(NamedSql.JOB) ? token.jobId() : values.get(name);
            text.append(text.indexOf(" [") < 0 ? " [" : ", ")
                    .append(name)
                    .append('=')
                    .append(value);
        }
        return text.indexOf(" [") < 0 ? text.toString() : text.append(']').toString();
    }
}
