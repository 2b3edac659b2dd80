package dev.fencing.java.jobs.summaries;

import dev.fencing.java.flow.models.async.AsyncOperators;
import dev.fencing.java.flow.results.CallFacts;
import dev.fencing.java.flow.results.IgnoredResultAnalysis;
import dev.fencing.java.flow.results.ParameterSummary;
import dev.fencing.java.flow.results.RejectionFact;
import dev.fencing.java.flow.results.RejectionSummary;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Permissions;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Constants;
import dev.fencing.java.program.types.Exceptions;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sqlrules.parse.StatementKinds;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the calls of an evaluated body to the analysis of rejected writes. */
public final class BodyCalls implements CallFacts {

    private static final CallSite UNRESOLVED = new CallSite("", Optional.empty(), List.of(), false, false);

    private final MethodState body;
    private final MethodSummaries summaries;
    private final ClaimedCalls claimed;
    private final Predicate<SqlUse> countMatters;
    private final BiPredicate<CallSite, Span> exempt;
    private final IdentityHashMap<Expression, RejectionSummary> known = new IdentityHashMap<>();
    private final List<IgnoredResultAnalysis.Defect> inCallees = new ArrayList<>();
    private boolean assumesFailure;

    /** {@code exempt} selects the calls whose result reveals nothing, because another fence covers them. */
    public BodyCalls(
            MethodState body,
            MethodSummaries summaries,
            Predicate<SqlUse> countMatters,
            BiPredicate<CallSite, Span> exempt) {
        this(body, summaries, countMatters, exempt, StaticType.ANY);
    }

    /** {@code self} is the type of the object on which the body runs. */
    BodyCalls(
            MethodState body,
            MethodSummaries summaries,
            Predicate<SqlUse> countMatters,
            BiPredicate<CallSite, Span> exempt,
            StaticType self) {
        this.claimed = new ClaimedCalls(body, summaries, self);
        this.body = body;
        this.summaries = summaries;
        this.countMatters = countMatters;
        this.exempt = exempt;
    }

    /** Returns the defects in callees that execute SQL on behalf of this body. */
    public List<IgnoredResultAnalysis.Defect> defectsInCallees() {
        return inCallees;
    }

