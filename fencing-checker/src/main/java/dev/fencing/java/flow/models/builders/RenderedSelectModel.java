package dev.fencing.java.flow.models.builders;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Jooq;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates the SQL of a jOOQ query, as in {@code db.renderInlined(select)} or {@code select.getSQL()}, to a
 * {@code SELECT}. A write in one of its common table expressions is checked where it is built.
 */
public record RenderedSelectModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return Jooq.returnsSql(call.name()) ? rendered(call, call.receiver()) : Optional.empty();
    }

    @Override
    public Optional<Value> onCall(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        return operations.contains(new Operation.ReturnsSql())
                ? rendered(call, call.arguments().stream().findFirst())
                : Optional.empty();
    }

    private Optional<Value> rendered(Expression.Call call, Optional<Expression> query) {
        if (query.filter(this::isSelect).isEmpty()) {
            return Optional.empty();
        }
        call.arguments().forEach(evaluator::read);
        int at = body.seen(call.span()).start();
        return Optional.of(
                new Value.Text(TextExpression.literal("SELECT * FROM ", at).then(TextExpression.hole(at))));
    }

    /**
     * Without jOOQ's jar, only variables and the start of a chain have a type. So the chain is followed backwards, as
     * long as its steps keep a query.
     */
    private boolean isSelect(Expression query) {
        BodySyntax syntax = body.syntax();
        for (Expression at : syntax.chain(query).toList()) {
            if (body.types().hasType(at, Jooq::isSelect)
                    || (at instanceof Expression.Call step && beginsSelect(step))) {
                return true;
            }
            if (at instanceof Expression.Call step ? Jooq.endsSelect(step.name()) : syntax.isReassigned(at)) {
                return false;
            }
        }
        return false;
    }

    private boolean beginsSelect(Expression.Call step) {
        if (!step.name().startsWith("select")) {
            return false;
        }
        String owner = body.callees().owner(step).orElseGet(() -> body.callees().receiverType(step));
        return Jooq.beginsSelect(owner, step.name());
    }
}
