package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.effects.SentRequests;
import dev.fencing.java.flow.models.jdk.StringModel;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.MessageLists;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/** Evaluates a chain of calls, asking the library models first. */
final class CallEvaluator {

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private boolean logging;

    CallEvaluator(MethodState body, ExpressionEvaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
    }

    /** Whether the arguments of a logging call are being evaluated. */
    boolean isLogging() {
        return logging;
    }

    /** A call with the chain of calls that its receiver is, from the first to the last. */
    Value read(Expression.Call last) {
        List<Expression.Call> chain = Trees.chain(last);
        Optional<Expression> first = chain.get(0).receiver();
        Optional<Value> receiver = first.map(evaluator::read);

        for (Expression.Call call : chain) {
            Budget.spend(50);
            Optional<String> owner = body.callees().owner(call);
            List<Operation> operations = body.callees().operations(call);
            boolean logs = body.callees().logsItself(call)
                    || (owner.isEmpty()
                            && call.receiver()
                                    .map(body.calls()::get)
                                    .filter(CallSite::logs)
                                    .isPresent());
            body.calls().put(call, new CallSite(owner.orElse(""), Optional.empty(), operations, logs, false));
            receiver =
                    Optional.of(evaluator.origins().ofCall(call, receiver, apply(call, receiver, owner, operations)));
        }
        return receiver.orElseGet(Value::unknown);
    }

    private Value apply(
            Expression.Call call, Optional<Value> receiver, Optional<String> owner, List<Operation> operations) {
        ClaimCalls claims = new ClaimCalls(body, evaluator);
        if (receiver.orElse(null) instanceof Value.Prepared && claims.isReadByClaim(call)) {
            // The first argument of a row mapper is the result set, not the statement.
            call.arguments().forEach(evaluator::read);
            return Value.unknown();
        }
        Optional<Value> known = receiver.flatMap(value -> evaluator
                        .firstModel(model -> model.onValue(call, value, owner))
                        .or(() -> claims.on(value, call)))
                .or(() -> new ConstantObjects(body, evaluator).getter(call))
                .or(() -> Optional.of(call)
                        .filter(each -> each.arguments().isEmpty()
                                && ExpressionEvaluator.BUILDERS.contains(
                                        body.types().of(each).orElse("")))
                        .flatMap(body.types()::fieldBehind)
                        .map(field -> evaluator.assignedFields().builder(field, call)))
                .or(() -> new StatementHolders(body, evaluator).getter(call))
                .or(() -> new NameSources(body, evaluator).getter(call));
        if (known.isPresent()) {
            return known.get();
        }
        if (isFree(call, owner, operations)) {
            if (StringModel.compares(call.name())
                    && call.receiver().filter(Expression.Call.class::isInstance).isPresent()) {
                // List.of("clear", "delete from inventory").contains(command)
                receiver.ifPresent(listed -> MessageLists.markMessage(listed, body.uses()));
            }
            boolean outer = logging;
            logging = body.callees().logsItself(call);
            call.arguments().forEach(this::free);
            logging = outer;
            return evaluator.opaque(call);
        }

        if (operations.stream().anyMatch(each -> SentRequests.isOne(each, call.arguments()))) {
            body.effects().add(call.span());
        }

        if (operations.stream().anyMatch(Operation.BeginsExecution.class::isInstance)) {
            body.executions().add(call.span());
        }
        return evaluator
                .firstModel(model -> model.onCall(call, owner, operations))
                .orElseGet(() -> new MethodCalls(body, evaluator).read(call, receiver, owner, operations));
    }

    /** Evaluates an argument of a method that executes no SQL, not even what a supplier returns. */
    private void free(Expression argument) {
        int before = body.uses().size();
        evaluator.read(argument);
        if (argument instanceof Expression.Lambda lambda
                && lambda.body() instanceof Statement.Return returned
                && returned.value().isPresent()) {
            Span given = returned.value().get().span();
            body.usesSince(before).removeIf(use -> !use.isRun() && use.at().equals(given));
        }
    }

    private boolean isFree(Expression.Call call, Optional<String> owner, List<Operation> operations) {
        boolean asks = owner.filter(type -> StringModel.asks(type, call.name())).isPresent()
                || (call.receiver().isPresent()
                        && StringModel.compares(call.name())
                        && !body.callees().hasSource(call));
        boolean ofException = call.receiver().isEmpty()
                && (call.name().equals("super") || call.name().equals("this"))
                && body.module().isThrown(body.place().className());
        return asks
                || ofException
                || body.callees().logsItself(call)
                || operations.stream().anyMatch(Operation.IgnoresSql.class::isInstance);
    }
}
