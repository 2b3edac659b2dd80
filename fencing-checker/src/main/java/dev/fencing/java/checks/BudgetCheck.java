package dev.fencing.java.checks;

import dev.fencing.finding.JavaPlace.Permission;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.MemberSelector;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.reporting.file.EvaluatedMember;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reports a member that exhausted its budget, unless its syntax shows that it cannot write. */
public record BudgetCheck(MemberSelector demand, FileFindings findings) {
    public void check(EvaluatedMember evaluated) {
        if (!evaluated.budget().isExhausted()) {
            return;
        }
        Span span = evaluated.member().method().span();
        findings.withdrawProofs(span, evaluated.place().allowances());
        if (evaluated.place().claims()
                || evaluated.place().permission() instanceof Permission.FencedWrite
                || mayWrite(evaluated.member())) {
            findings.add(
                    evaluated.place(),
                    new Problem(
                            Rule.UnverifiableWrite,
                            span,
                            "'" + evaluated.name() + "' is too complex to analyse within " + Budget.LIMIT
                                    + ", and may write a fenced table.",
                            "Move its SQL into a smaller method that is not private, or simplify its nested loops"
                                    + " and the strings that it builds."));
        }
    }

    /**
     * Searches the member and those of its file that it names, because private helpers are checked at their callers.
     */
    private boolean mayWrite(Member member) {
        SourceFile file = member.in().file();
        Map<String, List<Member>> unvisited = Known.in(file).stream()
                .flatMap(type -> Member.of(type).stream())
                .collect(Collectors.groupingBy(BudgetCheck::name, HashMap::new, Collectors.toList()));
        for (Deque<Member> pending = new ArrayDeque<>(List.of(member)); !pending.isEmpty(); ) {
            for (Expression each :
                    Trees.find(pending.pop().method(), Expression.class).toList()) {
                if (demand.isTrigger(each, file)) {
                    return true;
                }
                pending.addAll(Objects.requireNonNullElse(unvisited.remove(name(each)), List.of()));
            }
        }
        return false;
    }

    private static String name(Member member) {
        String method = member.method().name();
        return member.field()
                .map(Field::name)
                .orElse(
                        method.equals(BodySyntax.CONSTRUCTOR)
                                ? member.in().type().name()
                                : method);
    }

    private static String name(Expression expression) {
        return expression instanceof Expression.New created
                ? Names.simple(created.type())
                : Trees.nameOf(expression).isEmpty() ? Trees.methodOf(expression) : Trees.nameOf(expression);
    }
}
