package dev.fencing.driver;

import dev.fencing.schema.Column;
import dev.fencing.schema.Schema;
import dev.fencing.schema.Table;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.Declarations;
import dev.fencing.table.TableOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Claim tables that have no such column as the checks know a claim by. Nothing is wrong with the tables, but claims
 * would be taken for other writes, and what is said of them would help nobody.
 */
final class ClaimColumns {

    private ClaimColumns() {}

    /**
     * What is to be said, each in a sentence or two.
     *
     * @param schema what the migrations leave, or what a database holds
     */
    static List<String> unknown(Declarations declarations, Schema schema) {
        List<String> said = new ArrayList<>();
        for (ClaimTable claims : declarations.claims()) {
            for (Table table : schema.tables(claims.name())) {
                if (table.columnsKnown()) {
                    missing(claims, table)
                            .ifPresent(sentence -> said.add(sentence + " Its columns are " + columns(table) + "."));
                }
            }
        }
        return said;
    }

    /** Many tables have no lease, and some have nothing else: only then may the status be left out. */
    private static Optional<String> missing(ClaimTable claims, Table table) {
        boolean hasLease = table.column(claims.leaseColumn()).isPresent();
        boolean isLeaseNamed = claims.hasLease()
                && (!claims.hasStatus() || !claims.leaseColumn().equals(TableOptions.LEASE_COLUMN));
        if (claims.hasStatus() && table.column(claims.statusColumn()).isEmpty() && !(hasLease && isLeaseNamed)) {
            return Optional.of(withoutStatus(claims, hasLease));
        }
        return hasLease || !isLeaseNamed
                ? Optional.empty()
                : Optional.of("The claim table " + claims.name() + " has no column " + claims.leaseColumn()
                        + ", by which a claim that has run out is known: declare the one that it has.");
    }

    private static String withoutStatus(ClaimTable claims, boolean hasLease) {
        return "The claim table " + claims.name() + " has no column " + claims.statusColumn()
                + ", by which its claims are known, so that they are not told from other writes. Name the column and what"
                + " it holds while a job is claimed: @ClaimTable(value = \"" + claims.name()
                + "\", statusColumn = \"…\", claimedStatuses = \"…\"" + (hasLease ? "" : ", leaseColumn = \"…\"")
                + "), or -Dfencing.claimTables=" + claims.name() + ":" + claims.epochColumn()
                + ":<status column>:<claimed status>:<lease column>.";
    }

    private static String columns(Table table) {
        return table.columns().stream().map(Column::name).collect(Collectors.joining(", "));
    }
}
