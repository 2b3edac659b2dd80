package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A statement on its way to the database.
 *
 * @param values all that it is given
 */
public record SiteExecution(
        Frame frame,
        Span root,
        Span at,
        ConnectionId connection,
        Set<Site> sites,
        TrackedValue values,
        List<StatementRole> roles) {

    /** A write that takes no value from a claim belongs to that of its loop, or else to any that the code has. */
    public Set<ClaimId> claimsIn(State state) {
        if (!values.claims().isEmpty()) {
            return values.claims();
        }
        Set<ClaimId> all = frame.scope()
                .element()
                .map(Set::of)
                .orElseGet(() -> Stream.concat(
                                frame.call().self().claims().stream(),
                                state.values().claimsOfVariables())
                        .filter(claim -> !claim.equals(ClaimId.EARLIER))
                        .collect(Collectors.toSet()));
        return all.isEmpty() ? Set.of(ClaimId.EARLIER) : all;
    }
}
