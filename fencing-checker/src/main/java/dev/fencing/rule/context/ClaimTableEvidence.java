package dev.fencing.rule.context;

import dev.fencing.proof.claim.LeaseEvidence;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Collects two facts about each claim table that no single statement shows. The first is whether a claim inserts a
 * constant epoch, such as 1; deleting a row then makes its epochs start again. The second is whether the lease column
 * holds an expiry time or the time of the last heartbeat.
 */
public final class ClaimTableEvidence {

    private final Set<TableName> withConstantEpoch = ConcurrentHashMap.newKeySet();
    private final Set<TableName> acceptedDeletes = ConcurrentHashMap.newKeySet();

    private final Map<TableName, Set<LeaseEvidence>> leases = new ConcurrentHashMap<>();

    /**
     * For each claim table, whether its lease column was assumed to hold an expiry time or a heartbeat. If a later
     * statement contradicts an assumption, all statements are checked again.
     */
    private final Set<Assumption> assumed = ConcurrentHashMap.newKeySet();

    private record Assumption(ClaimTable declared, ClaimTable.LeaseKind kind) {}

    public void addEvidence(TableName table, Set<LeaseEvidence> evidence) {
        leases.computeIfAbsent(table, name -> ConcurrentHashMap.newKeySet()).addAll(evidence);
    }

    /**
     * Returns whether the table's lease column holds an expiry time or a heartbeat, judging by the statements seen so
     * far. The answer is recorded, so that {@link #needsSecondPass} notices if later statements change it.
     */
    public ClaimTable.LeaseKind assumeLease(ClaimTable declared) {
        ClaimTable.LeaseKind kind = lease(declared);
        assumed.add(new Assumption(declared, kind));
        return kind;
    }

    private ClaimTable.LeaseKind lease(ClaimTable declared) {
        return LeaseEvidence.kindOf(declared, leases.getOrDefault(declared.name(), Set.of()));
    }

    public void addConstantClaim(TableName table) {
        withConstantEpoch.add(table);
    }

    /**
     * Records a DELETE from a claim table, and returns whether it resets the epoch. It does if a claim seen so far
     * inserts a constant epoch, because the next claim then recreates the row with an epoch that was already used.
     */
    public boolean addDelete(TableName table) {
        if (withConstantEpoch.contains(table)) {
            return true;
        }
        acceptedDeletes.add(table);
        return false;
    }

    /**
     * Whether the statements must be checked again, because a later statement contradicted what was assumed for an
     * earlier one.
     */
    public boolean needsSecondPass() {
        return !Collections.disjoint(withConstantEpoch, acceptedDeletes)
                || assumed.stream().anyMatch(each -> lease(each.declared()) != each.kind());
    }
}
