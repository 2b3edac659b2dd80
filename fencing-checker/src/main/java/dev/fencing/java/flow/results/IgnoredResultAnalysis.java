package dev.fencing.java.flow.results;

import dev.fencing.java.flow.models.async.AsyncOperators;
import dev.fencing.java.flow.results.Rejection.Phase;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Assumes for each write of a body in turn that it is rejected, and collects the defects and the body's summary. */
public final class IgnoredResultAnalysis {

    /** How a rejection is mishandled. */
    public enum Kind {
        IGNORED,
        RETRIED,
        CONTINUED,
        /** A clause that names the exception of a rejected write lets the worker continue. */
        CAUGHT,
        /** A clause for a general exception does so. */
        CAUGHT_WITH_OTHERS,
        /** A helper, an operator or a dropped future discards the exception. */
        DISCARDED
    }

    /**
     * A mishandled rejection.
     *
     * @param name the called method, or the variable of the catch clause
     * @param other the call that follows the write, or the type of the caught exception; empty if unknown
     * @param mistake why the result is ignored, if it is
     */
    public record Defect(Kind kind, Span at, String name, String other, Mistake mistake) {

        public Defect {
            name = KotlinLibrary.sourceName(name);
            other = KotlinLibrary.sourceName(other);
        }

        Defect(Kind kind, Span at, String name, String other) {
            this(kind, at, name, other, Mistake.UNUSED);
        }

        public Defect movedTo(Span place) {
            return new Defect(kind, place, name, other, mistake);
        }
    }

    /**
     * A write without a defect, and what the code does after noticing its rejection.
     *
     * @param awaited whether a loop repeats it until it is applied
     * @param following the calls that then run just as after an applied write
     */
    public record Tested(Expression write, boolean awaited, List<Expression> following) {}

    private final CallFacts calls;
    private final Statement body;
    private final List<Defect> defects = new ArrayList<>();
    private final List<Tested> tested = new ArrayList<>();
    private final Set<Rejection.Thrown> thrown = new LinkedHashSet<>();
    private boolean continuesAfterGeneralCatch;
    private RejectionSummary summary = RejectionSummary.NONE;

    private IgnoredResultAnalysis(Statement body, CallFacts calls) {
        this.body = body;
        this.calls = calls;
    }

    public static IgnoredResultAnalysis of(Statement body, CallFacts calls) {
        return of(body, calls, DeletedRows.NONE);
    }

    /** The same, but lets the body go on once it has found that a row is missing. */
    public static IgnoredResultAnalysis of(Statement body, CallFacts calls, DeletedRows deletedRows) {
        IgnoredResultAnalysis analysis = new IgnoredResultAnalysis(body, calls);
        Set<Span> writes = Trees.find(body, Expression.class)
                .filter(call -> calls.summary(call).result().isPresent())
                .map(Expression::span)
                .collect(Collectors.toSet());
        Predicate<Span> related = writes.isEmpty() ? code -> false : new Taint(body, Set.of(), writes)::reaches;
        Trees.forEachExpression(body, call -> analysis.write(call, related, deletedRows));
        // Inner handlers come first, because outer ones receive what they rethrow.
        Map<Integer, Runnable> handlers = new TreeMap<>();
        Trees.forEachStatement(body, statement -> {
            if (statement instanceof Statement.Try attempt) {
                handlers.put(attempt.span().end(), () -> analysis.handlers(attempt));
            } else if (statement instanceof Statement.Throw raise
                    && raise.value() instanceof Expression.New created
                    && Exceptions.isFencedOut(created.type())) {
                analysis.thrown.add(new Rejection.Thrown(raise.span(), Exceptions.FENCED_OUT));
            }
        });
        Trees.forEachExpression(body, each -> {
            if (each instanceof Expression.Call call && !analysis.thrown.isEmpty()) {
                handlers.put(call.span().end(), () -> {
                    analysis.handlersInCallee(call);
                    analysis.errorOperator(call);
                });
            }
        });
        handlers.values().forEach(Runnable::run);
        if (!analysis.thrown.isEmpty()) {
            Trees.find(body, Statement.Run.class).forEach(analysis::droppedFuture);
        }
        return analysis;
    }

    /** Summarises what a body does when a parameter holds the result of a rejected write. */
    public static ParameterSummary ofParameter(
            Statement body, CallFacts calls, List<String> names, int index, RejectionFact value) {
        Rejection rejection = new IgnoredResultAnalysis(body, calls).rejectionAt(new Span(-1, -1));
        // The other arguments are unknown here, and may be counts too.
        rejection.related = new Taint(body, Set.copyOf(names), Set.of())::reaches;
        RejectionFlow flow = new RejectionFlow(rejection, ControlFlowGraph.of(body), false);
        Set<Phase> exits =
                flow.solve(Phase.UNTESTED, Map.of(names.get(index), value)).keySet();
        Set<String> types =
                rejection.thrown.stream().map(Rejection.Thrown::type).collect(Collectors.toSet());
        return new ParameterSummary(
                !rejection.isIgnored(),
                !exits.isEmpty(),
                summarize(rejection, flow, exits).join(RejectionSummary.throwing(types)));
    }

