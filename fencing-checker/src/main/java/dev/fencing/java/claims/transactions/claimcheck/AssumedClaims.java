package dev.fencing.java.claims.transactions.claimcheck;

import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.model.UntracedEpoch;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Identity;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.RowValue;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which claims a check covers if the user assumes the origin of its values, or the meaning of its SQL.
 *
 * <pre>{@code
 * Job job = queue.take();
 * jobs.complete(job.id(), job.epoch());     // may be assumed to check the claim of job
 * jobs.complete(other.id(), job.epoch());   // is known to mix two claims
 * }</pre>
 */
public record AssumedClaims(TransactionModel model, ClaimKeys keys) {

    Set<ClaimId> ofStatement(Collection<TrackedValue> key, TrackedValue epoch, ExecutedSql.Sql sql, Invocation call) {
        return ofValues(key, epoch, boundEpoch(sql, call), TrackedValue.from(call.operands()));
    }

    /**
     * Whether the user assumes that a value is the ticket of a batch, which the caller has given to the claim and kept.
     * The key must be one element of the batch, so that {@link ClaimKeys} tells its rows apart.
     */
    boolean isKeptTicket(Collection<TrackedValue> key, TrackedValue ticket, ExecutedSql.Sql sql, Invocation call) {
        return ticket.exact()
                && keys.isOnlyArgument(ticket)
                && !key.isEmpty()
                && key.stream()
                        .allMatch(each ->
                                each.identity().flatMap(Identity::collection).isPresent())
                && isGranted(boundEpoch(sql, call));
    }

    private boolean isGranted(Stream<Mention> written) {
        return written.anyMatch(each -> model.assumptions().grant(UntracedEpoch.doubtsAbout(each, model)));
    }

    private Stream<Mention> boundEpoch(ExecutedSql.Sql sql, Invocation call) {
        Member sender = call.frame().member();
        return sql.epochAt().stream()
                .flatMap(at -> call.targets().isEmpty()
                        ? model.expressionAt(sender.in().file(), at).stream()
                        : call.positions()
                                .filter(i -> call.targets().get(0).method().parameters().stream()
                                        .skip(i)
                                        .limit(1)
                                        .anyMatch(each -> each.span().equals(at)))
                                .mapToObj(i -> new Mention(
                                        sender, call.call().arguments().get(i))));
    }

    /** One operand of a comparison in Java is the row's epoch, which is refuted because a query has read it. */
    public Set<ClaimId> ofComparison(List<TrackedValue> key, TrackedValue epoch, Mention test) {
        return ofValues(
                key,
                epoch,
                Trees.children(test.at()).stream()
                        .filter(Expression.class::isInstance)
                        .map(each -> new Mention(test.member(), (Expression) each)),
                TrackedValue.UNKNOWN);
    }

    /**
     * {@code written} has the expressions of which one gives the epoch. An untraced value may have any claim of
     * {@code otherwise}.
     */
    private Set<ClaimId> ofValues(
            Collection<TrackedValue> key, TrackedValue epoch, Stream<Mention> written, TrackedValue otherwise) {
        boolean isOtherPart = epoch.epoch()
                && epoch.claim().isPresent()
                && key.stream()
                        .anyMatch(each -> each.claims().equals(epoch.claims())
                                && each.identity().isPresent()
                                && each.identity()
                                        .map(Identity::origin)
                                        .equals(epoch.identity().map(Identity::origin)));
        List<TrackedValue> values =
                Stream.concat(key.stream(), Stream.of(epoch)).toList();
        if (isOtherPart
                || epoch.object() instanceof RowValue
                || values.stream().anyMatch(each -> each.constant().isKnown())) {
            return Set.of();
        }
        Set<ClaimId> claims = ofOneJob(TrackedValue.from(values.stream()
                .map(each -> each.claims().isEmpty() ? otherwise : each)
                .toList()));
        return !claims.isEmpty() && isGranted(written) ? claims : Set.of();
    }

    /**
     * Returns the claims of some values, unless they are known to be several. A write without a claim belongs to an
     * unnamed one.
     */
    Set<ClaimId> ofOneJob(TrackedValue values) {
        return values.claims().isEmpty()
                ? Set.of(ClaimId.EARLIER)
                : mayBeOne(values.claims()) ? values.claims() : Set.of();
    }

    /**
     * Whether a write belongs to the checked job, because the user assumes that a second lookup has given the same one.
     */
    public boolean isOfHeldJob(Transaction.Pending write, Transaction transaction) {
        Set<ClaimId> held = ClaimId.without(transaction.held(), Set.of(ClaimId.CANDIDATES));
        return !held.isEmpty()
                && !transaction.failed()
                && write.unchecked().stream().noneMatch(each -> each.equals(ClaimId.CANDIDATES) || each.many())
                && mayBeOne(ClaimId.union(held, write.unchecked()))
                && model.assumes(
                        Premise.SAME_JOB,
                        new Position(write.site().member(), write.site().at()),
                        "the written values belong to the job whose claim is checked, and to no earlier one");
    }

    private boolean mayBeOne(Set<ClaimId> claims) {
        List<ClaimId> known =
                claims.stream().filter(each -> !keys.isLookedUp(each)).toList();
        return known.size() < 2 && known.stream().noneMatch(ClaimId::many);
    }
}
