package dev.fencing.java.claims;

import dev.fencing.finding.Causality;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.program.assumptions.Assumption;
import dev.fencing.java.program.assumptions.Assumptions;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reports invalid and unused assumptions, and marks the writes that depend on the others. All files must have been
 * checked.
 */
public final class AssumptionCheck {

    private final Assumptions assumptions;
    private final LocalDate today;
    private final Map<Position, Set<String>> reasons = new HashMap<>();

    public AssumptionCheck(CallGraph graph, LocalDate today) {
        this.assumptions = Assumptions.of(graph.module());
        this.today = today;
        for (Assumptions.Reliance reliance : assumptions.reliances()) {
            codeOf(reliance, graph)
                    .forEach(code -> reliance.doubts().stream()
                            .flatMap(each -> assumptions.find(each.premise(), each.member()).stream())
                            .forEach(each -> reasons.computeIfAbsent(code, key -> new TreeSet<>())
                                    .add(each.reason())));
        }
    }

    public CheckResult addTo(CheckResult result, SourceFile file) {
        Stream<Finding> own = assumptions.declared().stream()
                .filter(each -> each.path().equals(file.path()))
                .flatMap(each -> problemOf(each).stream())
                .map(each -> each.in(file))
                // A proof that fails early never reaches the premise.
                .map(each -> each.rule() == Rule.UnusedAllowance
                        ? each.depending(Causality.NONE.needing(Stream.of(Causality.Kind.PROOFS.of(file.path()))))
                        : each);
        return new CheckResult(
                Stream.concat(result.findings().stream(), own)
                        .sorted(Comparator.comparingInt(Finding::start))
                        .toList(),
                result.sites().stream().map(this::marked).toList());
    }

    /**
     * Returns the call at the accepted code, the expressions that may give it its SQL, and the methods that it runs.
     */
    private static Stream<Position> codeOf(Assumptions.Reliance reliance, CallGraph graph) {
        BodySyntax syntax = graph.body(reliance.member()).syntax();
        List<Expression.Call> calls = syntax.calls().stream()
                .filter(call -> call.span().contains(reliance.at())
                        && call.arguments().stream()
                                .noneMatch(each ->
                                        Trees.isFunction(each) && each.span().contains(reliance.at())))
                .toList();
        Stream<Span> own = calls.stream()
                .flatMap(call -> Stream.concat(Stream.of(call), syntax.ingredients(call)))
                .map(Expression::span);
        TypedBody body = graph.body(reliance.member());
        Set<Member> callees = Links.of(graph)
                .below(calls.stream()
                        .flatMap(call -> body.targets(call).stream())
                        .toList());
        return Stream.concat(
                Stream.concat(Stream.of(reliance.at()), own).map(each -> new Position(reliance.member(), each)),
                callees.stream().map(Position::of));
    }

    private Optional<Problem> problemOf(Assumption assumption) {
        List<String> unused = assumption.premises().stream()
                .filter(each -> !assumptions.isUsed(assumption, each))
                .map(Premise::name)
                .toList();
        return assumption
                .problem(today)
                .map(why ->
                        new Problem(Rule.InvalidAllowance, assumption.at(), Optional.empty(), why, Optional.empty()))
                .or(() -> unused.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Problem(
                                Rule.UnusedAllowance,
                                assumption.at(),
                                "Unused assumption: this code does not need " + String.join(" or ", unused) + ".",
                                "Remove what is not needed.")));
    }

    private WriteSite marked(WriteSite site) {
        List<String> own = reasons.entrySet().stream()
                .filter(each -> each.getKey().path().equals(site.path())
                        && each.getKey().span().contains(new Span(site.start(), site.start())))
                .flatMap(each -> each.getValue().stream())
                .distinct()
                .sorted()
                .toList();
        return own.isEmpty() || site.status() != WriteSite.Status.FENCED ? site : site.assumed(String.join("; ", own));
    }
}
