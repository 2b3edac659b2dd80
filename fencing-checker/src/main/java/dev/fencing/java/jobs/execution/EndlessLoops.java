package dev.fencing.java.jobs.execution;

import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells the loops that run until they are stopped from those that end with their input or with a successful try. */
record EndlessLoops(TypedBody body) {

    List<Statement.Loop> all() {
        return body.syntax().nodes(Statement.Loop.class).filter(this::isEndless).toList();
    }

    private boolean isEndless(Statement.Loop loop) {
        if (loop.over().isPresent()) {
            return false;
        } else if (!loop.condition().stream().allMatch(this::isFlag)) {
            return loop.condition().filter(each -> waits(each, loop)).isPresent();
        }
        return waits(loop.body(), loop)
                || Trees.find(loop.body(), Statement.class)
                        .filter(each -> leaves(each, loop) && !isInCatch(each, loop))
                        .allMatch(exit -> around(exit, loop)
                                .anyMatch(each -> each instanceof Statement.If test && isFlag(test.condition())));
    }

    /** Whether a condition depends on nothing that the method itself computes. */
    private boolean isFlag(Expression condition) {
        return Trees.expressionsIn(condition).stream()
                .noneMatch(each -> each instanceof Expression.Call call
                        ? Callbacks.advancesCursor(call.name())
                        : body.syntax().variable(each).isPresent()
                                && !body.type(each).name().endsWith("AtomicBoolean")
                                && !body.type(each).name().equals(KotlinLibrary.SCOPE));
    }

    private boolean waits(Object code, Statement.Loop loop) {
        return Trees.find(code, Expression.Call.class)
                .anyMatch(call -> BackgroundWork.waits(call.name()) && !isInCatch(call, loop));
    }

    private boolean leaves(Statement statement, Statement.Loop loop) {
        if (statement instanceof Statement.Leave leave) {
            return !leave.again()
                    && around(leave, loop)
                            .noneMatch(each -> each instanceof Statement.Loop || each instanceof Statement.Choose);
        }
        return statement instanceof Statement.Return && around(statement, loop).noneMatch(Expression.class::isInstance);
    }

    private boolean isInCatch(Object node, Statement.Loop loop) {
        return around(node, loop).anyMatch(Statement.Catch.class::isInstance);
    }

    private Stream<Object> around(Object node, Statement.Loop loop) {
        return Stream.iterate(
                        node,
                        Objects::nonNull,
                        each -> body.syntax().container(each).orElse(loop))
                .takeWhile(each ->
                        !(each instanceof Statement.Loop other && other.span().equals(loop.span())));
    }
}
