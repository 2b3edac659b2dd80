package dev.fencing.java.claims.steps;

import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sqlrules.parse.StatementKinds;
import java.util.List;

/** Finds the calls that may replace the value of MySQL's {@code LAST_INSERT_ID()}, as any generated key does. */
public record SessionWrites(DeclaredSql declared, MethodSummaries summaries) {

    /** Whether a call may do so itself, in a callee, or in a listener. */
    public boolean areAt(MethodState body, Expression call) {
        CallGraph graph = CallGraph.of(declared.module());
        Links links = Links.of(graph);
        Member caller = body.types().member();
        List<Member> callees = links.from(caller).stream()
                .filter(link -> link.call().span().equals(call.span()))
                .map(Links.Link::callee)
                .toList();
        return areIn(new BoundValueTracer(body).executedBy(call))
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
