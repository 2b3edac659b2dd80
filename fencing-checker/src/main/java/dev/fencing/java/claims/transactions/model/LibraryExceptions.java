package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks up what a library's method can throw. A method that is not known may throw anything. */
public record LibraryExceptions(TransactionModel model) {

    /** Whether a library's method may throw a checked exception into Kotlin code. */
    boolean mayThrowChecked(TypedBody body, Expression.Call call) {
        String owner = body.owner(call);
        if (model.kotlin().onlyComputes(body, call)) {
            return false;
        } else if (!isKnown(body, call) || model.kotlin().isGivenCode(body, call)) {
            return true;
        }
        return declaredBy(owner, call.name()).orElse(List.of()).stream()
                // Only the overload of orElseThrow that has a callback throws this.
                .anyMatch(each -> !call.arguments().isEmpty() || !each.equals(Exceptions.THROWABLE));
    }

    /** Whether a call throws only what its library documents, unless it is given code to run. */
    public boolean isKnown(TypedBody body, Expression.Call call) {
        return model.sql().isStatement(body, call)
                || PlainCalls.throwsOnlyItsOwn(body.owner(call))
                || (call.name().equals(BodySyntax.CONSTRUCTOR) && model.module().isThrown(body.owner(call)));
    }

    /** Returns the checked exceptions of all overloads, if the JDK or the class path has the method. */
    public Optional<List<String>> declaredBy(String owner, String method) {
        ProgramIndex module = model.module();
        return module.shared(Declared.class, owner + "." + method, () -> {
                    List<List<String>> overloads = module.withSupertypes(owner).stream()
                            .flatMap(type -> overloads(type, method))
                            .toList();
                    return new Declared(
                            overloads.isEmpty()
                                    ? Optional.empty()
                                    : Optional.of(overloads.stream()
                                            .flatMap(List::stream)
                                            .distinct()
                                            .filter(type ->
                                                    !ThrownType.anyOf(type).isUnchecked(module))
                                            .toList()));
                })
                .types();
    }

    private record Declared(Optional<List<String>> types) {}

    private Stream<List<String>> overloads(String type, String method) {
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
                        .map(each -> each.method().thrown().isEmpty()
                                        && model.sql().declared().isDeclaration(each)
                                ? List.<String>of()
                                : model.checkedIn(each)));
    }
}
