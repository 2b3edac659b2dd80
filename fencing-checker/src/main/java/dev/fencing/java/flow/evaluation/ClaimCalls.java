package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.program.types.Clocks;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Follows the epoch through tokens, optionals and claim methods. */
record ClaimCalls(MethodState body, ExpressionEvaluator evaluator) {

    /** The methods by which a claim method obtains the new epoch from its statement. */
    private static final Set<String> READ_BY_CLAIMS = Set.of(
            "getLong", "getInt", "getObject", "get", "getFirst", "orElse", "orElseThrow", "longValue", "intValue");

    private static final Set<String> NUMBERS = Set.of("long", "Long", "int", "Integer");

    private static final Set<String> KEEPING =
            Set.of("filter", "orElseThrow", "stream", "findFirst", "findAny", "join", "block");
    private static final Set<String> OTHERWISE = Set.of("orElse", "orElseGet");

    /** Evaluates a call on a value that is, or may be, a token. */
    Optional<Value> on(Value receiver, Expression.Call call) {
        if (call.name().equals("epoch")
                && Names.isToken(body.types().type(body.types().receiver(call)).name())) {
            return Optional.of(Value.claim());
        }
        if (receiver.isClaim() && body.callees().hasSource(call)) {
            return Optional.empty();
        }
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

    /** Joins a claim with its fallback, which is a value or a supplier. */
    Value orElse(Value claim, Expression otherwise) {
        Value other;
        if (otherwise instanceof Expression.Lambda lambda) {
            other = evaluator.closures().lambda(lambda, Optional.empty());
        } else if (otherwise instanceof Expression.Reference reference) {
            other = evaluator.read(new Expression.Call(
                    reference.span(), Optional.of(reference.target()), reference.name(), List.of(), reference.facts()));
        } else {
            other = evaluator.read(otherwise);
        }
        return Lattice.join(claim, other, otherwise.span());
    }

    /** Only some accessors of a token return its epoch. */
    private Value claim(Expression.Call call) {
        boolean same = Set.of(
                        "epoch",
                        "getEpoch",
                        "longValue",
                        "intValue",
                        "get",
                        "getFirst",
                        "getAsLong",
                        "getAsInt",
                        "orElseThrow")
                .contains(call.name());
        return same ? Value.claim() : evaluator.opaque(call);
    }

    /** Reports a claim method that returns a clock or a random number. */
    void checkResult(Method claim, Expression result) {
        if (!body.place().claims() || !NUMBERS.contains(claim.result())) {
            return;
        }
        // A private helper of a claim method may return the clock for another purpose, such as the lease.
        boolean isDeclared = !body.isInlined() && !claim.isPrivate();
        for (Expression value : body.syntax().sources().ends(result)) {
            if (Trees.chain(value).stream().anyMatch(call -> ExternalEffects.isNondeterministic(call.name()))
                    || (isDeclared
                            && new Clocks(body.module()).give(body.types().member(), value))) {
                body.report(
                        Rule.EpochNotFromClaim,
                        result.span().contains(value.span()) ? value.span() : result.span(),
                        claim.name() + " returns " + evaluator.written(value.span())
                                + " instead of the epoch of the claim.",
                        "Return the epoch that the claim statement stores: use RETURNING, or read it in the same transaction.");
            }
        }
    }

    boolean isReadByClaim(Expression.Call call) {
        if (!body.place().claims() || !READ_BY_CLAIMS.contains(call.name())) {
            return false;
        }
        // A method of the application counts only if it returns what a library has read.
        return body.callees().of(call).map(body.methods()::namedBodies).orElse(List.of()).stream()
                .allMatch(this::returnsColumn);
    }

    private boolean returnsColumn(Member helper) {
        BodyTypes types = BodyTypes.in(body.module(), helper);
        return types.syntax().results(helper.method()).stream()
                .flatMap(each -> types.syntax().sources().ends(each).stream())
                .allMatch(end -> Trees.isLiteral(end, "null")
                        || (READ_BY_CLAIMS.contains(Trees.methodOf(end))
                                && !types.callees().hasBody(end)));
    }

    private static boolean isEpochOfMaybeToken(Expression.Call call, Value.Plain receiver) {
        return receiver.origin() instanceof Provenance.Unknown
                && call.name().equals("epoch")
                && call.receiver().orElseThrow() instanceof Expression.Call asked
                && isTokenGetter(asked);
    }

    /** Without type information, a getter with such a name may return a token. */
    static boolean isTokenGetter(Expression.Call call) {
        return call.arguments().isEmpty()
                && call.name().toLowerCase(Locale.ROOT).endsWith("token");
    }
}
