package dev.fencing.rule.context;

import dev.fencing.proof.claim.LeaseEvidence;
import dev.fencing.table.ClaimTable;
import dev.fencing.table.TableName;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Collects the facts about a claim table that depend on several statements: whether its epoch restarts when a row is
 * deleted, and whether its lease is an expiry or a heartbeat.
 */
public final class ClaimTableEvidence {

    private final Set<TableName> constant = ConcurrentHashMap.newKeySet();
    private final Set<TableName> acceptedDeletes = ConcurrentHashMap.newKeySet();

    private final Map<TableName, Set<LeaseEvidence>> leases = new ConcurrentHashMap<>();

    /** The kinds of lease that earlier results assumed. */
    private final Set<Assumption> assumed = ConcurrentHashMap.newKeySet();

    private record Assumption(ClaimTable declared, ClaimTable.LeaseKind kind) {}

    public void addEvidence(TableName table, Set<LeaseEvidence> evidence) {
        leases.computeIfAbsent(table, name -> ConcurrentHashMap.newKeySet()).addAll(evidence);
    }

    /** Returns the kind of lease that the statements so far show, and records that a result depends on it. */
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

    /** Records a delete, and returns whether it is known so far to restart the epoch. */
    public boolean addDelete(TableName table) {
        if (constant.contains(table)) {
            return true;
        }
        acceptedDeletes.add(table);
        return false;
    }

    /** Whether later evidence changes the result of a statement that was already checked. */
    public boolean needsSecondPass() {
        return !Collections.disjoint(constant, acceptedDeletes)
                || assumed.stream().anyMatch(each -> lease(each.declared()) != each.kind());
    }
}
