package dev.fencing.java.claims.methods;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.claims.steps.KeyNames;
import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.results.IgnoredResultAnalysis;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.BodyCalls;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.reporting.earlier.EarlierClaimReports;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sql.proof.claim.EpochQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a claim method returns the epoch that its own statement stored. It must test the update count, read the
 * epoch back only while it still holds the row's lock, and compute it only from an epoch that it compared or locked.
 *
 * <pre>{@code
 * if (jobs.claim(id) == 0) return null;   // the loser gets no epoch
 * return jobs.epochOf(id);                // in the claim's transaction
 * }</pre>
 *
 * <p>The count shows that this worker has changed the row. The update locks that row until the commit, so no successor
 * can replace the epoch before the query. A query by the claim's new ticket needs neither, because only the rows that
 * it still holds have that ticket.
 *
 * <p>The order of a claim and a query is taken from their positions in the source. {@link WonClaims} then follows each
 * path.
 */
final class ClaimResultCheck {

    private static final String CLAIM_ALL =
            "Select the keys FOR UPDATE SKIP LOCKED, claim them, and throw unless the update count equals their number. Then read the jobs again by those keys, in the same transaction.";
    private static final String CLAIM_ONE =
            "Claim each job by its key. Only if the update count is 1, read it by that key, in the same transaction.";

    private final MethodState body;
    private final Method method;
    private final MethodSummaries summaries;
    private final ClaimSteps steps;
    private final LockedValues values;
    private final List<ClaimSteps.Claim> claims;
    private final List<ClaimSteps.Read> reads;

    ClaimResultCheck(MethodState body, LockedValues values, ClaimSteps steps, MethodSummaries summaries) {
        this.body = body;
        this.method = body.place().method().orElseThrow();
        this.summaries = summaries;
        this.values = values;
        this.claims = steps.of(body).claims();
        this.steps = steps;
        this.reads = claims.isEmpty() ? List.of() : steps.of(body).reads();
    }

    void check() {
        if (claims.isEmpty()) {
            return;
        }
        int earlier = body.problems().size();
        List<ClaimPath> results = new WonClaims(body, steps, summaries, Set.of()).results(ClaimPath.START);
        boolean hasEpochAlready = new ClaimedEpochs(body, values, claims, reads).check()
                || claims.stream().anyMatch(this::returnsRows);
        List<ClaimSteps.Claim> unverified = new ArrayList<>(claims);
        for (ClaimSteps.Read read : reads) {
            List<ClaimSteps.Claim> before = claims.stream()
                    .filter(claim -> precedes(claim.call(), read.call()))
                    .toList();
            // A read between two claims belongs to the second.
            boolean precedesClaim = before.size() < claims.size();
            boolean isForOtherColumns = hasEpochAlready && read.query().kind() == EpochQuery.Kind.ROW;
            if (precedesClaim || isForOtherColumns || !isReturned(read.call())) {
                continue;
            }
            if (before.stream().noneMatch(claim -> Collections.disjoint(claim.tickets(), read.tickets()))) {
                // Only the winner's row has the ticket, and a successor replaces it.
                unverified.removeAll(before);
            } else if (!read.givenEpoch()) {
                checkReadBack(before, read);
            }
        }
        Set<Span> checked = new HashSet<>();
        unverified.stream()
                .filter(claim ->
                        !claim.grant().certain() && checked.add(claim.call().span()))
                .forEach(this::checkCount);
        // The remaining rules would report the same mistake again.
        if (body.problems().size() == earlier) {
            checkWon(results);
        }
        if (body.problems().size() == earlier) {
            OldEpochs.check(body, steps, summaries);
        }
    }

    private void checkWon(List<ClaimPath> results) {
        Comparator<Span> order = Comparator.comparingInt(Span::start);
        Optional<Span> query = results.stream()
                .flatMap(path ->
                        path.value() instanceof ValueOnPath.OtherRows rows ? Stream.of(rows.query()) : Stream.empty())
                .min(order);
        if (reads.stream()
                .anyMatch(read -> read.query().kind() == EpochQuery.Kind.SESSION
                        && query.equals(Optional.of(read.call().span())))) {
            reportQuery(
                    query.orElseThrow(),
                    "The value that the session remembers is not known to be the epoch that the claim has stored in this row.",
                    "Read the epoch by the row's key instead, in the claim's transaction.");
            return;
        } else if (query.isPresent()) {
            reportQuery(
                    query.get(),
                    "This query may return a row that the claim did not change, so two workers can get the same epoch.",
                    (claims.stream().anyMatch(this::takesSeveral) ? CLAIM_ALL : CLAIM_ONE)
                            + OldRows.clearing(body.module()));
            return;
        }
        results.stream()
                .filter(path -> path.value().isUnproved())
                .map(path -> path.claim().orElseGet(() -> claims.get(0).call().span()))
                .max(order)
                .ifPresent(
                        claim -> body.report(
                                Rule.FencedResultIgnored,
                                claim,
                                method.name()
                                        + " may return the epoch of a row that this claim has not changed, so two workers can get the same epoch.",
                                claims.stream().anyMatch(each -> each.output() == ClaimOutput.ANY_COUNT)
                                        ? "The loser of this statement gets a count of 1 too. Create the row with INSERT IGNORE or ON CONFLICT DO NOTHING, and claim it with an UPDATE whose WHERE clause requires it to be free."
                                        : "Return or collect each job directly after its own claim, as in: if (rows == 1) return job;"
                                                + " On every other path, such as after the last retry or a duplicate key, throw or return no job."));
    }

