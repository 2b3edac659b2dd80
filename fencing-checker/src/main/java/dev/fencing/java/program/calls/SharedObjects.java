package dev.fencing.java.program.calls;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the expressions of a member through which one object can be reached.
 *
 * <pre>{@code
 * List<Job> claimed = jobs.claim();
 * Job first = claimed.get(0);   // a change to first shows in claimed
 * }</pre>
 *
 * <p>It ignores the order of statements, and does not tell the elements of a collection apart.
 */
public final class SharedObjects {

    private final Fixpoint<Member, Integer> returnedOperands;

    private SharedObjects(CallGraph graph) {
        this.returnedOperands = new Fixpoint<>(member -> graph.results(member)
                .flatMap(result -> operandsBehind(graph.body(member), result.at()).stream())
                .collect(Collectors.toSet()));
    }

    public static SharedObjects of(CallGraph graph) {
        return graph.module().shared(SharedObjects.class, "", () -> new SharedObjects(graph));
    }

    /** Returns an expression, and the variables, containers and wrappers from which it takes its object. */
    public List<Expression> behind(TypedBody body, Expression object) {
        List<Expression> found = new ArrayList<>();
        Worklist<Expression> pending = Worklist.byIdentity(object, each -> each);
        for (Expression next : pending) {
            if (!Containers.isValue(body.type(next).name())
                    && body.types().named(next).isEmpty()) {
                found.add(next);
                sources(body, next).forEach(pending::add);
            }
        }
        return found;
    }

    /**
     * The same for an object that is changed. A summary does not say which field of its receiver a callee uses, so
     * {@code this} also stands for the objects of some types that the member keeps in its fields.
     */
    public List<Expression> changedThrough(TypedBody body, Expression object, Predicate<StaticType> types) {
        List<Expression> all = new ArrayList<>(behind(body, object));
        if (Trees.isItself(object)) {
            keptInFields(body, field -> true).stream()
                    .filter(kept -> types.test(body.type(kept)))
                    .forEach(kept -> all.addAll(behind(body, kept)));
        }
        return all;
    }

    /** Returns the values that a member assigns to some fields of its own object. */
    private static List<Expression> keptInFields(TypedBody body, Predicate<KnownField> fields) {
        return body.syntax()
                .nodes(Expression.Assignment.class)
                .filter(each ->
                        body.types().ownField(each.target()).filter(fields).isPresent())
                .map(Expression.Assignment::value)
                .toList();
    }

    /** Returns the positions of the member's parameters, and of its receiver, among those expressions. */
    List<Integer> operandsBehind(TypedBody body, Expression object) {
        return behind(body, object).stream()
                .flatMap(each -> position(body, each).stream())
                .distinct()
                .toList();
    }

    /** Returns the position of the parameter that an expression names, or that of the receiver. */
    static Optional<Integer> position(TypedBody body, Expression name) {
        return Trees.isItself(name)
                ? Optional.of(TypedBody.RECEIVER)
                : body.syntax().variable(name).map(body.member()::positionOf).filter(position -> position >= 0);
    }

    private List<Expression> sources(TypedBody body, Expression value) {
        BodySyntax syntax = body.syntax();
        List<Expression> sources = new ArrayList<>(syntax.sources().of(value));
        body.containerOfInput(value).ifPresent(sources::add);
        if (syntax.variable(value).isPresent() && body.type(value).isContainer()) {
            syntax.usesOf(value)
                    .flatMap(use -> syntax.calledOn(use).stream())
                    .filter(call -> Containers.keepsArgument(call.name()))
                    .forEach(call -> sources.addAll(call.arguments()));
        } else if (value instanceof Expression.Element element) {
            sources.add(element.array());
        } else if (value instanceof Expression.Array array) {
            sources.addAll(array.elements());
        } else if (value instanceof Expression.New made) {
            // A wrapper keeps its arguments, but a copy constructor does not.
            made.arguments().stream()
                    .filter(each ->
                            body.type(each).isContainer() || !body.type(each).equals(body.type(made)))
                    .forEach(sources::add);
        } else if (value instanceof Expression.Call call) {
            sources.addAll(ofCall(body, call));
        } else if (!Trees.nameOf(value).isEmpty() && body.field(value).isPresent()) {
            sources.add(body.receiver(value));
            body.types()
                    .ownField(value)
                    .ifPresent(field -> sources.addAll(
                            keptInFields(body, each -> each.qualifiedName().equals(field.qualifiedName()))));
        }
        return sources;
    }

    private List<Expression> ofCall(TypedBody body, Expression.Call call) {
        if (!body.targetsWithBody(call).isEmpty()) {
            return body.targetsWithBody(call).stream()
                    .flatMap(target -> returnedOperands.get(target).stream())
                    .flatMap(position -> body.operands(call, position, false).stream())
                    .toList();
        } else if (!Containers.isContainer(body.owner(call))) {
            return body.field(call).isPresent() && !FieldStores.isGeneratedWither(call)
                    ? body.operands(call, TypedBody.RECEIVER, false)
                    : List.of();
        } else if (Callbacks.flow(call.name()) == Callbacks.Flow.MAP) {
            return call.arguments().stream()
                    .flatMap(callback -> body.syntax().results(callback).stream())
                    .toList();
        }
        return body.types().isStatic(call) ? call.arguments() : List.of(body.receiver(call));
    }
}
