package dev.fencing.code.checks.claims;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Links;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.StatementApis;
import dev.fencing.code.queries.DeclaredSql;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.ClaimValues;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.Callee;
import dev.fencing.code.value.SqlUse;
import dev.fencing.rule.parse.StatementKinds;
import java.util.List;

/** Finds the calls that may replace the value of MySQL's {@code LAST_INSERT_ID()}, as any generated key does. */
record SessionWrites(DeclaredSql declared, MethodSummaries summaries) {

    /** Whether a call may do so itself, in a callee, or in a listener. */
    boolean areAt(MethodState body, Expression call) {
        CallGraph graph = CallGraph.of(declared.module());
        Links links = Links.of(graph);
        Member caller = body.types().member();
        List<Member> callees = links.from(caller).stream()
                .filter(link -> link.call().span().equals(call.span()))
                .map(Links.Link::callee)
                .toList();
        return areIn(new ClaimValues(body).executedBy(call))
                || isGenerated(graph.body(caller), body.syntax().asCall(call))
                || links.below(callees).stream().anyMatch(each -> areIn(graph.body(each)));
    }

    private boolean areIn(TypedBody method) {
        Callee callee = declared.module().methods().callee(method.member());
        return areIn(declared.uses(callee))
                || summaries.body(callee).filter(body -> areIn(body.uses())).isPresent()
                || method.syntax().calls().stream().anyMatch(call -> isGenerated(method, call));
    }

    private boolean areIn(List<SqlUse> uses) {
        return uses.stream().flatMap(declared::texts).anyMatch(StatementKinds::setsLastInsertId);
    }

    private static boolean isGenerated(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        return body.targetsWithBody(call).isEmpty()
                && !Containers.isContainer(owner)
                && (ManagedEntities.onlyInserts(call.name())
                        || ManagedEntities.insertsOrUpdates(call.name())
                        || StatementApis.sends(owner, call.name()));
    }
}