    private void reportQuery(Span query, String message, String fix) {
        Problem problem = new Problem(Rule.UnfencedClaim, query, message, fix);
        body.problems().add(problem.replacing(EarlierClaimReports.ofEpochQuery(body, query)));
    }

    private void checkReadBack(List<ClaimSteps.Claim> before, ClaimSteps.Read read) {
        boolean session = read.query().kind() == EpochQuery.Kind.SESSION;
        if (before.stream()
                .allMatch(claim -> session
                        ? values.sharesSession(claim.call(), read.call())
                        : values.holdsLocks(claim.call(), read.call()))) {
            return;
        }
        body.report(
                Rule.UnfencedClaim,
                read.call().span(),
                session
                        ? "This query may run on another connection than the claim, and return the epoch of another claim."
                        : "The epoch may be read after the claim has committed, or on another DataSource, so a paused worker can get its successor's.",
                "Run both statements on one DataSource and in one transaction: in a @Transactional method that other beans call, in a TransactionTemplate, or after setAutoCommit(false) in this method.");
    }

    private void checkCount(ClaimSteps.Claim claim) {
        Expression.Call call = claim.call();
        boolean dropped;
        if (claim.uses().isEmpty()) {
            Callee callee = ClaimSteps.callee(body, call).orElseThrow();
            // A callee with a body and without a count has been checked itself.
            dropped = callee.isVoid() ? summaries.bodies(callee).isEmpty() : returnsCount(callee) && isUntested(claim);
        } else {
            dropped =
                    claim.uses().stream().anyMatch(use -> !use.discardedCounts().isEmpty())
                            || (!returnsRows(claim) && isUntested(claim));
        }
        if (dropped) {
            body.report(
                    Rule.FencedResultIgnored,
                    call.span(),
                    method.name()
                            + " goes on as the holder even if this claim changed no row, so the loser works under the winner's epoch.",
                    takesSeveral(claim)
                            ? CLAIM_ALL + OldRows.clearing(body.module())
                            : "Test the update count, and return no epoch if it is 0.");
        }
    }

    /** A count above 0 does not tell which rows such a claim has changed. */
    private boolean takesSeveral(ClaimSteps.Claim claim) {
        return claim.keys().isList()
                || (claim.keys().values().isEmpty() && KeyNames.isCollection(body.qualified(method.result())));
    }

    /** Trying the next candidate after a lost claim is correct, so only a count without consequences is a mistake. */
    private boolean isUntested(ClaimSteps.Claim claim) {
        Span at = claim.call().span();
        BodyCalls facts =
                new BodyCalls(body, summaries, claim.uses()::contains, (site, call) -> !Objects.equals(call, at));
        if (claim.uses().isEmpty()) {
            facts.assumeCount(claim.call());
        }
        IgnoredResultAnalysis analysis = IgnoredResultAnalysis.of(body.code().get(0), facts);
        boolean repeated = body.syntax()
                        .nodes(Statement.Loop.class)
                        .anyMatch(loop -> loop.span().contains(at))
                || body.syntax().enclosingClosure(claim.call()).isPresent();
        if (analysis.defects().stream()
                .anyMatch(defect -> defect.kind() == IgnoredResultAnalysis.Kind.IGNORED
                        && defect.at().equals(at))) {
            return true;
        }
        // The count is tested, but the result does not tell the caller that the only attempt was lost.
        return analysis.summary().hides() && !repeated && !method.isVoid();
    }

    private static boolean returnsCount(Callee callee) {
        return Callee.COUNTS.contains(callee.result());
    }

    private boolean returnsRows(ClaimSteps.Claim claim) {
        return claim.uses().isEmpty()
                ? ClaimSteps.callee(body, claim.call())
                        .filter(callee -> !callee.isVoid() && !returnsCount(callee))
                        .isPresent()
                : body.executedBy(claim.call()).stream().allMatch(each -> each.outcome() == Operation.Outcome.ROWS);
    }

    /** Whether a result may leave the method. One that is only logged or thrown does not. */
    private boolean isReturned(Expression.Call read) {
        Statement code = body.code().get(0);
        Taint taint = new Taint(code, Set.of(), Set.of(read.span()));
        return Trees.find(code, Statement.Return.class).anyMatch(result -> taint.reaches(result.span()))
                || Trees.find(code, Expression.Call.class)
                        .anyMatch(call -> Containers.mutates(call.name()) && taint.reaches(call.span()));
    }

    private static boolean precedes(Expression first, Expression second) {
        return first.span().end() < second.span().end();
    }
}
