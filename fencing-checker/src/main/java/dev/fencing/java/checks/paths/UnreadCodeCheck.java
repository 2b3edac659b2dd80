package dev.fencing.code.checks.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.checks.file.FileFindings;
import dev.fencing.code.library.KotlinLibrary;
import dev.fencing.code.library.Operation;
import dev.fencing.code.paths.PathStep;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.Demand;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Callee;
import dev.fencing.rule.Rule;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Reports a Kotlin function of which only the calls are known, if those can reach a protected table. */
public record UnreadCodeCheck(CallGraph graph, Paths paths, Demand demand) {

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
                    PathMessages.name(member) + " may write " + table.orElse("a protected table")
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
