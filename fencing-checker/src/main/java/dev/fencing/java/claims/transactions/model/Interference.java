package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.flow.models.orm.PersistenceContextCalls;
import dev.fencing.java.jobs.spring.ProxyAdvice;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.resolve.TypeScope;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;

/**
 * Decides whether a method may do more to its caller's transaction than send statements whose failures it lets out.
 *
 * <pre>{@code
 * void record(String event) {
 *     try { jdbc.update(INSERT_EVENT, event); }
 *     catch (DataAccessException e) { log(e); }   // after a deadlock, the caller has lost its locks
 * }
 * }</pre>
 *
 * <p>The interpreter enters such a method, and may count any other as one statement. A needless "yes" therefore only
 * costs time. Each condition below is one way in which a method can differ from a statement.
 */
record Interference(TransactionModel model) {

    boolean isPossibleIn(Member member) {
        if (!model.has(member, Effect.DATABASE)) {
            // It can still return what an earlier job has left in a field.
            return !member.isCompiled()
                    && !member.method().isVoid()
                    && model.buffers().areReadBy(member);
        }
        TypedBody body = model.graph().body(member);
        BodySyntax syntax = body.syntax();
        ProxyAdvice advice = model.spring().advice(member);
        // A class file is read without its control flow.
        if (member.isCompiled() && member.hasBody()) {
            return true;
        }
        if (isAdvised(advice)
                || returnsDetachedEntity(member, advice)
                || model.buffers().areReadBy(member)) {
            return true;
        }
        return syntax.calls().stream()
                .anyMatch(call -> controlsTransaction(body, call)
                        || obtainsConnection(body, call)
                        || changesPersistenceContext(body, call)
                        || mayHideFailure(body, call));
    }

    /** Such advice may swallow the exception of a statement, send it again, or commit. */
    private static boolean isAdvised(ProxyAdvice advice) {
        return advice.isInterceptedInside()
                || advice.isInterceptedOutside()
                || advice.isAsynchronous()
                || advice.isJdbiTransaction();
    }

    /** The caller's transaction does not write the changes of an entity that another one has loaded. */
    private boolean returnsDetachedEntity(Member member, ProxyAdvice advice) {
        if (advice.transaction().filter(each -> !each.propagation().joins()).isEmpty()) {
            return false;
        }
        StaticType result = new TypeScope(model.module(), member).result(member.method());
        return model.isEntity(result.content().name());
    }

    private boolean controlsTransaction(TypedBody body, Expression.Call call) {
        return model.sql().controls(body, call)
                || model.spring().wiring().isTemplateCall(body, call)
                || call.name().equals("setRollbackOnly");
    }

    /** Whoever gets that connection may commit on it. */
    private static boolean obtainsConnection(TypedBody body, Expression.Call call) {
        return StatementApis.keepsConnection(body.type(call).name()) && !StatementApis.isOfTemplate(body.owner(call));
    }

    /** That decides whether the changes of the caller's entities are written. */
    private static boolean changesPersistenceContext(TypedBody body, Expression.Call call) {
        return PersistenceContextCalls.isFlushedBy(body, call)
                || PersistenceContextCalls.isClearedBy(body, call)
                || EntityLocking.reloads(call.name());
    }

    /** A failed statement may release the caller's locks, and the caller goes on if the exception is caught. */
    private boolean mayHideFailure(TypedBody body, Expression.Call call) {
        boolean mayFail = model.usesDatabase(body, call)
                || model.calleesAt(body.member(), call).anyMatch(each -> model.has(each, Effect.DATABASE));
        return mayFail
                && (mayBeSwallowed(body, call)
                        || body.syntax()
                                .nodes(Statement.Try.class)
                                .anyMatch(each -> each.span().contains(call.span())));
    }

    private static boolean mayBeSwallowed(TypedBody body, Expression.Call call) {
        BodySyntax syntax = body.syntax();
        return syntax.expressions().stream()
                .filter(each -> each.span().contains(call.span()))
                .filter(Lambdas::isClosure)
                .anyMatch(closure -> syntax.consumer(closure)
                        .filter(each -> letsExceptionsOut(body, each))
                        .isEmpty());
    }

    /** Collections, streams and the templates of Spring let the exceptions of their callbacks out. */
    private static boolean letsExceptionsOut(TypedBody body, Expression.Call call) {
        boolean mapsRows =
                EmptyRows.staysEmpty(call.name()) && body.targets(call).isEmpty();
        if (mapsRows && Trees.chain(call).stream().map(body::owner).anyMatch(StatementApis::isOfTemplate)) {
            return true;
        }
        String owner = body.owner(call);
        return owner.matches("java\\.util\\.(stream\\.)?[A-Z]\\w*") || StatementApis.isOfTemplate(owner);
    }
}
