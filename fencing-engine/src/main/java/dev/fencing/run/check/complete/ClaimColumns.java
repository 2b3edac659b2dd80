package dev.fencing.run.check.complete;

import dev.fencing.run.config.FrontEnd;
import dev.fencing.run.config.FrontEnd.Option;
import dev.fencing.sql.schema.Column;
import dev.fencing.sql.schema.Schema;
import dev.fencing.sql.schema.Table;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Warns about claim tables that lack their declared status or lease column, because their claims would go unrecognised.
 */
public final class ClaimColumns {

    private ClaimColumns() {}

    /**
     * Returns the warnings.
     *
     * @param schema the schema after all migrations, or that of a live database
     */
    public static List<String> unknown(Declarations declarations, Schema schema, FrontEnd frontEnd) {
        List<String> said = new ArrayList<>();
        for (ClaimTable claims : declarations.claims()) {
            for (Table table : schema.tables(claims.name())) {
                if (table.columnsKnown()) {
                    missing(claims, table, frontEnd)
                            .ifPresent(sentence -> said.add(sentence + " Its columns are " + columns(table) + "."));
                }
            }
        }
        return said;
    }

    /** The lease column is optional. The status column may be missing only if a lease column is declared instead. */
    private static Optional<String> missing(ClaimTable claims, Table table, FrontEnd frontEnd) {
        boolean hasLease = table.column(claims.leaseColumn()).isPresent();
        boolean isLeaseNamed = claims.hasLease()
                && (!claims.hasStatus() || !claims.leaseColumn().equals(TableOptions.LEASE_COLUMN));
        if (claims.hasStatus() && table.column(claims.statusColumn()).isEmpty() && !(hasLease && isLeaseNamed)) {
            return Optional.of(withoutStatus(claims, hasLease, frontEnd));
        }
        return hasLease || !isLeaseNamed
                ? Optional.empty()
                : Optional.of("The claim table " + claims.name() + " has no column " + claims.leaseColumn()
                        + ": declare its lease column.");
    }

    private static String withoutStatus(ClaimTable claims, boolean hasLease, FrontEnd frontEnd) {
        return "The claim table " + claims.name() + " has no column " + claims.statusColumn()
                + ", so its claims are not recognised. Declare its status column and claimed statuses: @ClaimTable(value = \""
                + claims.name()
                + "\", statusColumn = \"…\", claimedStatuses = \"…\"" + (hasLease ? "" : ", leaseColumn = \"…\"")
                + "), or " + frontEnd.argument(Option.CLAIM_TABLES) + "=" + claims.name() + ":" + claims.epochColumn()
                + ":<status column>:<claimed status>:<lease column>.";
    }

    private static String columns(Table table) {
        return table.columns().stream().map(Column::name).collect(Collectors.joining(", "));
    }
}
