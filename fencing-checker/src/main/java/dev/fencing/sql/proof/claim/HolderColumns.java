package dev.fencing.sql.proof.claim;

import dev.fencing.sql.tables.ClaimTable;
import java.util.regex.Pattern;

/** Recognises the column in which a claim names its worker. */
public final class HolderColumns {

    /**
     * Matches the usual names of the column that names the worker holding a job, such as {@code worker_id} or
     * {@code locked_by}. Used only if the claim table does not declare that column.
     */
    private static final Pattern HOLDER_NAME = Pattern.compile(
            "((lease|lock|claim|current|assigned)_?)?(worker|owner|holder|keeper|leader|claimant|who)(_?(id|name))?"
                    + "|(locked|claimed|leased|held|owned|picked|taken|reserved|acquired)_?by|assigned_?to");

    private HolderColumns() {}

    public static boolean isOne(ClaimTable table, String column) {
        return table.holderColumn()
                .map(column::equals)
                .orElseGet(() -> HOLDER_NAME.matcher(column).matches());
    }
}
