package dev.fencing.runtime.internal.jdbc;

import dev.fencing.runtime.OutcomeUnknownException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Classifies a failure by the SQL exceptions among its causes, since libraries wrap them. */
public final class Failures {

    /**
     * The SQLSTATE prefixes after which a statement's outcome is unknown, in order: connection exception, operator
     * intervention (PostgreSQL), statement or session killed (MySQL), driver failover (MariaDB), and statement
     * completion unknown.
     */
    private static final List<String> UNKNOWN_OUTCOME_STATES = List.of("08", "57", "70", "25S03", "40003");

    /** MySQL gives this error only the general SQLSTATE. */
    private static final int SESSION_WAS_KILLED = 3169;

    private Failures() {}

    /** Whether the statement may have taken effect although it failed. */
    public static boolean mayHaveTakenEffect(Throwable failure) {
        return sqlCauses(failure)
                .anyMatch(cause -> cause.getSQLState() == null
                        || cause.getErrorCode() == SESSION_WAS_KILLED
                        || UNKNOWN_OUTCOME_STATES.stream().anyMatch(cause.getSQLState()::startsWith));
    }

    /** Whether a lock wait timed out: 55P03 on PostgreSQL, 1205 on MySQL and MariaDB, 50200 on H2. */
    public static boolean isLockTimeout(Throwable failure) {
        return sqlCauses(failure)
                .anyMatch(cause -> "55P03".equals(cause.getSQLState())
                        || cause.getErrorCode() == 1205
                        || cause.getErrorCode() == 50200);
    }

    /** Whether the database has rolled the transaction back because of a conflict with another. */
    public static boolean isRolledBack(Throwable failure) {
        return sqlCauses(failure).anyMatch(cause -> "40001".equals(cause.getSQLState()));
    }

    /**
     * Whether the user lacks a privilege: 42501 on PostgreSQL, 1044, 1142 or 1143 on MySQL and MariaDB, 90096 on H2.
     */
    public static boolean isDenied(SQLException failure) {
        return "42501".equals(failure.getSQLState())
                || Set.of(1044, 1142, 1143, 90096).contains(failure.getErrorCode());
    }

    /** Whether MySQL or MariaDB has refused a statement because the whole transaction is read-only. */
    public static boolean isReadOnlyTransaction(SQLException failure) {
        return failure.getErrorCode() == 1792;
    }

    /**
     * Whether MySQL or MariaDB keeps this session from a table and lets the transaction go on: for lack of a privilege,
     * after LOCK TABLES (1099, 1100), or on a read-only server (1290).
     */
    public static boolean isOutOfReach(SQLException failure) {
        return Set.of(1044, 1142, 1143, 1099, 1100, 1290).contains(failure.getErrorCode());
    }

    /** Whether PostgreSQL has refused the statement because an earlier one failed. It will not commit either. */
    public static boolean isAbortedTransaction(SQLException failure) {
        return "25P02".equals(failure.getSQLState());
    }

    public static boolean isOutcomeUnknown(Throwable failure) {
        return sqlCauses(failure).anyMatch(OutcomeUnknownException.class::isInstance);
    }

    /** Returns the failure and its causes, outermost first. */
    public static List<Throwable> causes(Throwable failure) {
        List<Throwable> causes = new ArrayList<>();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
            causes.add(cause);
        }
        return causes;
    }

    private static Stream<SQLException> sqlCauses(Throwable failure) {
        return causes(failure).stream().filter(SQLException.class::isInstance).map(SQLException.class::cast);
    }
}
