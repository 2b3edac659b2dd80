package dev.fencing.java.flow.state;

import dev.fencing.java.libraries.Operation;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;

/**
 * A resolved call or method reference.
 *
 * @param owner the receiver's or the declaring type; empty if unknown
 * @param logs whether the call only logs or records a metric
 * @param passesClaim whether an argument is an epoch or token
 */
public record CallSite(
        String owner, Optional<Callee> callee, List<Operation> operations, boolean logs, boolean passesClaim) {

    public boolean is(Class<? extends Operation> kind) {
        return operations.stream().anyMatch(kind::isInstance);
    }
}