    /** Returns the same description without the calls that are only guessed to write, if there are any. */
    public Optional<BodyCalls> withoutGuesses() {
        Set<Span> guesses = body.calls().keySet().stream()
                .filter(this::isGuess)
                .map(Expression::span)
                .collect(Collectors.toSet());
        return guesses.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new BodyCalls(body, summaries, countMatters, exempt.or((site, at) -> guesses.contains(at))));
    }

    /** Assumes that a call returns the update count of a write in its callee. */
    public void assumeCount(Expression call) {
        known.put(
                call,
                RejectionSummary.returning(
                        NoRow.ofCount(site(call).callee().map(Callee::result).orElse("int"))
                                .asFact()));
    }

    private CallSite site(Expression call) {
        return body.calls().getOrDefault(call, UNRESOLVED);
    }

    @Override
    public RejectionSummary summary(Expression call) {
        return body.calls().containsKey(call) ? known.computeIfAbsent(call, this::summarize) : RejectionSummary.NONE;
    }

    private RejectionSummary summarize(Expression call) {
        CallSite site = site(call);
        if (exempt.test(site, call.span()) || startsJob(site)) {
            return RejectionSummary.NONE;
        }
        if (site.is(Operation.ChecksClaim.class)) {
            return RejectionSummary.throwing(Set.of(Exceptions.FENCED_OUT));
        }
        if (site.is(Operation.ReturnsOutcome.class)) {
            return RejectionSummary.returning(
                    site.is(Operation.Fences.class) ? RejectionFact.REJECTED_OUTCOME : RejectionFact.OPAQUE);
        }
        MethodState inlined = body.inlined().get(call);
        if (inlined != null && executes(inlined)) {
            BodyCalls nested = new BodyCalls(inlined, summaries, countMatters, exempt);
            IgnoredResultAnalysis analysis =
                    IgnoredResultAnalysis.of(inlined.code().get(0), nested);
            analysis.defects().forEach(each -> inCallees.add(each.movedTo(inlined.seen(each.at()))));
            inCallees.addAll(nested.inCallees);
            return analysis.summary();
        }
        for (MethodState.Execution execution : body.executedBy(call)) {
            Operation.Outcome outcome = execution.outcome();
            if (outcome != Operation.Outcome.NOTHING
                    && !(outcome == Operation.Outcome.FLAG && execution.use().is(SqlUse.Trait.COUNT_QUERIED))
                    && countMatters.test(execution.use())) {
                if (outcome == Operation.Outcome.ROWS) {
                    return ofReturnedRows(call, execution.use());
                }
                RejectionFact other = outcome == Operation.Outcome.FLAG ? RejectionFact.EXECUTED : RejectionFact.OPAQUE;
                String type = site.callee().map(Callee::result).orElse("int");
                return RejectionSummary.returning(
                        outcome == Operation.Outcome.COUNT ? NoRow.ofCount(type).asFact() : other);
            }
        }
        Function<Callee, RejectionSummary> rejection =
                callee -> summaries.rejection(callee, claimed.receiver(call, callee));
        RejectionSummary declared = site.callee()
                .filter(callee -> callee.answers() || callee.signals() || summaries.sharesClaim(site))
                .map(rejection)
                .or(() -> countHelpers(call)
                        .flatMap(helper -> rejection.apply(body.methods().callee(helper)).result().stream()
                                .filter(result -> CountHelpers.of(body.module()).leavesTest(helper, result)))
                        .map(RejectionSummary::returning)
                        .reduce(RejectionSummary::join))
                .orElse(RejectionSummary.NONE);
        return declared.result().isPresent()
                ? declared
                : underClaim(call).map(rejection).reduce(declared, RejectionSummary::join);
    }

    /**
     * Determines what the caller of a write such as {@code UPDATE … RETURNING} receives if the write is rejected: no
     * rows, {@code null} or an exception, depending on the library method.
     */
    private RejectionSummary ofReturnedRows(Expression call, SqlUse use) {
        if (use.library().filter(QueryResults::isReactive).isPresent()
                || !use.parsed(body.module().sql()).allMatch(StatementKinds::returnsOnlyWrittenRows)) {
            return RejectionSummary.returning(RejectionFact.OPAQUE);
        }
        NoRow result = NoRow.ofLibrary(
                body.types(), body.syntax().asCall(call), Operation.Outcome.ROWS, ClaimOutput.CHANGED_ROWS);
        if (result == NoRow.EXCEPTION) {
            return body.code().stream().anyMatch(code -> Exceptions.isGuarded(code, call))
                    ? RejectionSummary.returning(RejectionFact.OPAQUE)
                    : RejectionSummary.throwing(Set.of(Exceptions.UNNAMED));
        }
        return RejectionSummary.returning(result.asFact());
    }

    /** Returns the methods behind a call that may return a count, although nothing in the call shows a claim. */
    private Stream<Member> countHelpers(Expression code) {
        CountHelpers helpers = CountHelpers.of(body.module());
        if (helpers.all().isEmpty()
                || summaries.sharesClaim(site(code))
                || underClaim(code).findAny().isPresent()) {
            return Stream.empty();
        }
        return body.typed().reached(body.syntax().asCall(code)).stream()
                .filter(helpers.all()::contains)
                .filter(helper -> !summaries.takesClaim(body.methods().callee(helper)));
    }

    private boolean isGuess(Expression call) {
        if (underClaim(call).findAny().isPresent()) {
            return claimed.isGuess(call, site(call));
        }
        return countHelpers(call).findAny().isPresent()
                && body.typed()
                        .mayRunOther(
                                body.syntax().asCall(call),
                                CountHelpers.of(body.module()).all()::contains);
    }

    private Stream<Callee> underClaim(Expression call) {
        return claimed.behind(call, site(call))
                .filter(each -> !exempt.test(each, call.span()) && !startsJob(each))
                .flatMap(each -> each.callee().stream());
    }

    private boolean executes(MethodState callee) {
        return callee.calls().keySet().stream()
                        .flatMap(call -> callee.executedBy(call).stream())
                        .anyMatch(each -> countMatters.test(each.use()))
                || callee.inlined().values().stream().anyMatch(this::executes);
    }

    @Override
    public Optional<Long> number(Expression constant) {
        return Constants.number(body.types(), constant);
    }

    @Override
    public boolean hasEffect(Expression call) {
        CallSite site = site(call);
        return site.is(Operation.Fences.class)
                || opensTransaction(site)
                || body.effects().contains(call.span())
                || body.executedBy(call).stream()
                        .anyMatch(each -> summaries.sql().areFenced(each.use()))
                || body.uses().stream()
                        .anyMatch(use -> use.generated().isPresent()
                                && use.at().equals(call.span())
                                && summaries.sql().areFenced(use))
                || (summaries.sharesClaim(site)
                        && site.callee().filter(summaries::hasEffect).isPresent())
                || underClaim(call).anyMatch(summaries::hasEffect);
    }

    @Override
    public boolean opensTransaction(Expression call) {
        return opensTransaction(site(call));
    }

    static boolean opensTransaction(CallSite site) {
        return site.is(Operation.ChecksClaim.class) && site.is(Operation.Passes.class);
    }

    /** A {@code @FencedJob} method takes a lease of its own on every call. */
    private boolean startsJob(CallSite site) {
        return site.callee().filter(summaries::isJob).isPresent();
    }

    @Override
    public boolean sendsRequest(Expression call) {
        return site(call).callee().isPresent()
                && !startsJob(site(call))
                && ClientRequests.of(body.module()).areSentBy(body.types().member(), call);
    }

    @Override
    public boolean checksClaim(Expression call) {
        CallSite site = site(call);
        return site.is(Operation.ReportsCancellation.class)
                || (site.is(Operation.ChecksClaim.class) && !opensTransaction(site));
    }

    @Override
    public boolean logs(Expression call) {
        return site(call).logs();
    }

    @Override
    public boolean mayStop(Expression call) {
        return (Callbacks.mayStop(Trees.methodOf(call)) && !body.callees().hasBody(call))
                || site(call).callee().filter(summaries::mayStop).isPresent();
    }

    @Override
    public boolean retries(Expression call, Span earlier) {
        CallSite site = site(call);
        Optional<Callee> self = body.place().member().map(body.methods()::callee);
        boolean recursive = summaries.sharesClaim(site) && site.callee().equals(self);
        String written = SourceText.compact(body.file(), call.span());
        return recursive
                || (hasEffect(call)
                        && body.calls().keySet().stream()
                                .anyMatch(other -> earlier.contains(other.span())
                                        && (site(other).callee().isPresent()
                                                || site(other).is(Operation.Fences.class))
                                        && SourceText.compact(body.file(), other.span())
                                                .equals(written)));
    }

    @Override
    public Optional<ParameterSummary> parameter(Expression call, int index, RejectionFact argument) {
        return site(call).callee().flatMap(callee -> summaries.parameter(callee, index, argument));
    }

    @Override
    public Optional<IgnoredResultAnalysis> withFailingCallback(Expression call, int index, Set<String> thrown) {
        return site(call)
                .callee()
                .filter(callee -> index < callee.parameters() && !assumesFailure)
                .flatMap(summaries::body)
                .map(callee -> {
                    String parameter = MethodSummaries.parameterNames(callee).get(index);
                    BodyCalls facts = new BodyCalls(callee, summaries, use -> false, (site, at) -> true);
                    facts.assumesFailure = true;
                    for (Expression each : callee.calls().keySet()) {
                        if (each instanceof Expression.Call use
                                && Stream.concat(use.receiver().stream(), use.arguments().stream())
                                        .anyMatch(operand -> operand instanceof Expression.Name name
                                                && name.name().equals(parameter))) {
                            facts.known.put(each, RejectionSummary.throwing(thrown));
                        }
                    }
                    return IgnoredResultAnalysis.of(callee.code().get(0), facts);
                });
    }

    @Override
    public Callbacks.Flow flow(Expression call) {
        Optional<Callee> callee = site(call)
                .callee()
                .filter(each -> body.module().type(each.owner()).isPresent());
        Optional<Method> method = callee.flatMap(body.methods()::declaration);
        if (callee.isEmpty()) {
            return KotlinLibrary.flow(site(call).owner(), Trees.methodOf(call))
                    .orElseGet(() -> AsyncOperators.flow(call));
        }
        // Reading a count from a result object does not test it.
        String returned = method.flatMap(Trees::onlyResult).map(Trees::nameOf).orElse("");
        boolean getter = callee.get().parameters() == 0 && (method.isEmpty() || !returned.isEmpty());
        return getter ? Callbacks.Flow.AGGREGATE : Callbacks.Flow.UNKNOWN;
    }

    @Override
    public boolean discardsCallbackResult(Expression call, int index) {
        String owner = call instanceof Expression.New created
                ? body.qualified(created.type())
                : site(call).owner();
        Optional<Callee> callee = call instanceof Expression.New created
                ? body.methods().method(owner, "<init>", created.arguments().size())
                : site(call).callee();
        return Callbacks.takesRunnable(owner, Trees.methodOf(call))
                || callee.filter(each -> index < each.parameterTypes().size()
                                && returnsNothing(each.parameterTypes().get(index)))
                        .isPresent();
    }

    @Override
    public boolean returnsVoidFunction() {
        return body.place().isMethod(method -> returnsNothing(body.qualified(method.result())));
    }

    private boolean returnsNothing(String functionalType) {
        return body.module()
                .type(functionalType)
                .map(type -> type.type().methods().stream()
                        .anyMatch(method -> method.body().isEmpty() && method.isVoid()))
                .orElse(Callbacks.returnsNothing(functionalType));
    }

    @Override
    public boolean iterates(Expression call) {
        return Callbacks.iterates(
                Trees.methodOf(call),
                body.syntax()
                        .pipeline(body.syntax().asCall(call))
                        .map(Expression.Call::name)
                        .collect(Collectors.toSet()));
    }

    @Override
    public boolean claimsPerIteration(Span loop) {
        return body.claimLoops().contains(loop);
    }

    @Override
    public boolean runsExecution(Span code) {
        return body.executions().stream().anyMatch(code::contains);
    }

    @Override
    public boolean isInOwnExecution(Span part, Span code) {
        return body.executions().stream().anyMatch(run -> code.contains(run) && run.contains(part));
    }

    @Override
    public boolean hasCallers() {
        return body.place()
                .member()
                .filter(Permissions.of(body.module())::isOnlyCalled)
                .isPresent();
    }
}
