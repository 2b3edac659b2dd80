package dev.fencing.java.checks.results;

import dev.fencing.finding.FixKind;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.ClaimMemberChecks;
import dev.fencing.java.flow.models.effects.Retries;
import dev.fencing.java.flow.results.IgnoredResultAnalysis;
import dev.fencing.java.flow.results.IgnoredResultAnalysis.Defect;
import dev.fencing.java.flow.results.Mistake;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.BodyCalls;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reports {@code FencedResultIgnored} and {@code FencedOutSwallowed}. */
public final class IgnoredResultCheck {

    private IgnoredResultCheck() {}

    public static List<Problem> check(
            MethodState body, BodyCalls calls, TestedWriteCheck testedWrites, ClaimMemberChecks.LastResults last) {
        List<Problem> problems = new ArrayList<>();
        for (Statement code : body.code()) {
            IgnoredResultAnalysis analysis = testedWrites.analyse(body, code, calls);
            if (!analysis.defects().isEmpty() && last.findBatches(body)) {
                analysis = testedWrites.analyse(body, code, calls);
            }
            List<Defect> own = List.copyOf(analysis.defects());
            Optional<BodyCalls> known = own.isEmpty() ? Optional.empty() : calls.withoutGuesses();
            List<Defect> certain = known.isEmpty()
                    ? own
                    : List.copyOf(testedWrites.analyse(body, code, known.get()).defects());
            for (Defect defect : Stream.concat(own.stream(), calls.defectsInCallees().stream())
                    .toList()) {
                boolean isOwn = own.contains(defect);
                Problem problem = describe(defect, body);
                boolean needsLaterWork = isDropped(defect) || isCaught(defect) || (goesOn(defect) && isOwn);
                if ((isDropped(defect) && last.mayBeDropped(body, defect.at()))
                        || (needsLaterWork && last.isWorkAssumedAbsent(problem.rule(), body.file(), defect.at()))) {
                    continue;
                }
                // A defect that depends on a guessed callee gets the rule for what cannot be verified.
                boolean isGuess =
                        isOwn && certain.stream().noneMatch(each -> each.at().equals(defect.at()));
                problems.add(isGuess ? guessed(defect) : problem);
            }
            problems.addAll(testedWrites.check(body, analysis, calls));
            problems.addAll(analysis.throwsAnywhere() ? Retries.check(body, analysis::thrownIn) : List.of());
        }
        return problems;
    }

    /** A test that does not work is reported even where none is needed, because its author relies on it. */
    private static boolean isDropped(Defect defect) {
        return defect.kind() == IgnoredResultAnalysis.Kind.IGNORED
                && Set.of(Mistake.UNUSED, Mistake.LOGGED).contains(defect.mistake());
    }

    private static boolean isCaught(Defect defect) {
        return defect.kind() == IgnoredResultAnalysis.Kind.CAUGHT
                || defect.kind() == IgnoredResultAnalysis.Kind.CAUGHT_WITH_OTHERS;
    }

    private static boolean goesOn(Defect defect) {
        return defect.kind() == IgnoredResultAnalysis.Kind.RETRIED
                || defect.kind() == IgnoredResultAnalysis.Kind.CONTINUED;
    }

    private static Problem describe(Defect defect, MethodState body) {
        return switch (defect.kind()) {
            case IGNORED -> ignored(defect, body);
            case RETRIED ->
                swallowed(
                                defect,
                                "This write can run again after it changed no row, although the worker may have lost its claim.",
                                "Return or throw if no row was written, and exclude that exception from any retry.")
                        .fixedBy(FixKind.STOP_JOB);
            case CONTINUED ->
                swallowed(
                                defect,
                                "The worker continues"
                                        + (defect.other().matches("\\w+") ? " with " + defect.other() + "()" : "")
                                        + " after this write changed no row, although it may have lost its claim.",
                                "Return or throw if no row was written.")
                        .fixedBy(FixKind.STOP_JOB);
            case CAUGHT ->
                swallowed(
                                defect,
                                "The worker catches the exception of a rejected write and continues without its claim.",
                                hasVariable(defect)
                                        ? "Rethrow " + defect.name() + "."
                                        : "Name the exception, and rethrow it.")
                        .fixedBy(FixKind.STOP_JOB);
            case CAUGHT_WITH_OTHERS ->
                swallowed(
                                defect,
                                "This clause also catches the exception of a rejected write, so the worker continues without its claim.",
                                rethrow(defect))
                        .fixedBy(FixKind.STOP_JOB);
            case DISCARDED ->
                swallowed(
                        defect,
                        "The exception of a rejected write is lost in " + defect.name()
                                + "(), so the worker continues without its claim.",
                        "Let that exception reach the job: pass it on instead of recovering, and wait for the result of a task.");
        };
    }

    private static Problem guessed(Defect defect) {
        return new Problem(
                        Rule.UnverifiableEpoch,
                        defect.at(),
                        "This code may call an implementation that writes under a claim, and would not stop if that write were rejected.",
                        "Stop the job if the write is rejected.")
                .severe();
    }

    private static String rethrow(Defect defect) {
        if (defect.other().isEmpty() || defect.other().equals(Exceptions.UNNAMED)) {
            return "Throw an exception of its own type if no row was written, and rethrow it in an earlier clause.";
        }
        // A lease that lapses also ends the execution, with a sibling of FencedOutException.
        String type = Exceptions.isFencedOut(defect.other()) ? "ExecutionCancelledException" : defect.other();
        String name = hasVariable(defect) ? defect.name() : "e";
        return "Add before it: catch (" + type + " " + name + ") { throw " + name + "; }";
    }

    /** In {@code catch (Exception _)}, JavaParser gives the variable the name {@code _}, and javac an empty one. */
    private static boolean hasVariable(Defect caught) {
        return !caught.name().isEmpty() && !caught.name().equals("_");
    }

    private static Problem swallowed(Defect defect, String message, String fix) {
        return new Problem(Rule.FencedOutSwallowed, defect.at(), message, fix);
    }

    private static Problem ignored(Defect defect, MethodState body) {
        boolean executesSql = body.calls().keySet().stream()
                .anyMatch(call -> call.span().equals(defect.at())
                        && !body.executedBy(call).isEmpty());
        String result = executesSql && defect.mistake() != Mistake.FLAG
                ? "The result of this write "
                : "The result of '" + defect.name() + "' ";
        FixKind stopping = defect.mistake() == Mistake.UNUSED ? FixKind.TEST_RESULT : FixKind.STOP_JOB;
        return new Problem(
                        Rule.FencedResultIgnored,
                        defect.at(),
                        result + defect.mistake().description() + ". A rejected write can go unnoticed.",
                        defect.mistake().fix())
                .fixedBy(isDropped(defect) ? stopping : FixKind.OTHER);
    }

    /** Describes a call or annotation that leaves no count to test. */
    public static Problem discarded(Span at, MethodState body) {
        Optional<Method> declaration =
                body.place().method().filter(method -> method.body().isEmpty());
        if (declaration.isPresent()) {
            return Problem.returnsNoCount(at, declaration.get().name());
        }
        boolean setting = body.file().written(at).matches("(?s).*[aA]ssertUpdates\\s*\\([^()]*\\)");
        return new Problem(
                Rule.FencedResultIgnored,
                at,
                (setting ? "This setting stops the writer from testing" : "This call does not return")
                        + " the update count. A rejected write can go unnoticed.",
                setting
                        ? "Remove it; the writer throws by default."
                        : "Use a method that returns the count, such as update() or rowsUpdated(), and stop the job if it is 0.");
    }
}
