package dev.fencing.java.jobs.summaries;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.effects.SentRequests;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.tree.Expression;
import java.util.Set;

/** Finds the calls that send a request through a client of the application, which need not receive the claim. */
final class ClientRequests {

    private final CallGraph graph;
    private final Fixpoint<Member, Boolean> senders = new Fixpoint<>(
            member -> Set.of(Budget.separately(() -> sends(member)).orElse(true)));

    private ClientRequests(ProgramIndex module) {
        this.graph = CallGraph.of(module);
    }

    static ClientRequests of(ProgramIndex module) {
        return module.shared(ClientRequests.class, "", () -> new ClientRequests(module));
    }

    boolean areSentBy(Member caller, Expression call) {
        TypedBody body = graph.body(caller);
        return body.targets(body.syntax().asCall(call)).stream()
                .anyMatch(target -> senders.get(target).contains(true));
    }

    private boolean sends(Member member) {
        if (!member.hasBody()) {
            return Names.hasAnnotation(member.method().annotations(), ExternalEffects::declaresRequest);
        }
        TypedBody body = graph.body(member);
        Budget.spend(body.syntax().calls().size());
        return body.syntax().calls().stream()
                .anyMatch(call ->
                        body.operations(call).stream().anyMatch(each -> SentRequests.isOne(each, call.arguments()))
                                || areSentBy(member, call));
    }
}
