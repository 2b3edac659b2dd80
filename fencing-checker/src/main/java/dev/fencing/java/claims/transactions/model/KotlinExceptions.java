package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.KotlinHint;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the Kotlin code that throws no checked exception. Kotlin declares none, and Spring still commits on them, so
 * only the code itself is evidence.
 *
 * <pre>{@code
 * invoices.insert(job)
 * Files.writeString(path, text)   // may throw an IOException, which nothing declares
 * check(jobs.complete(job) == 1)
 * }</pre>
 *
 * <p>A function counts only if each of its throws and calls, and those of all its callees, is known to be unchecked.
 */
public final class KotlinExceptions {

    private final TransactionModel model;
    private final Map<Member, Boolean> alone = new HashMap<>();
    private final Map<Member, Boolean> withCallees = new HashMap<>();

    KotlinExceptions(TransactionModel model) {
        this.model = model;
    }

    /** Whether a function, and all that it calls, throws only unchecked exceptions. */
    boolean areUnchecked(Member function) {
        return withCallees.computeIfAbsent(
                function,
                key -> Worklist.closure(List.of(function), this::runBy).stream()
                        .allMatch(each -> alone.computeIfAbsent(each, this::areUncheckedIn)));
    }

    /** Whether a library's function only computes, or reads a collection that is in memory. */
    public boolean onlyComputes(TypedBody body, Expression.Call call) {
        if (readsRowForSpring(body, call)) {
            return true;
        } else if (call.name().equals("hasNext") || call.name().equals("next")) {
            return body.syntax().initialValue(body.receiver(call)).orElse(null) instanceof Expression.Call source
                    && source.name().equals("iterator")
                    && PlainCalls.throwsOnlyItsOwn(body.owner(source));
        }
        // The decompiler writes firstOrNull() as such a stream.
        if (call.name().equals("findFirst") && body.receiver(call) instanceof Expression.Call source) {
            return source.name().equals("stream") && PlainCalls.throwsOnlyItsOwn(body.owner(source));
        }
        return KotlinLibrary.onlyComputes(body.owner(call), call.name()) && !isGivenCode(body, call);
    }

    /** Whether a library gets an object, such as a row mapper, that Kotlin lets throw what Java would not. */
    public boolean isGivenCode(TypedBody body, Expression.Call call) {
        return Trees.chain(call).stream()
                .flatMap(step -> step.arguments().stream())
                // The code of a closure is read where it stands.
                .filter(each ->
                        !Trees.isFunction(body.syntax().initialValue(each).orElse(each)))
                .map(each -> body.type(each).name())
                .anyMatch(type -> PlainCalls.isLazy(type)
                        || model.module().withSupertypes(type).stream().anyMatch(KotlinLibrary::isCallback));
    }

    /** Spring turns the {@code SQLException} of a row mapper into an unchecked one. */
    private static boolean readsRowForSpring(TypedBody body, Expression.Call call) {
        return body.owner(call).equals("java.sql.ResultSet")
                && body.syntax()
                        .enclosingClosure(call)
                        .filter(mapper -> Trees.find(mapper, Statement.Try.class)
                                .findAny()
                                .isEmpty())
                        .flatMap(body.syntax()::consumer)
                        .filter(query -> PlainCalls.wrapsSqlExceptions(body.owner(query)))
                        .isPresent();
    }

    private Stream<Member> runBy(Member member) {
        if (!member.in().file().isKotlin()) {
            return Stream.empty();
        }
        // The decompiler moves parts of a constructor to the fields that they initialize.
        Stream<Member> initializers = model.graph()
                .applicationTypes(member.className())
                .filter(any -> member.isConstructor())
                .flatMap(in -> model.graph().members(in.file()).stream()
                        .filter(each -> each.in().isSame(in)))
                .filter(each -> each.hasBody() && (each.field().isPresent() || each.isConstructor()));
        return Stream.concat(model.callees(member), initializers);
    }

    private boolean areUncheckedIn(Member member) {
        if (!member.in().file().isKotlin()) {
            // A class file does not show whether its language had to declare exceptions.
            return !member.isCompiled() && model.thrownBy(member).isEmpty();
        } else if (!member.method().thrown().isEmpty()) {
            return false;
        } else if (!member.hasBody()) {
            return model.sql().declared().isDeclaration(member)
                    || model.sql().declared().isRepository(member.className());
        }
        TypedBody body = model.graph().body(member);
        String code = member.in().file().text();
        return body.syntax()
                        .nodes(Statement.Throw.class)
                        .allMatch(each ->
                                ThrownType.anyOf(body.type(each.value()).name()).isUnchecked(model.module()))
                && body.syntax().expressions().stream()
                        .noneMatch(each -> each instanceof Expression.TooDeep
                                || KotlinHint.OR_THROW.isAt(code, each.span().end()))
                && body.syntax().calls().stream().allMatch(call -> areUncheckedAt(body, call));
    }

    private boolean areUncheckedAt(TypedBody body, Expression.Call call) {
        if (!body.targets(call).isEmpty()) {
            return !model.spring().wiring().hasUnlistedTarget(body, call);
        } else if (call.name().equals("super")) {
            return model.module().isThrown(body.member().className())
                    || body.member().in().type().supertypes().isEmpty();
        }
        return body.types().callees().logs(call) || !new LibraryExceptions(model).mayThrowChecked(body, call);
    }
}
