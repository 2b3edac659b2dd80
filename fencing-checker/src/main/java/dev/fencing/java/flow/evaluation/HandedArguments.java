package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Optional;

/** Records the arguments that are wrong if the callee presents their epoch. */
record HandedArguments(MethodState body, ExpressionEvaluator evaluator, EpochObjects objects) {

    void hand(Expression.Call call, Callee callee, Optional<Value> object, List<Value> arguments) {
        // A private helper that has been evaluated with these arguments has shown what it does with them.
        if (callee.claims()
                || body.place().claims()
                || (body.inlined().containsKey(call) && body.methods().isPrivate(callee))) {
            return;
        }
        object.filter(each -> each.isForeign() && objects.carries(callee.owner()))
                .ifPresent(each -> body.handed()
                        .add(new MethodState.Handed(
                                callee, EpochResults.RECEIVER, body.seen(call.span()), each.origin(""))));
        for (int i = 0; i < arguments.size(); i++) {
            Value value = arguments.get(i);
            Expression written = call.arguments().get(i);
            boolean isLost =
                    objects.isUnmarkedRow(body.types().type(written).content().name())
                            && !EpochResults.isClaimed(value)
                            && !value.isNull()
                            && !value.isBeanWithClaim();
            Optional<Provenance> source =
                    objects.foreign(value).or(() -> isLost ? Optional.of(new Provenance.Unknown()) : Optional.empty());
            if (source.isPresent() && (objects.carries(callee, i) || takesUnmarkedEpoch(callee, i))) {
                body.handed()
                        .add(new MethodState.Handed(
                                callee,
                                i,
                                evaluator.bound(value, written.span()).at(),
                                source.get()));
            }
        }
    }

    /** The callee's SQL shows whether it binds such a number as an epoch. */
    private boolean takesUnmarkedEpoch(Callee callee, int index) {
        return !callee.epochs().contains(index)
                && index < callee.parameterTypes().size()
                && !EpochTypes.of(body.module()).tables().isEmpty()
                && EpochTypes.of(body.module())
                        .holdsEpoch(callee.parameterTypes().get(index))
                && body.module().type(callee.owner()).isPresent();
    }
}
