package dev.fencing.rule.context;

import dev.fencing.table.TableName;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Collects, over several statements, the claim tables whose epoch restarts when a row is deleted. */
public final class EpochRestarts {

    private final Set<TableName> constant = ConcurrentHashMap.newKeySet();
    private final Set<TableName> acceptedDeletes = ConcurrentHashMap.newKeySet();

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

    /** Whether a delete was accepted before the claim that makes it wrong was seen. */
    public boolean needsSecondPass() {
        return !Collections.disjoint(constant, acceptedDeletes);
    }
}
