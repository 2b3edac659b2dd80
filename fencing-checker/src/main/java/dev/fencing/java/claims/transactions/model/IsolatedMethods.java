package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.budget.Worklist;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Lambdas;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the transactional methods whose own run shows all statements that they send, whoever calls them. Some proofs
 * then need not be tried again from each caller.
 *
 * <pre>{@code
 * @Transactional(propagation = REQUIRES_NEW)
 * public void finish(Claim claim) { … }                  // isolated
 *
 * @Transactional(propagation = REQUIRES_NEW)
 * public void guard(Claim claim, Runnable work) { … }    // not, because its caller's code runs inside
 * }</pre>
 */
public final class IsolatedMethods {
    private final TransactionModel model;
    private final Map<Member, Optional<Propagation>> known = new HashMap<>();

    IsolatedMethods(TransactionModel model) {
        this.model = model;
    }

    /** Whether a method always runs in a transaction, and is given no callback, connection or SQL. */
    public boolean isSelfContained(Member method) {
        return propagation(method).filter(Propagation::ensuresTransaction).isPresent();
    }

    /**
     * Whether that transaction is also its own. Its locks then protect no statement of a caller, and no caller's code
     * runs while it has them.
     */
    public boolean isIsolated(Member method) {
        return propagation(method).equals(Optional.of(Propagation.REQUIRES_NEW));
    }

    /** Whether each lock and each claim check to which a method leads is below an isolated callee. */
    public boolean locksOnlyInCallees(Member method) {
        MethodEffects effects = model.effects();
        Set<Member> outside = Worklist.closure(
                List.of(method),
                next -> model.callees(next).filter(each -> model.has(each, Effect.DATABASE) && !isIsolated(each)));
        return outside.stream()
                .noneMatch(
                        each -> effects.hasItself(each, Effect.LOCKS_JOBS) || effects.hasItself(each, Effect.CHECKS));
    }

    private Optional<Propagation> propagation(Member method) {
        return known.computeIfAbsent(method, this::find);
    }

    private Optional<Propagation> find(Member method) {
        Optional<Propagation> declared = method.hasSourceBody()
                ? model.spring().advice(method).transaction().map(rules -> rules.propagation())
                : Optional.empty();
        // A call that bypasses the proxy has its caller's transaction, or none.
        if (declared.isEmpty() || model.spring().passage(method) != ProxyPassage.ALWAYS) {
            return Optional.empty();
        }
        return takesOnlyData(method) && !runsGivenSql(method) ? declared : Optional.empty();
    }

    private boolean runsGivenSql(Member method) {
        return model.below(List.of(method), Effect.DATABASE).stream().anyMatch(model.effects()::runsGivenSql);
    }

    private boolean takesOnlyData(Member method) {
        List<StaticType> others = method.method().parameters().stream()
                .map(model.graph().body(method)::typeOf)
                .filter(type -> !isData(type))
                .toList();
        if (others.stream().anyMatch(type -> StatementApis.keepsConnection(type.name()))) {
            return false;
        }
        // A callback may be handed down through any number of callers.
        return others.isEmpty()
                || model.links().above(Stream.of(method)).stream()
                        .flatMap(each -> model.links().to(each).stream())
                        .noneMatch(this::mayPassCallback);
    }

    /**
     * The parameter of a lambda may be a callback from the code that runs the lambda. A callback in a field or a result
     * does not count, because the interpreter does not follow it there from any caller either.
     */
    private boolean mayPassCallback(Links.Link link) {
        TypedBody body = model.graph().body(link.caller());
        boolean isInLambda =
                body.syntax().enclosingClosures(link.call()).findAny().isPresent();
        return body.syntax().isReference(link.call())
                || link.call().arguments().stream()
                        .anyMatch(argument -> (isInLambda && !isData(body.type(argument)))
                                || body.syntax().sources().ends(argument).stream()
                                        .anyMatch(Lambdas::isClosure));
    }

    private boolean isData(StaticType type) {
        ProgramIndex module = model.module();
        return Containers.isValue(type.name())
                || module.isThrown(type.name())
                || model.isEntity(type.name())
                || module.type(type.name())
                        .filter(each -> each.isEnum() || each.isRecord())
                        .isPresent();
    }
}
