package dev.fencing.code.dataflow;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.value.Value;
import dev.fencing.rule.context.Origins;
import java.util.List;

/** Notes that a setter, or a refresh of an entity, has replaced the epoch of a claimed row in a local variable. */
record ReplacedEpochs(MethodState body, ExpressionEvaluator evaluator) {

    void apply(Expression.Call call, List<Value> arguments) {
        if (arguments.isEmpty() || body.place().claims()) {
            return;
        }
        boolean refreshes = call.name().equals("refresh") && !body.callees().hasSource(call);
        Expression row = refreshes ? call.arguments().get(0) : body.types().receiver(call);
        body.variables()
                .find(row)
                .filter(variable -> variable.value() instanceof Value.Plain
                        && evaluator.objects().isUnmarkedRow(variable.type()))
                .filter(variable -> refreshes
                        || (call.name().startsWith("set")
                                && !arguments.get(0).isClaim()
                                && evaluator
                                        .objects()
                                        .epochFields(variable.type())
                                        .contains(Names.property(call.name()))))
                .ifPresent(variable -> variable.set(new Value.Plain(
                        Origins.foreign(Names.simple(variable.type()), evaluator.written(call.span())))));
    }
}
