package dev.fencing.code.transaction;

import dev.fencing.code.cfg.Analysis;
import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.cfg.Edge;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.cfg.Solver;
import dev.fencing.code.library.QueryResults;
import dev.fencing.code.library.Transactions;
import dev.fencing.code.scope.LocalVariable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Proves that a write is executed on the connection of a query, before the transaction of that query ends. */
final class HeldLocks implements Analysis<HeldLocks.State> {

    /**
     * What is known on every path.
     *
     * @param released whether the query may have been executed without its locks being held now
     */
    record State(boolean inTransaction, boolean released) {}

    private final MethodVariables variables;
    private final Expression.Call query;
    private final Expression.Call write;
    private final Optional<LocalVariable> connection;
    private boolean reached;
    private boolean violated;

    HeldLocks(MethodVariables variables, Expression.Call query, Expression.Call write) {
        this.variables = variables;
        this.query = query;
        this.write = write;
        this.connection = variables.connection(query);
    }

    /** @param transactional whether the method is called in a transaction that is bound to the thread */
    boolean holds(Method method, boolean transactional) {
        Optional<Expression.Lambda> lambda = lambdaAround(query);
        if (connection.isEmpty()
                || !(isOnConnection(write) || (joinsThread(query) && joinsThread(write)))
                || !lambda.map(Expression::span).equals(lambdaAround(write).map(Expression::span))) {
            return false;
        }
        boolean inTransaction = lambda.map(this::isTransactionCallback).orElse(transactional && joinsThread(query));
        Statement body = lambda.map(Expression.Lambda::body)
                .orElseGet(() -> method.body().orElseThrow());
        Solver.solve(ControlFlowGraph.of(body), new State(inTransaction, false), this);
        return reached && !violated;
    }

    private Optional<Expression.Lambda> lambdaAround(Expression call) {
        return variables.expressions().stream()
                .filter(each -> each instanceof Expression.Lambda && each.span().contains(call.span()))
                .filter(lambda -> !runsInPlace(lambda))
                .map(Expression.Lambda.class::cast)
                .reduce((outer, inner) -> inner);
    }

    /** Whether a lambda is called for each row on the same thread, like the body of a loop. */
    private boolean runsInPlace(Expression lambda) {
        return variables
                .syntax()
                .consumer(lambda)
                .filter(call -> QueryResults.visitsRows(call.name()))
                .filter(call ->
                        Trees.chain(call).stream().noneMatch(step -> step.name().startsWith("parallel")))
                .isPresent();
    }

    private boolean isTransactionCallback(Expression.Lambda lambda) {
        LocalVariable used = connection.orElseThrow();
        return variables
                .calls()
                .filter(call ->
                        call.arguments().stream().anyMatch(each -> each.span().equals(lambda.span())))
                .anyMatch(call -> Transactions.passesHandle(call.name())
                        ? isOnConnection(write)
                                && lambda.parameters().stream()
                                        .anyMatch(each -> each.name().equals(used.name()))
                        : joinsThread(query)
                                && Transactions.bindsToThread(
                                        call.receiver()
                                                .flatMap(variables::variable)
                                                .map(each -> each.type().name())
                                                .orElse(""),
                                        call.name()));
    }

    @Override
    public State join(State one, State other) {
        return new State(one.inTransaction() && other.inTransaction(), one.released() || other.released());
    }

    @Override
    public Map<Edge.Kind, State> transfer(Node node, State before) {
        List<Expression> evaluated = new ArrayList<>();
        node.instruction().code().ifPresent(code -> Trees.forEachExpression(code, evaluated::add));
        evaluated.sort(Comparator.comparingInt(each -> each.span().end()));
        State state = before;
        for (Expression each : evaluated) {
            state = each instanceof Expression.Call call ? after(call, state) : state;
        }
        // A failed statement may have rolled the transaction back.
        State failed = new State(before.inTransaction() && state.inTransaction(), true);
        return Analysis.onEveryEdge(state, failed);
    }

    private State after(Expression.Call call, State state) {
        if (call.span().equals(query.span())) {
            return new State(state.inTransaction(), !state.inTransaction());
        }
        if (call.span().equals(write.span())) {
            reached = true;
            violated |= state.released();
        }
        if (call.name().equals("setAutoCommit") && isOnConnection(call)) {
            return new State(call.arguments().stream().allMatch(each -> Trees.isLiteral(each, "false")), true);
        }
        boolean mayEnd = Transactions.ends(call.name())
                || call.arguments().stream()
                        .anyMatch(each -> (variables.variable(each).equals(connection)
                                        && !Transactions.wraps(call.name())
                                        && variables
                                                .syntax()
                                                .sources()
                                                .operands(call)
                                                .isEmpty())
                                || (each instanceof Expression.Text sql
                                        && Transactions.ends(
                                                sql.text().text().strip().toLowerCase(Locale.ROOT))));
        return mayEnd ? new State(state.inTransaction(), true) : state;
    }

    /** Whether a call takes part in the transaction of the thread, through a template or a repository. */
    private boolean joinsThread(Expression call) {
        return variables
                .connection(call)
                .filter(each -> Transactions.joins(each.type().name()))
                .isPresent();
    }

    private boolean isOnConnection(Expression call) {
        return variables.connection(call).equals(connection);
    }
}
