package dev.fencing.sqlrules.context;

import dev.fencing.sql.proof.claim.LeaseEvidence;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.TableName;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Collects what no single statement shows about a claim table: whether its lease column holds an expiry time or the
 * time of the last heartbeat.
 */
public final class ClaimTableEvidence {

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

    /**
     * Whether the statements must be checked again, because a later statement contradicted what was assumed for an
     * earlier one.
     */
    public boolean needsSecondPass() {
        return assumed.stream().anyMatch(each -> lease(each.declared()) != each.kind());
    }
}
