package dev.fencing.code.paths;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Links.Link;
import dev.fencing.code.library.Containers;
import dev.fencing.code.resolve.Generics;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the class of the receiver along a path. If a base class calls an override on {@code this}, the override's
 * writes count only for the callers whose object may be of the override's class.
 */
record Receivers(CallGraph graph) {

    /** Returns a write as the caller sees it, or nothing if the class of the receiver rules it out. */
    Optional<Reach> narrow(Link link, Reach reach) {
        TypedBody body = graph.body(link.caller());
        String callee = link.callee().className();
        boolean isCall = body.targets(link.call()).contains(link.callee());
        List<Expression> objects = isCall ? List.of(body.receiver(link.call())) : tasks(body, link);
        if (objects.size() != 1) {
            return Optional.of(reach.on(""));
        }
        String own = link.caller().className();
        // In a nested or anonymous class, an unqualified call may be one of the enclosing object.
        boolean isOwn = Trees.isItself(objects.get(0))
                && (isSubtype(own, callee) || isSubtype(callee, own))
                && !isInHeir(body, link.call(), callee);
        StaticType type = isOwn ? StaticType.of(own) : body.type(objects.get(0));
        if ((!reach.receiver().isEmpty() && !mayBe(type, reach.receiver(), callee))
                || (isCall && !isOwn && hasOtherArguments(type, callee))) {
            return Optional.empty();
        }
        String needed = reach.receiver().isEmpty() ? callee : reach.receiver();
        return Optional.of(reach.on(isOwn && !needed.equals(own) && isSubtype(needed, own) ? needed : ""));
    }

    /** Returns the objects that a call gives to a library, which then calls their method. */
    private List<Expression> tasks(TypedBody body, Link link) {
        return link.call().arguments().stream()
                .filter(each -> isSubtype(body.type(each).name(), link.callee().className()))
                .toList();
    }

    /** Whether a call is in an anonymous or local class that may have the callee itself. */
    private boolean isInHeir(TypedBody body, Expression code, String callee) {
        return body.syntax()
                .enclosingClosure(code)
                .filter(closure -> closure instanceof Expression.ClassLiteral
                        || (closure instanceof Expression.New
                                && haveCommonSubtype(body.type(closure).name(), callee)
                                && graph.isApplication(body.type(closure).name()))
                        || isInHeir(body, closure, callee))
                .isPresent();
    }

    /** A {@code Handler<String>} is no object of a class that implements {@code Handler<Long>}. */
    private boolean hasOtherArguments(StaticType receiver, String callee) {
        if (receiver.guessed()
                || receiver.arguments().isEmpty()
                || receiver.name().equals(callee)) {
            return false;
        }
        List<StaticType> implemented = new Generics(graph.module()).arguments(StaticType.of(callee), receiver.name());
        return IntStream.range(
                        0, Math.min(implemented.size(), receiver.arguments().size()))
                .anyMatch(i ->
                        areUnrelated(implemented.get(i), receiver.arguments().get(i)));
    }

    private boolean areUnrelated(StaticType one, StaticType other) {
        return Stream.of(one, other)
                        .allMatch(each -> !each.isVariable()
                                && !each.guessed()
                                && (graph.isApplication(each.name()) || Containers.isValue(each.name())))
                && !Names.simple(one.name()).equals(Names.simple(other.name()))
                && !isSubtype(one.name(), other.name())
                && !isSubtype(other.name(), one.name());
    }

    /** An unqualified call of an enclosing class's method has a receiver that is unrelated to the callee. */
    private boolean mayBe(StaticType receiver, String needed, String callee) {
        return !receiver.isKnown()
                || receiver.guessed()
                || !haveCommonSubtype(receiver.name(), callee)
                || haveCommonSubtype(receiver.name(), needed);
    }

    private boolean haveCommonSubtype(String one, String other) {
        return isSubtype(one, other) || graph.withSubtypes(other).anyMatch(each -> isSubtype(each, one));
    }

    private boolean isSubtype(String type, String of) {
        return graph.module().isSubtype(type, of);
    }
}
