package dev.fencing.code.dataflow;

import dev.fencing.code.library.Effects;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.LambdaParameters.Purpose;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.Value;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.Rule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Follows the epoch through tokens, optionals and claim methods. */
record ClaimCalls(MethodState body, ExpressionEvaluator evaluator) {

    /**
     * How a claim comes by what its statement gives: there the epoch begins, and nothing is there to compare it with.
     */
    private static final Set<String> READ_BY_CLAIMS =
            Set.of("getLong", "getObject", "get", "getFirst", "orElse", "orElseThrow", "longValue");

    private static final Set<String> NUMBERS = Set.of("long", "Long");

    private static final Set<String> KEEPING =
            Set.of("filter", "orElseThrow", "stream", "findFirst", "findAny", "join", "block");
    private static final Set<String> OTHERWISE = Set.of("orElse", "orElseGet");

    /** What a call on a claim's token gives, or on what may be one; nothing if it is neither. */
    Optional<Value> on(Value receiver, Expression.Call call) {
        if (receiver.isClaim() && KEEPING.contains(call.name())) {
            call.arguments().forEach(evaluator::read);
            return Optional.of(Value.claim());
        }
        if (receiver.isClaim() && (call.arguments().isEmpty() || call.name().equals("get"))) {
            return Optional.of(claim(call));
        }
        if (receiver.isClaim() && OTHERWISE.contains(call.name())) {
            return Optional.of(orElse(receiver, call.arguments().get(0)));
        }
        return Optional.of(receiver)
                .filter(value -> value instanceof Value.Plain plain && isEpochOfMaybeToken(call, plain));
    }

    /** What is given in place of a claim that may be missing: a value, or what supplies one. */
    Value orElse(Value claim, Expression otherwise) {
        Value other;
        if (otherwise instanceof Expression.Lambda lambda) {
            other = evaluator.closures().lambda(lambda, Optional.empty(), Purpose.UNKNOWN);
        } else if (otherwise instanceof Expression.Reference reference) {
            other = evaluator.read(new Expression.Call(
                    reference.span(), Optional.of(reference.target()), reference.name(), List.of(), reference.facts()));
        } else {
            other = evaluator.read(otherwise);
        }
        return Lattice.join(claim, other, otherwise.span());
    }

    /** What is asked of a token: its epoch is the claim's, its job is not. */
    private Value claim(Expression.Call call) {
        boolean same = Set.of("epoch", "getEpoch", "longValue", "get", "getFirst", "getAsLong", "orElseThrow")
                .contains(call.name());
        return same ? Value.claim() : evaluator.opaque(call);
    }

    /** Looks at what a claim gives for its epoch: what its statement drew, and no clock or random number. */
    void checkResult(Method claim, Expression result) {
        if (!body.place().claims() || !NUMBERS.contains(claim.result())) {
            return;
        }
        if (result instanceof Expression.Conditional either) {
            checkResult(claim, either.whenTrue());
            checkResult(claim, either.whenFalse());
        } else if (Trees.chain(result).stream().anyMatch(call -> Effects.isNewEachTime(call.name()))) {
            body.report(
                    Rule.EpochNotFromClaim,
                    result.span(),
                    claim.name() + " returns " + evaluator.written(result.span())
                            + " instead of the epoch of the claim.",
                    "Return the epoch that the claim statement stores: use RETURNING, or read it in the same transaction.");
        }
    }

    boolean isReadByClaim(Expression.Call call) {
        return body.place().claims() && READ_BY_CLAIMS.contains(call.name());
    }

    private static boolean isEpochOfMaybeToken(Expression.Call call, Value.Plain receiver) {
        return receiver.origin() instanceof Source.Unknown
                && call.name().equals("epoch")
                && call.receiver().orElseThrow() instanceof Expression.Call asked
                && isCalledToken(asked);
    }

    /** Where the type cannot be looked at, what is asked for a token may well give one. */
    static boolean isCalledToken(Expression.Call call) {
        return call.arguments().isEmpty()
                && call.name().toLowerCase(Locale.ROOT).endsWith("token");
    }
}
