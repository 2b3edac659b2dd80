package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.KotlinHint;
import dev.fencing.code.library.PlainCalls;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Exceptions;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds the ways in which code that is not followed can throw. A call may throw any unchecked exception, and each
 * checked one that the code around it declares or catches, unless there is evidence that it cannot.
 */
record Failures(Interpreter run) {

    /** Adds the exceptions of a library, with {@code failed} as the state after one that a database has caused. */
    void ofLibrary(SourceCalls.Invocation call, State state, State failed) {
        Frame frame = call.frame();
        String owner = call.owner();
        boolean isStatement = run.model.sql.isStatement(frame.body(), call.call());
        boolean isKnown = isKnown(run.model, call.body(), call.call());
        boolean mayRunOwnCode = !isKnown || isGivenObjects(call);
        frame.exits().raise(state, mayRunOwnCode ? Thrown.ANY_UNCHECKED : Thrown.OF_LIBRARY);
        if (isStatement) {
            frame.exits().raise(failed, Thrown.OF_DATABASE);
        }
        if (PlainCalls.throwsSneakily(call.name())) {
            frame.exits().raise(state, Thrown.anyOf(Exceptions.EXCEPTION));
        }
        if (frame.member().in().file().isKotlin()) {
            if (run.model.kotlin.onlyComputes(call.body(), call.call())) {
                return;
            } else if (run.model.kotlin.isGivenCode(call.body(), call.call())) {
                frame.exits().raise(state, Thrown.anyOf(Exceptions.EXCEPTION));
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
                remaining.add(each.with(each.value().is(Constant.UNKNOWN)));
                continue;
            } else if (has.test(KotlinHint.NOT_NULL)) {
                frame.exits()
                        .raise(
                                each.state(),
                                new Thrown("java.lang.NullPointerException", true, Thrown.Source.LIBRARY, true));
            }
            if (!has.test(KotlinHint.NOT_NULL) || !each.value().constant().equals(Constant.NULL)) {
                remaining.add(each);
            }
        }
        return remaining;
    }

    /** Whether a library's method may throw a checked exception into Kotlin code. */
    static boolean mayThrowChecked(TransactionModel model, TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        return !model.kotlin.onlyComputes(body, call)
                && (!isKnown(model, body, call)
                        || model.kotlin.isGivenCode(body, call)
                        || declaredBy(model, owner, call.name()).orElse(List.of()).stream()
                                // Only the overload of orElseThrow that has a callback throws this.
                                .anyMatch(each -> !call.arguments().isEmpty() || !each.equals(Exceptions.THROWABLE)));
    }

    private static boolean isKnown(TransactionModel model, TypedBody body, Expression.Call call) {
        return model.sql.isStatement(body, call)
                || PlainCalls.throwsOnlyItsOwn(body.owner(call))
                || (call.name().equals(BodySyntax.CONSTRUCTOR) && model.module().isThrown(body.owner(call)));
    }

    /** Adds the exceptions of the {@code close()} at the end of a {@code try}. */
    void ofClosing(Frame frame, String type, State state) {
        boolean isKnown = PlainCalls.throwsOnlyItsOwn(type);
        frame.exits().raise(state, isKnown ? Thrown.OF_LIBRARY : Thrown.ANY_UNCHECKED);
        List<Member> own = run.model.closers(type);
        own.forEach(each -> ofMethod(frame, each, state));
        if (own.stream().noneMatch(each -> each.className().equals(type))) {
            checked(frame, type, "close", isKnown, !isKnown)
                    .forEach(each -> frame.exits().raise(state, each));
        }
    }

    /** Adds the exceptions of a method of the application. */
    void ofMethod(Frame frame, Member method, State state) {
        frame.exits().raise(state, Thrown.ANY_UNCHECKED);
        run.model.thrownBy(method).forEach(type -> frame.exits().raise(state, Thrown.anyOf(type)));
    }

    void ofUnknownCode(Frame frame, State state) {
        frame.exits().raise(state, Thrown.ANY_UNCHECKED);
        frame.checked().forEach(type -> frame.exits().raise(state, Thrown.anyOf(type)));
    }

    /** A row mapper, a comparator or an entity is code of the application. Closures add their exceptions themselves. */
    private static boolean isGivenObjects(SourceCalls.Invocation call) {
        TypedBody body = call.body();
        return body.syntax()
                .chain(call.call())
                .flatMap(step -> step instanceof Expression.Call each ? each.arguments().stream() : Stream.empty())
                .filter(each -> each instanceof Expression.New
                        || each instanceof Expression.Call
                        || each instanceof Expression.Cast
                        || each instanceof Expression.Conditional
                        || each instanceof Expression.Element
                        || each instanceof Expression.Switch
                        || !Trees.nameOf(each).isEmpty())
                .anyMatch(each -> !Containers.isValue(body.type(each).name()));
    }

    private List<Thrown> checked(Frame frame, String owner, String method, boolean isKnown, boolean mayRunOwnCode) {
        if (owner.startsWith("java.sql.") || owner.startsWith("javax.sql.")) {
            return List.of(new Thrown("java.sql.SQLException", false, Thrown.Source.LIBRARY, false));
        } else if (frame.checked().isEmpty()) {
            return List.of();
        }
        ProgramIndex module = run.model.module();
        Optional<List<String>> declared = declaredBy(run.model, owner, method);
        // The exception of a method such as orElseThrow is that of its callback.
        Predicate<String> isDeclared = type -> declared.orElse(List.of()).stream()
                .filter(each -> mayRunOwnCode || !each.equals(Exceptions.THROWABLE))
                .anyMatch(each -> Thrown.anyOf(each).mayBe(module, type));
        return frame.checked().stream()
                .filter(type -> isDeclared.test(type)
                        || (!isKnown
                                && (declared.isEmpty()
                                        || module.type(type).isEmpty()
                                        || run.model.graph.isApplication(owner))))
                .map(Thrown::anyOf)
                .toList();
    }

    /** Returns the checked exceptions of all overloads, if the JDK or the class path has the method. */
    private static Optional<List<String>> declaredBy(TransactionModel model, String owner, String method) {
        ProgramIndex module = model.module();
        return module.shared(Declared.class, owner + "." + method, () -> {
                    List<List<String>> overloads = module.withSupertypes(owner).stream()
                            .flatMap(type -> overloads(model, type, method))
                            .toList();
                    return new Declared(
                            overloads.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(overloads.stream()
                                            .flatMap(List::stream)
                                            .distinct()
                                            .filter(type -> !Thrown.anyOf(type).isUnchecked(module))
                                            .toList()));
                })
                .types();
    }

    private record Declared(Optional<List<String>> types) {}

    private static Stream<List<String>> overloads(TransactionModel model, String type, String method) {
        Class<?> inJdk = Exceptions.inJdk(type);
        if (inJdk != null) {
            Stream<? extends Executable> all = method.equals(BodySyntax.CONSTRUCTOR)
                    ? Stream.of(inJdk.getConstructors())
                    : Stream.of(inJdk.getMethods())
                            .filter(each -> each.getName().equals(method));
            return all.map(each ->
                    Stream.of(each.getExceptionTypes()).map(Class::getName).toList());
        }
        return model.module().signature(type).stream()
                .flatMap(in -> in.type().methods().stream()
                        .filter(each -> each.name().equals(method))
                        .map(each -> new Member(in, each))
                        // A library implements a repository's method, even if that is declared in Kotlin.
                        .map(each -> each.method().thrown().isEmpty() && model.sql.declared.isDeclaration(each)
                                ? List.<String>of()
                                : model.checkedIn(each)));
    }
}
