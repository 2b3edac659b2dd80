package dev.fencing.code.checks;

import dev.fencing.code.models.effects.Retries;
import dev.fencing.code.results.ResultAnalysis;
import dev.fencing.code.results.ResultAnalysis.Kind;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Problem;
import dev.fencing.code.summary.BodyCalls;
import dev.fencing.code.tree.Statement;
import dev.fencing.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reports {@code FencedResultIgnored} and {@code FencedOutSwallowed}. */
final class ResultCheck {

    private ResultCheck() {}

    static List<Problem> check(MethodState body, BodyCalls calls) {
        List<Problem> problems = new ArrayList<>();
        for (Statement code : body.code()) {
            ResultAnalysis analysis = ResultAnalysis.of(code, calls);
            Stream.concat(analysis.defects().stream(), calls.defectsInCallees().stream())
                    .map(defect -> describe(defect, body))
                    .forEach(problems::add);
            if (!analysis.summary().thrown().isEmpty()) {
                problems.addAll(Retries.check(body, analysis::thrownIn));
            }
        }
        return problems;
    }

    private static Problem describe(ResultAnalysis.Defect defect, MethodState body) {
        boolean executesSql = body.calls().keySet().stream()
                .anyMatch(call -> call.span().equals(defect.at())
                        && !body.executedBy(call).isEmpty());
        if (defect.kind() == Kind.IGNORED) {
            return Problem.resultIgnored(defect.at(), executesSql ? "" : defect.name());
        }
        String message = defect.kind() == Kind.RETRIED
                ? "This write can run again after it changed no row, although the worker may have lost its claim."
                : "The worker continues after this write changed no row, although it may have lost its claim.";
        String fix = "Stop the job when no row was written.";
        if (defect.kind() == Kind.CAUGHT) {
            message = "The worker catches the exception of a rejected write and continues without its claim.";
            fix = "Rethrow " + defect.name() + ", or return from the method.";
        }
        return new Problem(Rule.FencedOutSwallowed, defect.at(), message, fix);
    }
}
