package dev.fencing.code.summary;

import dev.fencing.budget.Budget;
import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.library.ExternalEffects;
import dev.fencing.code.models.effects.SentRequests;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Expression;
import java.util.Set;

/** Finds the calls that send a request through a client of the application, which need not receive the claim. */
final class Requests {

    private final CallGraph graph;
    private final Fixpoint<Member, Boolean> senders = new Fixpoint<>(
            member -> Set.of(Budget.separately(() -> sends(member)).orElse(true)));

    private Requests(ProgramIndex module) {
        this.graph = CallGraph.of(module);
    }

    static Requests of(ProgramIndex module) {
        return module.shared(Requests.class, "", () -> new Requests(module));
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
