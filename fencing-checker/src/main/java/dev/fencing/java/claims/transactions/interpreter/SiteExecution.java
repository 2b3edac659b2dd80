package dev.fencing.code.commit.interpreter;

import dev.fencing.code.commit.state.ClaimId;
import dev.fencing.code.commit.state.ConnectionId;
import dev.fencing.code.commit.state.Frame;
import dev.fencing.code.commit.state.Site;
import dev.fencing.code.commit.state.State;
import dev.fencing.code.commit.state.Tracked;
import dev.fencing.code.tree.Span;
import dev.fencing.rule.check.StatementRole;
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
        Tracked values,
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
