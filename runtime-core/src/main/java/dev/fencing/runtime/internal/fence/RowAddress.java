package dev.fencing.runtime.internal.fence;

import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.store.JobStatements;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * How a transaction finds its job's row. Usually that is by the id. At SERIALIZABLE, PostgreSQL would then note a read
 * of the whole table or of an index page, and unrelated jobs would fail each other by completing. Such a transaction
 * therefore gets the row's physical address from another connection. The statements still compare the id and the epoch,
 * so an outdated address only costs a second attempt. Not thread-safe.
 */
final class RowAddress {
    private static final Logger LOGGER = System.getLogger("dev.fencing.runtime.FencingDataSource");
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** The planner would scan a small table even for a given address. */
    private static final String AVOID_SCANS = """
            SELECT set_config('fencing.seqscan', current_setting('enable_seqscan'), true),
                   set_config('enable_seqscan', 'off', true)""";

    private static final String RESTORE_SCANS =
            "SELECT set_config('enable_seqscan', current_setting('fencing.seqscan'), true)";

    /** Work with the statements that use the address. */
    interface Use {
        boolean run(JobStatements statements) throws SQLException;
    }

    private final HeldClaim claim;
    private final Connection transaction;
    private Optional<JobStatements> byAddress = Optional.empty();

    RowAddress(HeldClaim claim, Connection transaction) {
        this.claim = claim;
        this.transaction = transaction;
    }

    void lookUp() {
        try {
            byAddress = claim.execution()
                    .orElseThrow()
                    .onOtherConnection(TIMEOUT, this::read)
                    .map(claim.statements()::at);
        } catch (SQLException e) {
            LOGGER.log(Level.DEBUG, "The address of a job's row was not found, so its id is used.", e);
        }
    }

    /** Runs the work if the address is known, and returns its result. Otherwise returns false. */
    boolean use(Use work) throws SQLException {
        if (byAddress.isEmpty()) {
            return false;
        }
        Jdbc.execute(transaction, AVOID_SCANS);
        boolean result = work.run(byAddress.get());
        Jdbc.execute(transaction, RESTORE_SCANS);
        return result;
    }

    /** As {@link GuardedSql#attempt}, for a statement of {@link JobStatements}. */
    Optional<SQLException> tryRow(String statement, Object[] values, boolean commits) throws SQLException {
        JobStatements statements = byAddress.orElse(claim.statements());
        String guard = GuardedSql.requireRow(statements.sql(statement, claim.token()));
        return GuardedSql.attempt(
                transaction,
                claim.dialect(),
                byAddress.isEmpty() ? guard : AVOID_SCANS + "; " + guard + "; " + RESTORE_SCANS,
                commits,
                statements.parameters(claim.token(), values));
    }

    private Optional<String> read(Connection other) throws SQLException {
        try (PreparedStatement query =
                other.prepareStatement(claim.statements().sql("SELECT ctid FROM {jobs} WHERE {id} = ?"))) {
            Jdbc.bind(query, claim.dialect().bindable(claim.token().jobId().value()));
            try (ResultSet row = query.executeQuery()) {
                return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
            }
        }
    }
}
