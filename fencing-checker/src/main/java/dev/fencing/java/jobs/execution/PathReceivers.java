package dev.fencing.java.jobs.execution;

import dev.fencing.java.jobs.execution.Links.Link;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.ReceiverTypes;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the class of the receiver along a path. If a base class calls an override on {@code this}, the override's
 * writes count only for the callers whose object may be of the override's class.
 */
public record PathReceivers(CallGraph graph) {

    /**
     * The object whose method an edge runs.
     *
     * @param isCalled whether the caller calls it, rather than handing it to a library
     * @param isOwn whether it is the caller's {@code this}
     */
    private record Receiver(Expression object, StaticType type, boolean isCalled, boolean isOwn) {}

    /**
     * Returns the class that {@code this} must have in the caller for some code to be reached, or an empty string if
     * any will do. Returns nothing if the class of the receiver rules the code out.
     *
     * @param inCallee the same for the callee
     */
    public Optional<String> narrow(Link link, String inCallee) {
        Optional<Receiver> found = receiver(link);
        if (found.isEmpty()) {
            return Optional.of("");
        }
        Receiver receiver = found.get();
        TypedBody body = graph.body(link.caller());
        String callee = link.callee().className();
        if (!inCallee.isEmpty()
                && isBound(receiver.type(), callee)
                && !haveCommonSubtype(receiver.type().name(), inCallee)) {
            return Optional.empty();
        }
        if (receiver.isCalled()
                && !receiver.isOwn()
                && !body.fitsTypeArguments(receiver.object()).test(link.callee())) {
            return Optional.empty();
        }
        String own = link.caller().className();
        String needed = inCallee.isEmpty() ? callee : inCallee;
        return Optional.of(receiver.isOwn() && !needed.equals(own) && isSubtype(needed, own) ? needed : "");
    }

    /** Returns a type that the callee's {@code this} certainly has. */
    public Optional<String> bound(Link link) {
        return receiver(link)
                .map(Receiver::type)
                .filter(type -> isBound(type, link.callee().className()))
                .map(StaticType::name);
    }

    private Optional<Receiver> receiver(Link link) {
        TypedBody body = graph.body(link.caller());
        String callee = link.callee().className();
        boolean isCall = body.targets(link.call()).contains(link.callee());
        List<Expression> objects = isCall ? List.of(body.receiver(link.call())) : tasks(body, link);
        if (objects.size() != 1) {
            return Optional.empty();
        }
        Expression object = objects.get(0);
        String own = link.caller().className();
        // In a nested or anonymous class, an unqualified call may be one of the enclosing object.
        boolean isOwn = Trees.isItself(object)
                && (isSubtype(own, callee) || isSubtype(callee, own))
                && !isInHeir(body, link.call(), callee);
        return Optional.of(new Receiver(object, isOwn ? StaticType.of(own) : body.type(object), isCall, isOwn));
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

    /** An unqualified call of an enclosing class's method has a receiver that is unrelated to the callee. */
    private boolean isBound(StaticType receiver, String callee) {
        return receiver.isKnown() && !receiver.guessed() && haveCommonSubtype(receiver.name(), callee);
    }

    private boolean haveCommonSubtype(String one, String other) {
        return new ReceiverTypes(graph).haveCommonSubtype(one, other);
    }

    private boolean isSubtype(String type, String of) {
        return graph.module().isSubtype(type, of);
    }
}
