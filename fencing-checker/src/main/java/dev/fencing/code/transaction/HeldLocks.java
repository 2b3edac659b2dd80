package dev.fencing.code.transaction;

import dev.fencing.code.cfg.Analysis;
import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.cfg.Edge;
import dev.fencing.code.cfg.Node;
import dev.fencing.code.cfg.Solver;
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
                || !isOnConnection(write)
                || !lambda.map(Expression::span).equals(lambdaAround(write).map(Expression::span))) {
            return false;
        }
        boolean inTransaction = lambda.map(this::isTransactionCallback)
                .orElse(transactional
                        && Transactions.joins(connection.get().type().name()));
        Statement body = lambda.map(Expression.Lambda::body)
                .orElseGet(() -> method.body().orElseThrow());
        Solver.solve(ControlFlowGraph.of(body), new State(inTransaction, false), this);
        return reached && !violated;
    }

    private Optional<Expression.Lambda> lambdaAround(Expression call) {
        return variables.expressions().stream()
                .filter(each -> each instanceof Expression.Lambda && each.span().contains(call.span()))
                .map(Expression.Lambda.class::cast)
                .reduce((outer, inner) -> inner);
    }

    private boolean isTransactionCallback(Expression.Lambda lambda) {
        LocalVariable used = connection.orElseThrow();
        return variables
                .calls()
                .filter(call ->
                        call.arguments().stream().anyMatch(each -> each.span().equals(lambda.span())))
                .anyMatch(call -> Transactions.passesHandle(call.name())
                        ? lambda.parameters().stream()
                                .anyMatch(each -> each.name().equals(used.name()))
                        : Transactions.joins(used.type().name())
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
                        .anyMatch(each -> variables.variable(each).equals(connection)
                                || (each instanceof Expression.Text sql
                                        && Transactions.ends(
                                                sql.text().text().strip().toLowerCase(Locale.ROOT))));
        return mayEnd ? new State(state.inTransaction(), true) : state;
    }

    private boolean isOnConnection(Expression call) {
        return variables.connection(call).equals(connection);
    }
}
