package dev.fencing.java.flow.models.orm;

import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import java.util.stream.Stream;

/** Recognises the calls that empty JPA's persistence context. */
public final class PersistenceContextCalls {

    private PersistenceContextCalls() {}

    /** Whether a call may detach entities, so that their changes are lost and the next query loads them again. */
    public static boolean isClearedBy(TypedBody body, Expression.Call call) {
        return (ManagedEntities.isSession(body.owner(call)) && ManagedEntities.detaches(call.name()))
                || settings(body, call, "clearAutomatically").anyMatch(value -> !Trees.isLiteral(value, "false"));
    }

    /** Whether it certainly detaches all of them. */
    public static boolean isEmptiedBy(TypedBody body, Expression.Call call) {
        return (ManagedEntities.isSession(body.owner(call)) && call.name().equals("clear"))
                || isSet(body, call, "clearAutomatically");
    }

    /** Whether a call of a repository or session sends the pending changes first. */
    public static boolean isFlushedBy(TypedBody body, Expression.Call call) {
        return call.name().matches("flush|save(All)?AndFlush") || isSet(body, call, "flushAutomatically");
    }

    private static boolean isSet(TypedBody body, Expression.Call call, String setting) {
        return settings(body, call, setting).anyMatch(value -> Trees.isLiteral(value, "true"));
    }

    private static Stream<Expression> settings(TypedBody body, Expression.Call call, String name) {
        return body.targets(call).stream()
                .flatMap(each -> each.method().annotations().stream())
                .flatMap(each -> each.value(name).stream());
    }
}
