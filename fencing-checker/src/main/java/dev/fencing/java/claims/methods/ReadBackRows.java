package dev.fencing.java.claims.methods;

import dev.fencing.java.claims.methods.ClaimPath.Outcome;
import dev.fencing.java.claims.methods.ValueOnPath.Candidate;
import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.claims.steps.KeyName;
import dev.fencing.java.claims.steps.KeyNames;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.sql.proof.claim.EpochQuery;
import dev.fencing.sql.proof.claim.RowKeys;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides for {@link WonClaims} whether a query returns only rows that the claim has changed.
 *
 * <pre>{@code
 * if (jobs.claim(id) == 0) return null;
 * return jobs.findById(id);     // the row that was claimed
 * // jobs.findRunning() could also return another worker's row
 * }</pre>
 *
 * <p>If a claim has changed the rows of all its keys, a query by the same keys can find no other.
 * {@link ClaimResultCheck} separately requires that no successor can change them in between. A query without any
 * condition is assumed to read a table with one row, if no key is declared or passed to the claim, and the method
 * returns one job.
 */
record ReadBackRows(MethodState body, ClaimSteps steps, List<ClaimSteps.Claim> claims, KeyNames names) {

    ValueOnPath valueOf(ClaimSteps.Read read, ClaimPath path) {
        Span at = read.call().span();
        Predicate<ClaimSteps.Claim> comesLater =
                claim -> at.end() < claim.call().span().end();
        if (claims.stream().allMatch(comesLater)) {
            // The query selects the jobs that the method will try to claim.
            return returnsMany() && !read.isSingle() ? Candidate.MANY : Candidate.ONE;
        }
        if (selectsByEpochOrTicket(read) || selectsWonKeys(read, path)) {
            // The query's own condition selects the won rows, so the result needs no count. It may be empty.
            return Plain.UNKNOWN;
        }
        if (path.outcome() == Outcome.NONE || path.lastOf(claims).anyMatch(comesLater)) {
            // After a lost claim, or in the next iteration, the row needs a claim of its own.
            return Candidate.ONE;
        }
        boolean hasUntriedKeys = selectsUntriedKeys(read, path);
        boolean isOfLastClaim = isOfLastClaim(read, path);
        return path.hasWon() && isOfLastClaim && !hasUntriedKeys ? Plain.WON : new ValueOnPath.OtherRows(at);
    }

    private boolean selectsByEpochOrTicket(ClaimSteps.Read read) {
        // A key with a counted epoch is not enough, because the winner stores the number that the loser expects.
        if (read.givenEpoch()
                && (read.keys().table().hasTicket() || read.keys().values().isEmpty())) {
            return true;
        }
        return claims.stream().anyMatch(claim -> !Collections.disjoint(claim.tickets(), read.tickets()));
    }

    /** Whether the keys come from a stream or variable that has only won ones, as in {@code findAllById(won)}. */
    private boolean selectsWonKeys(ClaimSteps.Read read, ClaimPath path) {
        BodySyntax syntax = body.syntax();
        if (syntax.isReference(read.call())
                && path.value().is(Plain.WON)
                && read.keys().selectsOneRow()) {
            return true;
        }
        int from = claims.get(0).call().span().end();
        int to = read.call().span().end();
        return syntax.nodes(Expression.Name.class)
                .filter(name -> name.span().start() >= from && name.span().end() <= to)
                .filter(name -> path.get(name.name()).is(Plain.WON)
                        || path.get(name.name()).is(Plain.EMPTY))
                .anyMatch(name -> KeyName.allIn(read.keys()).anyMatch(key -> key.covers(names.of(name))));
    }

    /**
     * A collection has the name of its elements, so its keys match the claim's even before a loop has tried all of
     * them.
     */
    private boolean selectsUntriedKeys(ClaimSteps.Read read, ClaimPath path) {
        return body.syntax()
                .nodes(Statement.Loop.class)
                .filter(loop -> read.keys().isList()
                        || !loop.span().contains(read.call().span()))
                .filter(loop -> ClaimFlow.hasUnvisitedElements(path, loop))
                .flatMap(loop -> loop.over().stream())
                .map(names::of)
                .anyMatch(over -> KeyName.allIn(read.keys()).anyMatch(key -> key.isRootedAt(over)));
    }

    private boolean isOfLastClaim(ClaimSteps.Read read, ClaimPath path) {
        if (read.query().kind() == EpochQuery.Kind.SESSION) {
            return path.lastOf(claims).allMatch(claim -> isLeftInSession(claim, read));
        }
        RowKeys keys = read.keys();
        boolean hasNoCondition = keys.values().isEmpty() && keys.conditions().isEmpty();
        boolean isOnlyRow = hasNoCondition
                && keys.table().declaredKey().isEmpty()
                && !returnsMany()
                && path.lastOf(claims)
                        .flatMap(claim -> KeyName.allIn(claim.keys()))
                        .allMatch(KeyName::isFixed);
        return isOnlyRow
                || (path.claim().isPresent() && path.lastOf(claims).allMatch(claim -> keys.isWithin(claim.keys())));
    }

    /**
     * Whether the value that the session remembers, such as {@code LAST_INSERT_ID()}, is still the epoch of a claim.
     */
    private boolean isLeftInSession(ClaimSteps.Claim claim, ClaimSteps.Read read) {
        if (claim.isBatch() || (returnsMany() && repeatsWithout(claim, read))) {
            // Each claim replaces the value of the one before it.
            return false;
        }
        if (!claim.inSession().containsAll(read.query().labels())) {
            // The query asks for a value that the claim does not set.
            return false;
        }
        return !read.query().labels().contains("last_insert_id")
                || !mayGenerateKeyBetween(claim.call().span(), read.call().span());
    }

    /** Whether a loop or callback contains the claim, but not the query. */
    private boolean repeatsWithout(ClaimSteps.Claim claim, ClaimSteps.Read read) {
        BodySyntax syntax = body.syntax();
        return Stream.concat(
                        syntax.nodes(Statement.Loop.class).map(Statement::span),
                        syntax.enclosingClosures(claim.call()).map(Expression::span))
                .anyMatch(each -> each.contains(claim.call().span())
                        && !each.contains(read.call().span()));
    }

    private boolean mayGenerateKeyBetween(Span from, Span to) {
        return body.calls().keySet().stream()
                .filter(call -> from.end() < call.span().end() && call.span().end() < to.end())
                .filter(call ->
                        claims.stream().map(claim -> claim.call().span()).noneMatch(call.span()::contains))
                .anyMatch(call -> steps.sessionWrites().areAt(body, call));
    }

    private boolean returnsMany() {
        return KeyNames.isCollection(
                body.qualified(body.types().member().method().result()));
    }
}
