package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether a run enters a callee, counts it as one statement, or skips it.
 *
 * <pre>{@code
 * requireOne(jobs.complete(job));   // entered, because it may test the result
 * audit.record("billed");           // one statement, which may fail
 * format(job.amount());             // skipped: it may throw, and its result depends on job
 * }</pre>
 *
 * <p>A callee that is not entered checks no claim, so skipping it adds no evidence. It could still end a transaction.
 * So inside one, each callee that uses the database is entered, unless its {@link Effect}s show that it only sends
 * statements.
 */
record CalleeSelection(Interpreter run) {

    boolean isFollowed(Invocation invocation, Member target, State state) {
        return matters(invocation, target, state)
                || (run.followsDatabase && state.isInTransaction() && run.model.has(target, Effect.DATABASE));
    }

    /**
     * Whether a callee can count as one statement. While a write waits for its check, the exact exceptions matter too.
     */
    boolean onlySends(Invocation invocation, Member target, State state) {
        boolean awaitsCheck = state.transactions().values().stream()
                .flatMap(Transaction::unchecked)
                .findAny()
                .isPresent();
        if (matters(invocation, target, state) || awaitsCheck) {
            return false;
        }
        boolean mayLoadJob = run.followsRows && run.model.has(target, Effect.LOADS_JOBS);
        return !mayLoadJob
                && !run.model.has(target, Effect.INTERFERES)
                && !run.model.effects().runsGivenSql(target);
    }

    static boolean isGetter(Invocation invocation, Member target) {
        return invocation.arguments().isEmpty()
                && Trees.onlyResult(target.method())
                        .filter(each -> !Trees.nameOf(each).isEmpty())
                        .isPresent();
    }

    /** Whether a callee has a part in the proof, apart from the statements that it sends. */
    private boolean matters(Invocation invocation, Member target, State state) {
        boolean mayTestResult = mayTestResult(invocation, target);
        boolean givesClaim = givesClaim(invocation, target);
        if (run.goal.isReachedFrom(target) || run.goal.needs(target, state) || givesClaim) {
            return true;
        }
        // It may test or change a locked row.
        if (invocation.operands().stream().anyMatch(run.tracker.rows::matters) && !isGetter(invocation, target)) {
            return true;
        }
        if (!run.followsDatabase) {
            return false;
        }
        boolean hasSites = !invocation.sites().isEmpty()
                || !invocation.frame().call().sites().isEmpty();
        // It may execute the SQL of a site, or assign the fields of the entity that a site changes.
        if (hasSites && (run.model.has(target, Effect.DATABASE) || needsAssignments(invocation, state))) {
            return true;
        }
        if (mayTestResult && (hasSites || state.isInTransaction())) {
            return true;
        }
        return endsWithThrow(target)
                || StatementApis.keepsConnection(run.model.callee(target).result())
                || invocation.operands().stream().anyMatch(CalleeSelection::canBeRun);
    }

    /**
     * Whether the assignments below the sites of an entity can still decide anything. A site that has failed stays so,
     * and outside a transaction there is no locked row to which they could add.
     */
    private boolean needsAssignments(Invocation invocation, State state) {
        Stream<Site> sites = Stream.concat(invocation.sites().stream(), invocation.frame().call().sites().stream());
        return run.tracker
                .stores
                .filter(stores -> state.isInTransaction() || !sites.allMatch(stores.listener()::hasFailed))
                .isPresent();
    }

    /**
     * A helper such as {@code requireOne(count)} ends the path on which a check has failed. One that builds an
     * exception does not.
     */
    private boolean mayTestResult(Invocation invocation, Member target) {
        String result = target.isConstructor()
                ? target.className()
                : run.model.callee(target).result();
        return !run.model.module().isThrown(result)
                && invocation
                        .positions()
                        .anyMatch(i -> invocation.arguments().get(i).constant().mayTellResult()
                                && !(invocation.call().arguments().get(i) instanceof Expression.Value));
    }

    /**
     * Only its body shows which claim a helper returns. The results of claim methods, constructors and getters are
     * known without it.
     */
    private boolean givesClaim(Invocation invocation, Member target) {
        TransactionModel model = run.model;
        if (model.claims(target) || invocation.name().equals(BodySyntax.CONSTRUCTOR) || isGetter(invocation, target)) {
            return false;
        }
        return model.types().holdsClaims(invocation.type())
                || (!target.method().isVoid() && model.claimMethods().areReachedFrom(target));
    }

    private static boolean endsWithThrow(Member target) {
        List<Statement> code =
                target.method().body().map(Statement.Block::statements).orElse(List.of());
        return !code.isEmpty() && code.get(code.size() - 1) instanceof Statement.Throw;
    }

    /**
     * Whether a callee can run code or statements through a value: a callback, a connection or a prepared statement.
     */
    private static boolean canBeRun(TrackedValue value) {
        return value.closure().isPresent()
                || !value.connection().isNone()
                || !value.handle().prepared().isEmpty();
    }
}
