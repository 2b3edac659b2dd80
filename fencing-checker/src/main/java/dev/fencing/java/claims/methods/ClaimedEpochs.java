package dev.fencing.java.claims.methods;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.BoundValue;
import dev.fencing.sql.proof.claim.EpochQuery;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the epochs that a claim method computes: its results, and the arguments of {@code @FencingEpoch} parameters.
 *
 * <pre>{@code
 * long seen = jobs.epochOf(id);
 * // UPDATE jobs SET epoch = epoch + 1 WHERE id = ? AND epoch = ?
 * if (jobs.claim(id, seen) == 1) return seen + 1;
 * }</pre>
 *
 * <p>If the claim compares the old epoch, or its transaction has locked it, the row still has that value when it is
 * raised. The same sum in Java is then the stored epoch. Otherwise another claim may have come in between.
 *
 * <p>Any other sum, the old epoch and a positive constant are reported. A value of unknown origin is neither proved nor
 * reported here.
 */
record ClaimedEpochs(
        MethodState body, LockedValues values, List<ClaimSteps.Claim> claims, List<ClaimSteps.Read> reads) {

    /** Returns whether one of them is proved to be the epoch that the claim stores. */
    boolean check() {
        List<Expression> results = results();
        Map<MethodState.Passed, Expression> arguments = new LinkedHashMap<>();
        body.passed()
                .forEach(passed -> values.argumentAt(passed.at())
                        .filter(this::isResult)
                        .ifPresent(argument -> arguments.put(passed, argument)));
        boolean proved =
                Stream.concat(results.stream(), arguments.values().stream()).anyMatch(this::isNew);
        results.forEach(this::report);
        if (givesEpoch()) {
            results.forEach(this::reportConstant);
        }
        arguments.forEach((passed, argument) -> {
            // An object with the old epoch may be a candidate, from which the method computes the new one.
            boolean candidate = proved && passed.source() instanceof Provenance.Unknown;
            if (isNew(argument) || (!candidate && report(argument)) || isReadBack(argument)) {
                body.passed().removeIf(passed::equals);
            }
        });
        return proved;
    }

    /** Returns the expressions whose value is the stored epoch, provided that the claim has changed its row. */
    Set<Span> computed() {
        Stream<Expression> sums =
                body.syntax().expressions().stream().filter(Expression.Concatenation.class::isInstance);
        Stream<Expression> passed = body.passed().stream().flatMap(each -> values.argumentAt(each.at()).stream());
        return Stream.of(results().stream(), sums, passed)
                .flatMap(each -> each)
                .filter(this::isNew)
                .map(Expression::span)
                .collect(Collectors.toSet());
    }

    private boolean givesEpoch() {
        return body.module()
                .methods()
                .callee(body.place().in(), body.place().method().orElseThrow())
                .givesEpoch();
    }

    private List<Expression> results() {
        Method method = body.place().method().orElseThrow();
        return givesEpoch() || Set.of("int", "Integer").contains(method.result())
                ? body.syntax().results(method).stream()
                        .flatMap(each -> alternatives(each, new HashSet<>()))
                        .toList()
                : List.of();
    }

    /** Before the claim has run, its epoch may only be stored in an object. */
    private boolean isResult(Expression argument) {
        return body.syntax()
                        .nodes(Expression.New.class)
                        .flatMap(created -> created.arguments().stream())
                        .anyMatch(each -> each.span().equals(argument.span()))
                || claims.stream()
                        .anyMatch(claim ->
                                claim.call().span().end() <= argument.span().start());
    }

    /** Returns the numbers that a result may be or contain. */
    private Stream<Expression> alternatives(Expression result, Set<Span> visited) {
        if (!visited.add(result.span())) {
            return Stream.empty();
        }
        List<Expression> inner = List.of();
        BodySyntax syntax = body.syntax();
        if (syntax.variable(result).isEmpty() && !syntax.sources().of(result).isEmpty()) {
            inner = syntax.sources().of(result);
        } else if (result instanceof Expression.Call call
                && Callbacks.wraps(call.name())
                && call.arguments().size() == 1) {
            inner = call.arguments();
        } else if (result instanceof Expression.Call call
                && call.arguments().stream().anyMatch(Expression.Lambda.class::isInstance)
                && !body.executedBy(call).iterator().hasNext()
                && (TransactionApis.passesHandle(call.name()) || call.name().equals("execute"))) {
            inner = call.arguments().stream()
                    .flatMap(callback -> syntax.results(callback).stream())
                    .toList();
        } else if (syntax.isReassigned(result)
                || syntax.sources().of(result).stream()
                        .anyMatch(value -> syntax.sources().operands(value).size() > 1
                                || Callbacks.wraps(Trees.methodOf(value)))) {
            // A variable with one plain value is itself the number, and the message names it.
            inner = syntax.sources().of(result);
        }
        return inner.isEmpty() ? Stream.of(result) : inner.stream().flatMap(each -> alternatives(each, visited));
    }

    private boolean isNew(Expression epoch) {
        return claims.stream().anyMatch(claim -> claim.grant().isNewEpoch().test(at(claim, epoch)));
    }

    private BoundValue at(ClaimSteps.Claim claim, Expression epoch) {
        return values.of(epoch, List.of(claim.call()));
    }

    /** Reports a value that is known not to be the stored epoch, and returns whether it is one. */
    private boolean report(Expression epoch) {
        if (isNew(epoch)) {
            return false;
        }
        String written = body.file().written(epoch.span());
        if (at(claims.get(0), epoch).incremented()) {
            body.report(
                    Rule.EpochNotFromClaim,
                    epoch.span(),
                    written
                            + " may differ from the epoch that the claim stores: the claim must raise the epoch by the same amount, from a value that it compares or that its transaction has locked.",
                    "Read the row again by its key after the claim, in the same transaction, and return its epoch unchanged."
                            + OldRows.clearing(body.module()));
            return true;
        }
        if (claims.stream().anyMatch(claim -> claim.grant().isOldEpoch().test(at(claim, epoch)))
                || isReadBefore(epoch)) {
            body.report(
                    Rule.EpochNotFromClaim,
                    epoch.span(),
                    written + " is the epoch from before the claim, which the previous holder also has.",
                    "Return the epoch that the claim stores: add its increment to the compared or locked epoch, or use RETURNING.");
            return true;
        }
        return false;
    }

    /** 0 and negative numbers are how a method says that it has claimed nothing. */
    private void reportConstant(Expression epoch) {
        boolean isPositive = at(claims.get(0), epoch)
                .constant()
                .filter(constant -> constant.isNumber() && !constant.value().equals("0"))
                .isPresent();
        if (isPositive && !isNew(epoch)) {
            body.report(
                    Rule.EpochNotFromClaim,
                    epoch.span(),
                    body.file().written(epoch.span()) + " is a constant, and the claim may store another epoch.",
                    "Let the claim return the epoch, as with RETURNING. Return 0 or throw if it has claimed nothing.");
        }
    }

    /**
     * Whether a value is the epoch that the claim itself or a later query returns. {@link ClaimResultCheck} decides
     * whether that is the epoch of this claim.
     */
    private boolean isReadBack(Expression epoch) {
        BoundValue value = at(claims.get(0), epoch);
        Optional<Span> query = values.column(epoch).map(column -> column.query().span());
        if (value.incremented() || value.read().isEmpty() || query.isEmpty()) {
            return false;
        }
        BoundValue.Selected column = value.read().get();
        Span at = query.get();
        if (claims.stream().allMatch(claim -> claim.call().span().end() < at.end())) {
            return reads.stream()
                    .anyMatch(read ->
                            read.call().span().equals(at) && read.query().givesEpochIn(column));
        }
        return claims.stream()
                .anyMatch(claim -> claim.call().span().equals(at)
                        && EpochQuery.isReturnedEpoch(column, claim.keys().table()));
    }

    private boolean isReadBefore(Expression epoch) {
        return values.column(epoch)
                .filter(column -> claims.stream()
                        .allMatch(claim -> column.query().span().end()
                                < claim.call().span().end()))
                .filter(column -> reads.stream()
                        .anyMatch(
                                read -> read.call().span().equals(column.query().span())
                                        && read.query().kind() != EpochQuery.Kind.SESSION
                                        && read.query().labels().contains(column.label())))
                .isPresent();
    }
}
