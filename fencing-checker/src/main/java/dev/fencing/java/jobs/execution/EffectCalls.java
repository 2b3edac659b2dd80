package dev.fencing.java.jobs.execution;

import dev.fencing.java.flow.models.effects.SentRequests;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;

/** Recognises the requests, messages and mail that a method sends itself. */
public final class EffectCalls {
    private EffectCalls() {}

    public static boolean sends(TypedBody body, Expression.Call call) {
        return body.operations(call).stream().anyMatch(each -> SentRequests.isOne(each, call.arguments()))
                || body.targets(call).stream()
                        .filter(target -> !target.hasBody())
                        .flatMap(target -> target.method().annotations().stream())
                        .anyMatch(annotation -> ExternalEffects.declaresRequest(Names.simple(annotation.type())));
    }

    public static String name(String type, String method) {
        return method.equals(BodySyntax.CONSTRUCTOR) ? "new " + Names.simple(type) : Names.simple(type) + "." + method;
    }
}
