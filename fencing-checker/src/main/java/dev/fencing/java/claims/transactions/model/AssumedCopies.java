package dev.fencing.java.claims.transactions.model;

import dev.fencing.finding.Rule;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.Set;

/**
 * Decides whether the user assumes that a changed entity is detached, so that only a save can write it. Each save is
 * still checked.
 *
 * <pre>{@code
 * Job job = claims.claim();   // its transaction has ended
 * job.setProgress(50);
 * }</pre>
 *
 * <p>No transaction may be open around the change. That alone may be a forgotten {@code @Transactional}, so the object
 * must also come from a claim, or go to a method that begins a transaction.
 */
public record AssumedCopies(TransactionModel model) {

    public boolean isChangedAt(Member member, Span at, Rule rule) {
        if (!model.assumptions().covers(Premise.FRESH_ENTITY, member) || model.mayBeInTransaction(member)) {
            return false;
        }
        TypedBody body = model.graph().body(member);
        boolean isCopy = body.syntax().expressions().stream()
                .filter(each -> each.span().equals(at))
                .anyMatch(change -> change instanceof Expression.Call call
                        ? !model.mayBeginAround(member, call)
                                && (body.targetsWithBody(call).stream().anyMatch(model::mayBegin)
                                        || isClaimed(member, body.receiver(call)))
                        : !model.mayBegin(member)
                                && Trees.changedBy(change)
                                        .filter(field -> isClaimed(member, body.receiver(field)))
                                        .isPresent());
        return isCopy
                && model.assumptions()
                        .settle(
                                rule,
                                member,
                                at,
                                Set.of(
                                        new Doubt(
                                                Premise.FRESH_ENTITY,
                                                member,
                                                at,
                                                "the changed object is detached, also in a web request, so that only a save writes it")));
    }

    private boolean isClaimed(Member member, Expression object) {
        return UntracedEpoch.mayBeIn(new Mention(member, object), model);
    }
}
