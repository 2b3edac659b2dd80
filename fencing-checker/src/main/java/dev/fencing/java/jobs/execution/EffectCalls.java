package dev.fencing.code.checks.jobs;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.library.ExternalEffects;
import dev.fencing.code.models.effects.SentRequests;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.scope.BodySyntax;
import dev.fencing.code.tree.Expression;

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
