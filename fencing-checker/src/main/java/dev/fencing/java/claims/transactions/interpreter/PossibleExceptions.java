package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.model.LibraryExceptions;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.KotlinHint;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds the ways in which code that is not followed can throw. A call may throw any unchecked exception, and each
 * checked one that the code around it declares or catches, unless there is evidence that it cannot.
 *
 * <pre>{@code
 * invoices.insert(job);
 * mail.send(job);   // an IOException skips the check, and Spring commits on it
 * if (jobs.complete(job) == 0) throw lost();
 * }</pre>
 *
 * <p>An exception that cannot really occur only adds a path on which the proof must hold too.
 */
record PossibleExceptions(Interpreter run) {

    /** Adds the exceptions of a library, with {@code failed} as the state after one that a database has caused. */
    void ofLibrary(Invocation call, State state, State failed) {
        Frame frame = call.frame();
        String owner = call.owner();
        boolean isStatement = run.model.sql().isStatement(frame.body(), call.call());
        boolean isKnown = new LibraryExceptions(run.model).isKnown(call.body(), call.call());
        boolean mayRunOwnCode = !isKnown || isGivenObjects(call);
        frame.exits().raise(state, mayRunOwnCode ? ThrownType.ANY_UNCHECKED : ThrownType.OF_LIBRARY);
        if (isStatement) {
            frame.exits().raise(failed, ThrownType.OF_DATABASE);
        }
        if (PlainCalls.throwsSneakily(call.name())) {
            frame.exits().raise(state, ThrownType.anyOf(Exceptions.EXCEPTION));
        }
        if (frame.member().in().file().isKotlin()) {
            if (run.model.kotlin().onlyComputes(call.body(), call.call())) {
                return;
            } else if (run.model.kotlin().isGivenCode(call.body(), call.call())) {
                frame.exits().raise(state, ThrownType.anyOf(Exceptions.EXCEPTION));
            }
        }
        checked(frame, owner, call.name(), isKnown, mayRunOwnCode)
                .forEach(each -> frame.exits().raise(failed, each));
    }

    /** Adds the exceptions that the Java form of a Kotlin expression leaves out, and returns the paths that go on. */
    List<State.Result> withHints(Frame frame, Expression code, List<State.Result> results) {
        SourceFile file = frame.member().in().file();
        if (!file.isKotlin()) {
            return results;
        }
        Predicate<KotlinHint> has = hint -> hint.isAt(file.text(), code.span().end());
        List<State.Result> remaining = new ArrayList<>();
        for (State.Result each : results) {
            if (has.test(KotlinHint.OR_THROW)) {
                ofUnknownCode(frame, each.state().at(frame, code.span()));
            }
            if (has.test(KotlinHint.CONVERTED)) {
                remaining.add(each.with(each.value().is(TrackedConstant.UNKNOWN)));
                continue;
            } else if (has.test(KotlinHint.NOT_NULL)) {
                frame.exits()
                        .raise(
                                each.state(),
                                new ThrownType(
                                        "java.lang.NullPointerException", true, ThrownType.Source.LIBRARY, true));
            }
            if (!has.test(KotlinHint.NOT_NULL) || !each.value().constant().equals(TrackedConstant.NULL)) {
                remaining.add(each);
            }
        }
        return remaining;
    }

    /** Adds the exceptions of the {@code close()} at the end of a {@code try}. */
    void ofClosing(Frame frame, String type, State state) {
        boolean isKnown = PlainCalls.throwsOnlyItsOwn(type);
        frame.exits().raise(state, isKnown ? ThrownType.OF_LIBRARY : ThrownType.ANY_UNCHECKED);
        List<Member> own = run.model.closers(type);
        own.forEach(each -> ofMethod(frame, each, state));
        if (own.stream().noneMatch(each -> each.className().equals(type))) {
            checked(frame, type, "close", isKnown, !isKnown)
                    .forEach(each -> frame.exits().raise(state, each));
        }
    }

    /** Adds the exceptions of a method of the application. */
    void ofMethod(Frame frame, Member method, State state) {
        frame.exits().raise(state, ThrownType.ANY_UNCHECKED);
        run.model.thrownBy(method).forEach(type -> frame.exits().raise(state, ThrownType.anyOf(type)));
    }

    void ofUnknownCode(Frame frame, State state) {
        frame.exits().raise(state, ThrownType.ANY_UNCHECKED);
        frame.checked().forEach(type -> frame.exits().raise(state, ThrownType.anyOf(type)));
    }

    /** A row mapper, a comparator or an entity is code of the application. Closures add their exceptions themselves. */
    private static boolean isGivenObjects(Invocation call) {
        TypedBody body = call.body();
        return body.syntax()
                .chain(call.call())
                .flatMap(step -> step instanceof Expression.Call each ? each.arguments().stream() : Stream.empty())
                .filter(PossibleExceptions::mayBeObject)
                .anyMatch(each -> !Containers.isValue(body.type(each).name()));
    }

    /** Leaves out literals, operators and closures. */
    private static boolean mayBeObject(Expression argument) {
        return argument instanceof Expression.New
                || argument instanceof Expression.Call
                || argument instanceof Expression.Cast
                || argument instanceof Expression.Conditional
                || argument instanceof Expression.Element
                || argument instanceof Expression.Switch
                || !Trees.nameOf(argument).isEmpty();
    }

    private List<ThrownType> checked(Frame frame, String owner, String method, boolean isKnown, boolean mayRunOwnCode) {
        if (owner.startsWith("java.sql.") || owner.startsWith("javax.sql.")) {
            return List.of(new ThrownType("java.sql.SQLException", false, ThrownType.Source.LIBRARY, false));
        } else if (frame.checked().isEmpty()) {
            return List.of();
        }
        ProgramIndex module = run.model.module();
        Optional<List<String>> declared = new LibraryExceptions(run.model).declaredBy(owner, method);
        // The exception of a method such as orElseThrow is that of its callback.
        Predicate<String> isDeclared = type -> declared.orElse(List.of()).stream()
                .filter(each -> mayRunOwnCode || !each.equals(Exceptions.THROWABLE))
                .anyMatch(each -> ThrownType.anyOf(each).mayBe(module, type));
        // A library whose signatures are known throws no checked exception of the application.
        Predicate<String> mayBeUndeclared = type -> declared.isEmpty()
                || module.type(type).isEmpty()
                || run.model.graph().isApplication(owner);
        return frame.checked().stream()
                .filter(type -> isDeclared.test(type) || (!isKnown && mayBeUndeclared.test(type)))
                .map(ThrownType::anyOf)
                .toList();
    }
}
