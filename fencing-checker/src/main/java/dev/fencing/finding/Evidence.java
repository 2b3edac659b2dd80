package dev.fencing.finding;

import java.util.Optional;

/**
 * What connects a finding with other code and with other findings.
 *
 * @param paths the entry points and writes of a finding about who runs a write
 * @param indirection how its write reaches the table, unless that is direct
 * @param order the order of statements that shows it
 * @param related another place that its message names
 * @param causality how it follows from other findings
 */
public record Evidence(
        Optional<CallPaths> paths,
        Optional<Indirection> indirection,
        Optional<Interleaving> order,
        Optional<Interleaving.Step> related,
        Causality causality) {

    public static final Evidence NONE =
            new Evidence(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Causality.NONE);

    Evidence withPaths(CallPaths other) {
        return new Evidence(Optional.of(other), indirection, order, related, causality);
    }

    Evidence withIndirection(Optional<Indirection> other) {
        return new Evidence(paths, other, order, related, causality);
    }

    public Evidence withOrder(Optional<Interleaving> other) {
        return new Evidence(paths, indirection, other, related, causality);
    }

    Evidence withRelated(Optional<Interleaving.Step> other) {
        return new Evidence(paths, indirection, order, other, causality);
    }

    Evidence withCausality(Causality other) {
        return new Evidence(paths, indirection, order, related, other);
    }
}
