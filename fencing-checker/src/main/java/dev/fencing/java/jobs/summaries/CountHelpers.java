package dev.fencing.java.jobs.summaries;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.results.RejectionFact;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the methods that may return the result of a fenced write, although their signatures show no claim. Their
 * callers must test that result, wherever the epoch comes from.
 *
 * <pre>{@code
 * int store(String sku) { return stock.set(sku, tokens.current()); }
 * }</pre>
 */
final class CountHelpers {

    private final CallGraph graph;
    private final ProgramIndex module;
    private final Set<Member> helpers;
    private final Set<Member> drawToken;

    private CountHelpers(ProgramIndex module) {
        this.graph = CallGraph.of(module);
        this.module = module;
        List<Member> writes = graph.inFilesWith("Fenc")
                .filter(each -> callee(each).answers() && !callee(each).claims())
                .toList();
        List<Member> claims = List.copyOf(EpochTypes.of(module).claimMethods());
        this.drawToken = above(claims);
        // A method that claims its own job also ends it, so its caller has nothing to stop.
        Set<Member> workers = above(claims.stream()
                .filter(each -> module.methods().externalArbiter(each).isEmpty())
                .toList());
        this.helpers = above(writes).stream()
                .filter(each -> !workers.contains(each) && !callee(each).answers())
                .collect(Collectors.toSet());
    }

    static CountHelpers of(ProgramIndex module) {
        return module.shared(CountHelpers.class, CountHelpers::new);
    }

    Set<Member> all() {
        return helpers;
    }

    /**
     * Whether what a helper returns after a rejection is left for its caller to test. A whole run that has stopped may
     * return how much it has done, or whether it got its lock. A helper that returns a constant after its write may be
     * such a run, and so may one that passes on such a result.
     */
    boolean leavesTest(Member helper, RejectionFact result) {
        if (Worklist.closure(graph.results(helper).toList(), this::passedOn).stream()
                .anyMatch(this::mayBeConstantAfterWrite)) {
            return false;
        }
        return drawToken.contains(helper)
                ? result.equals(RejectionFact.ZERO_ROWS)
                : !result.constant().isEmpty();
    }

    /** Returns the results of the methods and callbacks from which a result is computed. */
    private Stream<Mention> passedOn(Mention result) {
        TypedBody body = graph.body(result.member());
        return Trees.find(result.at(), Expression.class)
                .flatMap(each -> body.syntax().sources().ends(each).stream())
                .flatMap(end -> Trees.find(end, Expression.class))
                .flatMap(each -> each instanceof Expression.Call call
                        ? body.reached(call).stream()
                                .filter(this::mayReturnCount)
                                .flatMap(graph::results)
                        : body.syntax().results(each).stream().map(inner -> new Mention(result.member(), inner)));
    }

    private boolean mayBeConstantAfterWrite(Mention result) {
        TypedBody body = graph.body(result.member());
        return body.syntax().sources().ends(result.at()).stream()
                .filter(each -> Constants.of(body.types(), each).isPresent()
                        || Constants.number(body.types(), each).isPresent())
                .flatMap(each -> body.syntax().calls().stream()
                        .filter(call -> call.span().end() <= each.span().start()))
                .flatMap(call -> body.reached(call).stream())
                .anyMatch(this::mayReturnCount);
    }

    private boolean mayReturnCount(Member member) {
        return helpers.contains(member) || callee(member).answers();
    }

    private Set<Member> above(List<Member> members) {
        return Worklist.closure(
                members,
                member -> graph.callers(member).stream()
                        .map(CallGraph.Site::caller)
                        .filter(each -> Callee.COUNTS.contains(callee(each).result())
                                && !module.names(each.in().file())
                                        .has(each.method().annotations(), "FencedJob")));
    }

    private Callee callee(Member member) {
        return module.methods().callee(member);
    }
}
