package dev.fencing.runtime;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restricts which due jobs are claimed.
 *
 * @param condition SQL that begins with AND, or is empty
 * @param values its parameters
 */
record JobFilter(String condition, List<Object> values) {

    static final JobFilter NONE = new JobFilter("", List.of());

    JobFilter and(String column, List<Object> allowed) {
        if (allowed.isEmpty()) {
            throw new IllegalArgumentException("The filter on " + column + " needs at least one value.");
        }
        String placeholders = String.join(", ", Collections.nCopies(allowed.size(), "?"));
        return new JobFilter(
                condition + " AND " + Identifier.column(column) + " IN (" + placeholders + ")",
                Stream.concat(values.stream(), allowed.stream()).toList());
    }

    String applyTo(String statement) {
        return statement.replace("{filter}", condition);
    }
}
