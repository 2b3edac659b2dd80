package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.models.jdk.ValueListModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Store;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import java.util.List;
import java.util.Optional;

/**
 * Follows an epoch that is stored in every element of a collection, as in {@code rows.forEach(row ->
 * row.setEpoch(epoch))}.
 */
record SetterLoops(MethodState body, ExpressionEvaluator evaluator) {

    /**
     * Starts tracking the collection if each iteration only calls methods with its element, and leaves the epoch in it.
     */
    void apply(Expression collection, Object element, Statement iteration) {
        Optional<Variable> variable = body.variables()
                .find(collection)
                .filter(each -> each.value() instanceof Value.Plain && ValueListModel.isList(each.type()));
        List<Statement> steps = iteration instanceof Statement.Block block ? block.statements() : List.of(iteration);
        BodySyntax syntax = body.syntax();
        // After an exception that is caught here, some elements would lack the epoch.
        if (variable.isEmpty()
                || !steps.stream().allMatch(step -> isCallWith(step, element))
                || body.variables()
                        .usedIn(iteration)
                        .noneMatch(each -> each.value().isClaim()
                                || EpochFields.of(body.module()).holdsClaim(each.type()))
                || !new TrackedBeans(body, evaluator)
                        .hasMutableLong(body.types().type(collection).element().name())
                || syntax.isCopied(collection)
                || syntax.nodes(Statement.Try.class)
                        .anyMatch(each -> each.span().contains(iteration.span()))) {
            return;
        }
        Store before = body.memory().store();
        body.variables().open();
        Variable item = evaluator.code().declare(element, evaluator.opaque(collection));
        evaluator.code().solve(ControlFlowGraph.of(iteration), false);
        Entries entries = item.value() instanceof Value.Bean bean ? bean.entries() : Entries.NONE;
        evaluator.code().close();
        // The loop itself accounts for everything else that the iterations do.
        body.memory().restore(before);
        if (entries.hasClaim()) {
            Value row = new Value.Bean(body.memory().allocate(entries, item.type()));
            variable.get()
                    .set(evaluator.kept(Sequences.batchOf(row, body.memory(), collection.span()), variable.get()));
        }
    }

    private boolean isCallWith(Statement step, Object element) {
        List<Object> code = Trees.children(step);
        return (step instanceof Statement.Run || (step instanceof Statement.Return && element instanceof Parameter))
                && code.size() == 1
                && code.get(0) instanceof Expression.Call call
                && body.syntax().uses(element).stream()
                        .anyMatch(use -> call.span().contains(use.span()));
    }
}
