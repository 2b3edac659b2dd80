package dev.fencing.java.jobs.execution;

import dev.fencing.java.flow.carriers.CallOperand;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the call that takes a callback off its thread. {@link Placements} assumes that every unknown library does. This
 * class names the call, and tells whether it is known to.
 */
public record HandOffs(CallGraph graph) {

    /**
     * Returns the call to which the innermost callback around some code is given, of those that may leave the thread.
     */
    public Optional<Expression.Call> around(Member member, Expression code) {
        List<Expression.Call> calls = leaving(member, code)
                .flatMap(closure -> consumers(new Mention(member, closure)))
                .toList();
        TypedBody body = graph.body(member);
        return calls.stream()
                .map(call -> ThreadTransactions.carriesJob(body.owner(call), call.name())
                        ? body.syntax().consumer(call).orElse(call)
                        : call)
                .filter(call -> !Placements.of(graph).runsInPlace(body, call))
                .findFirst();
    }

    /** Whether some code is in a callback that is known to run on another thread, such as that of an executor. */
    public boolean isCertain(Member member, Expression code) {
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        if (code instanceof Expression.Call own && changesThread(graph.body(member), own)) {
            return true;
        }
        Deque<Mention> pending = leaving(member, code)
                .map(closure -> new Mention(member, closure))
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            Mention task = pending.pop();
            TypedBody body = graph.body(task.member());
            if (task.at() instanceof Expression.New created && BackgroundWork.isThread(created.type())) {
                return true;
            }
            // A helper may wrap the task, as in execute(() -> task.run()).
            body.syntax()
                    .enclosingClosure(task.at())
                    .filter(any -> !task.member().equals(member))
                    .filter(seen::add)
                    .ifPresent(wrapper -> pending.add(new Mention(task.member(), wrapper)));
            for (Expression.Call call : consumers(task).filter(seen::add).toList()) {
                if (changesThread(body, call)) {
                    return true;
                }
                if (ThreadTransactions.carriesJob(body.owner(call), call.name())) {
                    pending.add(new Mention(task.member(), call));
                }
                // A helper of the application passes the task on.
                body.targets(call).stream()
                        .flatMap(callee -> callee.method().parameters().stream()
                                .filter(each -> !Containers.isValue(each.type()))
                                .flatMap(parameter -> graph.body(callee).syntax().uses(parameter).stream())
                                .map(use -> new Mention(callee, use)))
                        .forEach(pending::add);
            }
        }
        return false;
    }

    /** Whether a method starts jobs: it calls one, or hands work to a scheduler or another thread. */
    public boolean startsWork(Member member) {
        TypedBody body = graph.body(member);
        FencedJobMethods jobs = new FencedJobMethods(graph);
        return body.syntax().calls().stream()
                .anyMatch(call -> changesThread(body, call)
                        || ThreadTransactions.needsNoTransaction(body.owner(call), call.name())
                        || body.targets(call).stream().anyMatch(jobs::isJob));
    }

    /** Whether a library is known to run the task of a call on another thread. */
    public boolean changesThread(TypedBody body, Expression.Call call) {
        return body.targets(call).isEmpty()
                && (graph.module()
                                .hasSupertype(body.owner(call), type -> BackgroundWork.changesThread(type, call.name()))
                        || (!call.arguments().isEmpty() && Placements.isParallel(body.syntax(), call)));
    }

    /**
     * Whether a call runs an operand on another thread, as {@code pool.execute(task)} and {@code thread.start()} do.
     */
    public boolean startsTask(CallOperand task) {
        TypedBody body = graph.body(task.member());
        Expression.Call call = task.call();
        if (task.isReceiver()) {
            return call.name().equals("start")
                    && graph.module().hasSupertype(body.owner(call), BackgroundWork::isThread);
        }
        return changesThread(body, call)
                || (BackgroundWork.invokesTasks(body.owner(call), call.name())
                        && body.targets(call).isEmpty());
    }

    private Stream<Expression> leaving(Member member, Expression code) {
        return graph.body(member)
                .syntax()
                .enclosingClosures(code)
                .takeWhile(closure ->
                        Placements.of(graph).ofCallback(member, closure).contains(Placement.ELSEWHERE));
    }

    /** Returns the calls and constructors to which a value is passed, directly or through a local variable. */
    private Stream<Expression.Call> consumers(Mention value) {
        BodySyntax syntax = graph.body(value.member()).syntax();
        return syntax.withUses(value.at())
                .flatMap(each -> syntax.container(each).orElse(null) instanceof Expression.New created
                        ? Stream.of(syntax.asCall(created))
                        : syntax.consumer(each).stream());
    }
}
