package dev.fencing.rule.context;

import dev.fencing.proof.claim.LeaseEvidence;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Collects facts about a claim table that only several statements together can show: whether deleting a row restarts
 * its epoch (because a claim inserts a constant epoch), and whether its lease column holds an expiry time or the time
 * of the last heartbeat.
 */
public final class ClaimTableEvidence {

    private final Set<TableName> constant = ConcurrentHashMap.newKeySet();
    private final Set<TableName> acceptedDeletes = ConcurrentHashMap.newKeySet();

    private final Map<TableName, Set<LeaseEvidence>> leases = new ConcurrentHashMap<>();

    /**
     * The kinds of lease that were assumed while checking statements. If later evidence contradicts one, the statements
     * are checked again.
     */
    private final Set<Assumption> assumed = ConcurrentHashMap.newKeySet();

    private record Assumption(ClaimTable declared, ClaimTable.LeaseKind kind) {}

    public void addEvidence(TableName table, Set<LeaseEvidence> evidence) {
        leases.computeIfAbsent(table, name -> ConcurrentHashMap.newKeySet()).addAll(evidence);
    }

    /**
     * Returns the kind of lease, expiry time or heartbeat, that the statements seen so far suggest. The answer is
     * recorded, so that {@link #needsSecondPass} notices if it changes.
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
        constant.add(table);
    }

    /**
     * Records a DELETE from a claim table. Returns whether it restarts the epoch, which it does if a claim seen so far
     * inserts a constant epoch.
     */
    public boolean addDelete(TableName table) {
        if (constant.contains(table)) {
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
        return !Collections.disjoint(constant, acceptedDeletes)
                || assumed.stream().anyMatch(each -> lease(each.declared()) != each.kind());
    }
}
