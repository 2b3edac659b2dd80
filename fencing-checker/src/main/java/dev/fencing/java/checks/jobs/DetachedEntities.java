package dev.fencing.java.checks.jobs;

import dev.fencing.java.claims.ClaimAnalysis;
import dev.fencing.java.flow.models.orm.PersistenceContextCalls;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.FencedJobMethods;
import dev.fencing.java.jobs.execution.HandlerMethods;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.stream.Stream;

/** Finds the changes that Hibernate never writes, because the entity is detached and nothing merges it. */
record DetachedEntities(OrmAnalysis orm, WritingCode effects, ClaimAnalysis claims) {

    /**
     * Whether a job changes entities in a member outside any transaction, and saves none. A repository has then closed
     * their session. That of a request stays open, so the job must have no caller.
     */
    boolean isNeverFlushed(Member member, Member job) {
        CallGraph graph = orm.graph();
        return new FencedJobMethods(graph).keepsTransactions(job)
                && Links.of(graph).to(job).isEmpty()
                && !HandlerMethods.of(graph).contains(job)
                && !claims.mayUseTransaction(member)
                // Saving another entity may cascade to this one.
                && effects.below(List.of(job)).stream()
                        .allMatch(each -> each.saves().isEmpty());
    }

    /** Whether a change, or each change in the method that it calls, follows a call that detaches the entity. */
    boolean isDetachedBefore(TypedBody body, Expression change, Entity entity) {
        if (mayMerge(body, entity)) {
            // A merge writes the change after all.
            return false;
        }
        List<Member> helpers = change instanceof Expression.Call call ? body.targetsWithBody(call) : List.of();
        return followsDetach(body, change)
                || (!helpers.isEmpty() && helpers.stream().allMatch(each -> changesOnlyDetached(each, entity)));
    }

    private boolean changesOnlyDetached(Member helper, Entity entity) {
        TypedBody body = orm.graph().body(helper);
        return !mayMerge(body, entity)
                && orm.changes().in(helper).stream().allMatch(each -> followsDetach(body, each.at()));
    }

    private boolean mayMerge(TypedBody body, Entity entity) {
        return Links.of(orm.graph()).below(List.of(body.member())).stream()
                .map(orm.graph()::body)
                .anyMatch(in -> in.syntax().calls().stream()
                        .filter(call -> in.operations(call).stream().anyMatch(Operation::isSink))
                        .flatMap(call -> call.arguments().stream())
                        .anyMatch(each ->
                                orm.graph().mayBe(in.type(each).content().name(), entity.className())));
    }

    /** Whether an entity is always detached between its load and its change. */
    private static boolean followsDetach(TypedBody body, Expression change) {
        BodySyntax syntax = body.syntax();
        Expression object = body.receiver(Trees.changedBy(change).orElse(change));
        if (syntax.isReassigned(object) || syntax.variable(object).isEmpty()) {
            // It may have been loaded after that call.
            return false;
        }
        int loaded = syntax.variable(object).orElseThrow().span().end();
        return syntax.nodes(Statement.Block.class)
                .filter(block -> block.span().contains(change.span()))
                .flatMap(block -> block.statements().stream())
                .flatMap(DetachedEntities::unconditionalCalls)
                .anyMatch(call -> loaded <= call.span().start()
                        && call.span().end() < change.span().start()
                        && detaches(body, call, object));
    }

    /** Returns the calls of a statement, without those in its branches and loops. */
    private static Stream<Expression.Call> unconditionalCalls(Statement statement) {
        return switch (statement) {
            case Statement.If test -> Trees.find(test.condition(), Expression.Call.class);
            case Statement.Run _, Statement.Local _ -> Trees.find(statement, Expression.Call.class);
            default -> Stream.empty();
        };
    }

    private static boolean detaches(TypedBody body, Expression.Call call, Expression object) {
        BodySyntax syntax = body.syntax();
        return PersistenceContextCalls.isEmptiedBy(body, call)
                || (ManagedEntities.isSession(body.owner(call))
                        && ManagedEntities.detaches(call.name())
                        && call.arguments().stream().map(syntax::variable).anyMatch(syntax.variable(object)::equals));
    }
}
