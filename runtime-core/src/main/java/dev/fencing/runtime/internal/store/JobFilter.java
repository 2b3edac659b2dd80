package dev.fencing.runtime.internal.store;

import dev.fencing.runtime.internal.jdbc.Dialect;
import dev.fencing.runtime.internal.jdbc.Identifier;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restricts which due jobs are claimed.
 *
 * @param condition SQL that begins with AND, or is empty
 * @param values its parameters
 */
public record JobFilter(String condition, List<Object> values) {

    public static final JobFilter NONE = new JobFilter("", List.of());

    public JobFilter and(String column, List<Object> allowed) {
        if (allowed.isEmpty()) {
            throw new IllegalArgumentException("The filter on " + column + " needs at least one value.");
        }
        String placeholders = String.join(", ", Collections.nCopies(allowed.size(), "?"));
        return new JobFilter(
                condition + " AND " + Identifier.column(column) + " IN (" + placeholders + ")",
                Stream.concat(values.stream(), allowed.stream()).toList());
    }

    public String applyTo(String statement) {
        return statement.replace("{filter}", condition);
    }

    /** Returns the values in the types that the driver accepts. */
    public List<Object> parameters(Dialect dialect) {
        return values().stream().map(dialect::comparable).toList();
    }
}
