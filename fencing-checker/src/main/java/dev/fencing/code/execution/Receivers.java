package dev.fencing.code.execution;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.ReceiverTypes;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.Links.Link;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Trees;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the class of the receiver along a path. If a base class calls an override on {@code this}, the override's
 * writes count only for the callers whose object may be of the override's class.
 */
public record Receivers(CallGraph graph) {

    /**
     * Returns the class that {@code this} must have in the caller for some code to be reached, or an empty string if
     * any will do. Returns nothing if the class of the receiver rules the code out.
     *
     * @param inCallee the same for the callee
     */
    public Optional<String> narrow(Link link, String inCallee) {
        TypedBody body = graph.body(link.caller());
        String callee = link.callee().className();
        boolean isCall = body.targets(link.call()).contains(link.callee());
        List<Expression> objects = isCall ? List.of(body.receiver(link.call())) : tasks(body, link);
        if (objects.size() != 1) {
            return Optional.of("");
        }
        String own = link.caller().className();
        // In a nested or anonymous class, an unqualified call may be one of the enclosing object.
        boolean isOwn = Trees.isItself(objects.get(0))
                && (isSubtype(own, callee) || isSubtype(callee, own))
                && !isInHeir(body, link.call(), callee);
        StaticType type = isOwn ? StaticType.of(own) : body.type(objects.get(0));
        if ((!inCallee.isEmpty() && !mayBe(type, inCallee, callee))
                || (isCall && !isOwn && !body.fitsTypeArguments(objects.get(0)).test(link.callee()))) {
            return Optional.empty();
        }
        String needed = inCallee.isEmpty() ? callee : inCallee;
        return Optional.of(isOwn && !needed.equals(own) && isSubtype(needed, own) ? needed : "");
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
    private boolean mayBe(StaticType receiver, String needed, String callee) {
        return !receiver.isKnown()
                || receiver.guessed()
                || !haveCommonSubtype(receiver.name(), callee)
                || haveCommonSubtype(receiver.name(), needed);
    }

    private boolean haveCommonSubtype(String one, String other) {
        return new ReceiverTypes(graph).haveCommonSubtype(one, other);
    }

    private boolean isSubtype(String type, String of) {
        return graph.module().isSubtype(type, of);
    }
}
