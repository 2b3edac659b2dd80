package dev.fencing.testing;

import java.util.List;

/**
 * A table of the tested database.
 *
 * @param name its name in messages, with the schema unless that is the current one
 * @param sql its quoted name, with the schema
 */
record Table(
        String name,
        String schema,
        String simpleName,
        String sql,
        List<String> key,
        List<Column> columns,
        List<Reference> references) {

    /** A foreign key that refers to this table. All names but {@code from} and {@code targets} are quoted. */
    record Reference(String from, String table, List<String> columns, List<String> targets) {}

    boolean isNamed(String written) {
        return name.equalsIgnoreCase(written) || (schema + "." + simpleName).equalsIgnoreCase(written);
    }

    Column column(String named) {
        return columns.stream()
                .filter(each -> each.name().equals(named))
                .findFirst()
                .orElseThrow();
    }
}
