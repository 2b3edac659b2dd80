package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the code that may end a transaction early, so that a finding can name it. No verdict depends on it.
 *
 * <pre>{@code
 * job.status = DONE;
 * try { notes.add(job); } catch (RuntimeException e) {} // the database may have rolled back, and JPA still flushes
 * }</pre>
 */
public record Interruptions(TransactionModel model) {

    /** A catch clause after which a transaction goes on, although a database call may have failed. */
    public record Handler(Position at, Span attempt, boolean isInLoop) {}

    /** Returns the gap with the place that has caused it, if that is such an interruption. */
    public Gap explain(Gap gap, Position write) {
        Member member = write.member();
        if (gap.equals(Gap.LOCK_LOST)) {
            return around(write)
                    .or(() -> handlers(member).findFirst())
                    .map(each -> Gap.caught(each.at(), each.isInLoop(), others(each, member)))
                    .orElse(gap);
        }
        return gap.equals(Gap.NO_TRANSACTION)
                ? manualEnd(member).map(GapKind.ENDED::of).orElse(gap)
                : gap;
    }

    /** Returns the other catch clauses of the transaction, each of which may be the next error. */
    private List<Position> others(Handler first, Member member) {
        return handlers(member)
                .filter(each -> !each.equals(first))
                .map(Handler::at)
                .toList();
    }

    /** Returns a handler whose try statement contains {@code code}, or a call that leads to it. */
    public Optional<Handler> around(Position code) {
        Set<Member> callers = model.links().above(Stream.of(code.member()));
        return handlers(code.member())
                .filter(each -> each.at().member().equals(code.member())
                        ? each.attempt().contains(code.span())
                        : model.links().from(each.at().member()).stream()
                                .anyMatch(link ->
                                        each.attempt().contains(link.call().span()) && callers.contains(link.callee())))
                .findFirst();
    }

    /** The transaction of a method goes on in its callers if they have one too. */
    private Stream<Handler> handlers(Member member) {
        return bodies(Stream.concat(
                        model.inTransactionOf(member).stream(),
                        Worklist.closure(List.of(member), this::joinedCallers).stream()))
                .flatMap(body -> body.syntax()
                        .nodes(Statement.Try.class)
                        .filter(attempt -> mayFailInTransaction(body, attempt))
                        .flatMap(attempt -> attempt.catches().stream()
                                .filter(clause -> goesOn(body, clause))
                                .map(clause -> new Handler(
                                        new Position(body.member(), clause.span()),
                                        attempt.span(),
                                        body.syntax()
                                                .nodes(Statement.Loop.class)
                                                .anyMatch(loop -> loop.span().contains(attempt.span()))))));
    }

    private Stream<Member> joinedCallers(Member member) {
        return model.spring()
                        .advice(member)
                        .transaction()
                        .filter(each -> each.propagation() == Propagation.REQUIRES_NEW)
                        .isEmpty()
                ? model.jobLoads().callsOnThread(member).map(Links.Link::caller)
                : Stream.empty();
    }

    private boolean mayFailInTransaction(TypedBody body, Statement.Try attempt) {
        // The outermost call of a template is outside its transaction, and so is a try around that call.
        return callsIn(body, attempt.body())
                        .anyMatch(call -> model.reachesDatabase(body, call) && !passesProxy(body, call))
                && (isCalledInTransaction(body.member())
                        || callsIn(body, attempt.body()).allMatch(call -> model.mayBeginAround(body.member(), call)));
    }

    /** The proxy marks the transaction for rollback, so nothing commits after such a failure. */
    private boolean passesProxy(TypedBody body, Expression.Call call) {
        return model.calleesAt(body.member(), call)
                .anyMatch(each -> !each.in().isSame(body.member().in())
                        && each.hasBody()
                        && model.spring().advice(each).transaction().isPresent());
    }

    private boolean isCalledInTransaction(Member member) {
        return model.jobLoads().onThread(member).stream()
                .flatMap(model.jobLoads()::callsOnThread)
                .anyMatch(link -> model.mayBegin(link.caller()) && model.mayBeginAround(link.caller(), link.call()));
    }

    private boolean goesOn(TypedBody body, Statement.Catch clause) {
        boolean rethrows = clause.body().statements().stream().anyMatch(Statement.Throw.class::isInstance);
        return !rethrows
                && clause.types().stream()
                        .map(type ->
                                model.module().qualified(type, body.member().in()))
                        .anyMatch(this::mayBeOfDatabase);
    }

    private boolean mayBeOfDatabase(String exception) {
        String type = Exceptions.qualified(model.module(), exception);
        Class<?> ofJdk = Exceptions.inJdk(type);
        return ofJdk == null
                ? !model.graph().isApplication(type) && !PlainCalls.isNotOfDatabase(type)
                : Exceptions.GENERAL.contains(type) || ofJdk.getPackageName().equals("java.sql");
    }

    /** Returns a call that ends a transaction of Spring by hand. */
    private Optional<Position> manualEnd(Member member) {
        Set<Member> methods = model.inTransactionOf(member);
        return bodies(methods.stream())
                .flatMap(body -> body.syntax().calls().stream()
                        .filter(call -> model.sql().controls(body, call)
                                && !StatementApis.setsSavepoint(call.name())
                                && !StatementApis.undoesPart(
                                        call.name(), call.arguments().size()))
                        .map(call -> new Position(body.member(), call.span())))
                .findFirst()
                .filter(any -> methods.stream().anyMatch(each -> model.effects().hasItself(each, Effect.BEGINS)));
    }

    private Stream<TypedBody> bodies(Stream<Member> methods) {
        return methods.distinct().filter(Member::hasSourceBody).map(model.graph()::body);
    }

    private static Stream<Expression.Call> callsIn(TypedBody body, Statement code) {
        return body.syntax().calls().stream().filter(call -> code.span().contains(call.span()));
    }
}
