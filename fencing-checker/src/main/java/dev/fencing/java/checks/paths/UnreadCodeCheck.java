package dev.fencing.java.checks.paths;

import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.summaries.MemberSelector;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.reporting.file.FileFindings;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reports a Kotlin function of which only the calls are known, if those can reach a protected table. */
public record UnreadCodeCheck(CallGraph graph, Paths paths, MemberSelector demand) {

    public void check(SourceFile file, FileFindings findings) {
        if (!file.isKotlin() || !file.text().contains(KotlinLibrary.UNREAD)) {
            return;
        }
        for (Member member : graph.members(file)) {
            Trees.find(member.method(), Expression.Call.class)
                    .filter(call -> call.name().equals(KotlinLibrary.UNREAD))
                    .forEach(call ->
                            check(member, (Expression.Text) call.arguments().get(0), findings));
        }
    }

    private void check(Member member, Expression.Text why, FileFindings findings) {
        Optional<String> table =
                paths.steps(member).stream().map(PathStep::table).findFirst();
        if (table.isPresent() || mayRunSql(graph.body(member))) {
            Problem problem = new Problem(
                    Rule.UnverifiableWrite,
                    member.method().span(),
                    table,
                    member.sourceName() + " may write " + table.orElse("a protected table")
                            + ", and cannot be checked, because its class file has "
                            + why.text().text() + ".",
                    Optional.of("Move that construct into a function that writes nothing."));
            findings.add(findings.allowances(member), problem.in(member.in().file()));
        }
    }

    /** The paths do not show unknown SQL, nor the writes that an epoch fences. */
    private boolean mayRunSql(TypedBody body) {
        Predicate<Callee> runsSql = callee -> callee.isFencedWrite()
                || callee.answers()
                || callee.signals()
                || !callee.texts().isEmpty();
        return graph.methodAnnotations(body.member()).anyMatch(Set.of("FencedWrite", "ClaimStatement")::contains)
                || body.syntax()
                        .nodes(Expression.Text.class)
                        .filter(text -> body.syntax().initialized(text).isPresent())
                        .anyMatch(text ->
                                demand.isTrigger(text, body.member().in().file()))
                || body.syntax().calls().stream()
                        .anyMatch(call -> body.operations(call).stream().anyMatch(Operation::isSink)
                                || body.types()
                                        .callees()
                                        .of(call)
                                        .filter(runsSql)
                                        .isPresent());
    }
}
