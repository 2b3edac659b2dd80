package dev.fencing.database.guards;

import dev.fencing.database.guards.GuardedTable.Order;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the SQL conditions under which a guard refuses a write, for PostgreSQL, MySQL and MariaDB. */
final class RefusalConditions {

    /**
     * The SQL expressions that differ between databases.
     *
     * @param quoted quotes a column name
     * @param sessionEpoch reads the session variable in which a job states its epoch; {@code NULL} if it is not set
     * @param nonJob true if the session has declared itself a non-job writer; otherwise false or {@code NULL}
     * @param changed a format string for a column name, such as {@code NEW.%1$s IS DISTINCT FROM OLD.%1$s}, that is
     *     true if an update changes the column, even from or to {@code NULL}
     */
    record Syntax(UnaryOperator<String> quoted, String sessionEpoch, String nonJob, String changed) {}

    private final GuardedTable table;
    private final Syntax syntax;
    private final GuardVersion version;
    private final String epoch;
    private final Optional<String> sequence;

    RefusalConditions(GuardedTable table, Syntax syntax, GuardVersion version) {
        this.table = table;
        this.syntax = syntax;
        this.version = version;
        this.epoch = syntax.quoted().apply(table.exactEpoch());
        this.sequence = table.exactSequence().map(syntax.quoted());
    }

    String refused(RowEvent event) {
        String absent = syntax.sessionEpoch() + " IS NULL";
        if (table.order() == Order.TRANSACTION) {
            return caseByWriterKind("false", absent);
        }
        if (event == RowEvent.DELETE) {
            return caseByWriterKind(
                    "false",
                    absent + " OR " + syntax.sessionEpoch() + (table.order() == Order.STRICT ? " <= " : " < ") + "OLD."
                            + epoch);
        }
        String changed = Stream.concat(Stream.of(epoch), sequence.stream())
                .map(column -> syntax.changed().formatted(column))
                .collect(Collectors.joining(" OR "));
        return caseByWriterKind(changed, staleUpdate());
    }

    /**
     * Returns an SQL condition that is true if an update leaves the epoch unchanged ({@code NEW.epoch = OLD.epoch}).
     * The condition is false for non-job writers, which never change the epoch.
     */
    String sameEpoch() {
        return caseByWriterKind("false", compare(epoch, "="));
    }

    private String staleUpdate() {
        String lower = "NEW." + epoch + " IS NULL OR " + compare(epoch, "<");
        String equal = " OR " + compare(epoch, "=");
        if (table.order() == Order.STRICT) {
            return lower
                    + equal
                    + sequence.map(column -> " AND (NEW." + column + " IS NULL OR " + compare(column, "<=") + ")")
                            .orElse("");
        }
        return lower
                + sequence.map(column -> equal + " AND " + compare(column, "<")).orElse("");
    }

    private String caseByWriterKind(String nonJob, String job) {
        return version == GuardVersion.JOBS_ONLY || !table.isFenced()
                ? job
                : "CASE WHEN " + syntax.nonJob() + " THEN " + nonJob + "\n        ELSE " + job + " END";
    }

    private static String compare(String column, String operator) {
        return "NEW." + column + " " + operator + " OLD." + column;
    }
}
