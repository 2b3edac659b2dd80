package dev.fencing.java.jobs.entities;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.OpenTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Cascade;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.tree.Expression;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a merge can cascade to a detached copy of an entity, all of whose columns it would then write. It
 * goes by types: each value that can lead to the entity must be new, or have been loaded in the transaction of the
 * merge.
 */
public record DetachedCopies(OrmAnalysis orm, Entity entity) {

    /** A method that supplies values, and whether all of it is known to run in the transaction of the merge. */
    private record Supplying(Member member, Optional<Expression> towardsMerge, boolean isJoined) {}

    /** Whether merging an object of another entity cascades to this one. */
    public boolean isMergedWith(Entity parent) {
        return !parent.className().equals(entity.className()) && leadsToEntity(parent.className());
    }

    /** Whether a detached copy may reach a merge. It may if the search runs out of steps. */
    public boolean mayReach(Mention merge) {
        return Budget.separately(() -> {
                    Worklist<Supplying> pending =
                            Worklist.of(List.of(new Supplying(merge.member(), Optional.of(merge.at()), true)));
                    for (Supplying code : pending) {
                        TypedBody body = orm.graph().body(code.member());
                        for (Expression value : body.syntax().expressions()) {
                            Budget.spend(10);
                            if (leadsToEntity(body.type(value).content().name())
                                    && !isOnlyRead(body, value)
                                    && mayBeDetached(code, value, pending)) {
                                return true;
                            }
                        }
                    }
                    return false;
                })
                .orElse(true);
    }

    /** {@code job.getId()} attaches the job to nothing. */
    private boolean isOnlyRead(TypedBody body, Expression value) {
        return body.types().named(value).isPresent()
                || body.syntax()
                        .parent(value)
                        .filter(access -> access instanceof Expression.Select
                                || (access instanceof Expression.Call call
                                        && call.arguments().isEmpty()))
                        .map(body::type)
                        .filter(type -> type.isKnown()
                                && !type.isContainer()
                                && !orm.graph().isApplication(type.name()))
                        .isPresent();
    }

    private boolean mayBeDetached(Supplying code, Expression value, Worklist<Supplying> pending) {
        CallGraph graph = orm.graph();
        OpenTransactions transactions = new OpenTransactions(graph);
        Member member = code.member();
        TypedBody body = graph.body(member);
        if (value instanceof Expression.New) {
            // With a key that the caller has chosen, a new object is a copy of the row that has that key.
            return graph.mayBe(body.type(value).name(), entity.className())
                    && !orm.entities().isInsertedWhenNew(entity)
                    && orm.entities().keyFields(entity).stream()
                            .noneMatch(key -> key.field().type().endsWith("UUID"));
        } else if (graph.parameter(new Mention(member, value)) >= 0) {
            // The arguments of a helper have been judged in the method that calls it.
            if (code.towardsMerge().isEmpty()) {
                return false;
            }
            graph.callers(member)
                    .forEach(site -> pending.add(new Supplying(
                            site.caller(),
                            Optional.of(site.call()),
                            code.isJoined() && transactions.joinsCaller(member))));
            return graph.callers(member).isEmpty();
        } else if (body.field(value).isPresent()) {
            // An entity's association is as current as the entity. Any other field may outlive the transaction.
            return !leadsToEntity(body.type(body.receiver(value)).name());
        } else if (!(value instanceof Expression.Call)) {
            return false;
        }
        Expression.Call call = (Expression.Call) value;
        boolean isJoined = code.isJoined()
                && code.towardsMerge().stream().allMatch(merge -> transactions.isShared(member, call, merge));
        body.targetsWithBody(call)
                .forEach(callee -> pending.add(
                        new Supplying(callee, Optional.empty(), isJoined && transactions.joinsCaller(callee))));
        return !isJoined
                && orm.isManaged(body, call)
                && code.towardsMerge()
                        .filter(merge -> merge.span().equals(call.span()))
                        .isEmpty();
    }

    private boolean leadsToEntity(String type) {
        return orm.entities()
                .reached(type, each -> each.cascades(Cascade.MERGE))
                .contains(entity.className());
    }
}