    /** Whether any part of the body reports a rejection by an exception. */
    public boolean throwsAnywhere() {
        return !thrown.isEmpty();
    }

    public List<Defect> defects() {
        return defects;
    }

    public List<Tested> tested() {
        return tested;
    }

    /** Whether the body tests, or returns, a count that is greater than 0 and less than it should be. */
    public boolean noticesShortCount(Expression write) {
        Rejection rejection = rejectionAt(write.span());
        rejection.partial = true;
        RejectionFlow flow = new RejectionFlow(rejection, ControlFlowGraph.of(body), false);
        flow.solve(Phase.BEFORE, Map.of());
        return rejection.usedOnSomePath
                || flow.returned().filter(RejectionFact::isResult).isPresent();
    }

    public RejectionSummary summary() {
        return summary.join(RejectionSummary.throwing(thrownIn(body.span())));
    }

    /** Returns the exceptions that report a rejection in part of the body and that the body does not catch. */
    public Set<String> thrownIn(Span code) {
        return thrown.stream()
                .filter(each -> code.contains(each.at()) && !calls.isInOwnExecution(each.at(), code))
                .map(Rejection.Thrown::type)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Rejection rejectionAt(Span call) {
        return new Rejection(body, calls, call, Optional.empty(), "");
    }

    private void write(Expression call, Predicate<Span> related, DeletedRows deletedRows) {
        RejectionSummary callee = calls.summary(call);
        callee.thrown().forEach(type -> thrown.add(new Rejection.Thrown(call.span(), type)));
        if (callee.result().isEmpty() && !callee.hides()) {
            return;
        }
        Rejection rejection = rejectionAt(call.span());
        rejection.related = related;
        rejection.deletedRows = deletedRows;
        follow(rejection);
        String name = Trees.methodOf(call);
        if (rejection.continues) {
            defects.add(
                    new Defect(rejection.retried ? Kind.RETRIED : Kind.CONTINUED, call.span(), name, rejection.next));
        } else if (callee.result().isPresent() && rejection.reached && rejection.isIgnored()) {
            defects.add(new Defect(Kind.IGNORED, call.span(), name, "", rejection.mistake()));
        } else if (rejection.reached) {
            // Code that collects the rejected elements goes on with the others on purpose.
            tested.add(new Tested(
                    call, rejection.awaited, rejection.collected ? List.of() : List.copyOf(rejection.following)));
        }
    }

    private void handlers(Statement.Try attempt) {
        Span guarded = new Span(attempt.span().start(), attempt.body().span().end());
        for (Statement.Catch clause : attempt.catches()) {
            Predicate<String> caught =
                    type -> clause.types().stream().anyMatch(handler -> Exceptions.catches(handler, type));
            Optional<String> exception = clause.types().stream().anyMatch(Exceptions::isFencedOut)
                    ? Optional.of(Exceptions.FENCED_OUT)
                    : thrownIn(guarded).stream().filter(caught).findFirst();
            thrown.removeIf(each -> guarded.contains(each.at())
                    && (caught.test(each.type())
                            || (exception.isPresent() && each.type().isEmpty())));
            if (exception.isPresent() && !calls.runsExecution(guarded)) {
                Rejection rejection = new Rejection(body, calls, clause.span(), Optional.of(attempt), exception.get());
                follow(rejection);
                if (rejection.continues) {
                    continuesAfterGeneralCatch |= clause.types().stream().noneMatch(Exceptions::isFencedOut);
                    boolean named = clause.types().stream()
                            .map(Names::simple)
                            .anyMatch(type -> Exceptions.isFencedOut(type)
                                    || (type.equals(exception.get()) && !type.equals(Exceptions.UNNAMED)));
                    defects.add(new Defect(
                            named ? Kind.CAUGHT : Kind.CAUGHT_WITH_OTHERS,
                            clause.span(),
                            clause.name(),
                            exception.get()));
                }
            }
        }
    }

    /** A helper that runs a callback may catch or retry what the callback throws. */
    private void handlersInCallee(Expression.Call call) {
        for (int i = 0; i < call.arguments().size(); i++) {
            Expression callback = call.arguments().get(i);
            if (!Trees.isFunction(callback)
                    || thrownIn(callback.span()).isEmpty()
                    || calls.claimsPerIteration(callback.span())) {
                continue;
            }
            calls.withFailingCallback(call, i, thrownIn(callback.span())).ifPresent(callee -> {
                thrown.removeIf(each -> callback.span().contains(each.at()));
                callee.summary().thrown().forEach(type -> thrown.add(new Rejection.Thrown(call.span(), type)));
                Rejection rejection = rejectionAt(call.span());
                if (callee.summary().hides()) {
                    follow(rejection);
                }
                if (rejection.continues || callee.continuesAfterGeneralCatch) {
                    defects.add(new Defect(Kind.DISCARDED, call.span(), call.name(), ""));
                }
            });
        }
    }

    /** An operator of a future or publisher may retry or discard what an earlier stage throws. */
    private void errorOperator(Expression.Call call) {
        boolean retries = AsyncOperators.retriesAnyFailure(call);
        boolean discards =
                AsyncOperators.recovers(call) && onlyLogs(call.arguments().get(0));
        if (!(retries || discards) || call.receiver().isEmpty()) {
            return;
        }
        BodySyntax syntax = new BodySyntax(List.of(body));
        // A variable may hold the earlier stages. If it has another use, that one may still see the failure.
        List<Expression> earlier =
                syntax.chain(call.receiver().get()).takeWhile(syntax::isOnlyUse).toList();
        Predicate<Span> isStage = at -> call.span().contains(at)
                || earlier.stream().anyMatch(each -> each.span().contains(at));
        List<Expression> stages = earlier.stream()
                .flatMap(each -> Trees.expressionsIn(each).stream())
                .toList();
        if (calls.runsExecution(call.span())
                || stages.stream().anyMatch(each -> calls.claimsPerIteration(each.span()))
                || earlier.stream().allMatch(each -> thrownIn(each.span()).isEmpty())
                || stages.stream()
                        .map(calls::summary)
                        .anyMatch(each ->
                                each.result().isPresent() && !each.thrown().isEmpty())
                || defects.stream().anyMatch(each -> isStage.test(each.at()))) {
            return;
        }
        thrown.removeIf(each -> isStage.test(each.at()));
        Rejection rejection = rejectionAt(call.span());
        if (!retries) {
            follow(rejection);
        }
        if (retries || rejection.continues) {
            defects.add(new Defect(retries ? Kind.RETRIED : Kind.DISCARDED, call.span(), call.name(), ""));
        }
    }

    /** The exception of a task is lost with its future. Starting more of the same tasks is ordinary fan-out. */
    private void droppedFuture(Statement.Run statement) {
        if (statement.expression() instanceof Expression.Call call
                && AsyncOperators.startsTask(call)
                && calls.flow(call) != Callbacks.Flow.UNKNOWN
                && !calls.runsExecution(call.span())
                && defects.stream().noneMatch(each -> call.span().contains(each.at()))
                && call.arguments().stream()
                        .anyMatch(task -> !thrownIn(task.span()).isEmpty() && !calls.claimsPerIteration(task.span()))) {
            Rejection rejection = rejectionAt(call.span());
            new RejectionFlow(rejection, ControlFlowGraph.of(body), false).solve(Phase.BEFORE, Map.of());
            if (rejection.continues && !rejection.retried) {
                defects.add(new Defect(Kind.DISCARDED, call.span(), call.name(), ""));
            }
        }
    }

    /** Whether a handler at most logs, and then returns null or an empty publisher. */
    private boolean onlyLogs(Expression handler) {
        return handler instanceof Expression.Lambda
                && Trees.find(handler, Statement.class)
                        .allMatch(each -> each instanceof Statement.Block
                                || (each instanceof Statement.Run run && calls.logs(run.expression()))
                                || (each instanceof Statement.Return result
                                        && result.value()
                                                .filter(value -> Trees.isLiteral(value, "null")
                                                        || Trees.methodOf(value).equals("empty"))
                                                .isPresent()));
    }

    private void follow(Rejection rejection) {
        RejectionFlow flow = new RejectionFlow(rejection, ControlFlowGraph.of(body), false);
        Set<Phase> exits = flow.solve(Phase.BEFORE, Map.of()).keySet();
        rejection.usedOnSomePath |= flow.returned().isPresent();
        rejection.continues &= rejection.attempt.isPresent()
                || !rejection.collected
                || flow.returned().isEmpty();
        thrown.addAll(rejection.thrown);
        summary = summary.join(summarize(rejection, flow, exits));
    }

    private static RejectionSummary summarize(Rejection rejection, RejectionFlow flow, Set<Phase> exits) {
        boolean hides = exits.contains(Phase.NOTICED)
                && flow.returned().isEmpty()
                && !rejection.recorded
                && !rejection.continues;
        return new RejectionSummary(flow.returned(), hides, Set.of());
    }
}
