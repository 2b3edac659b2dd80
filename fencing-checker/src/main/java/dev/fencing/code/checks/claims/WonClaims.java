package dev.fencing.code.checks.claims;

import dev.fencing.code.cfg.ControlFlowGraph;
import dev.fencing.code.checks.claims.ClaimPath.Outcome;
import dev.fencing.code.checks.claims.ClaimValue.Candidate;
import dev.fencing.code.checks.claims.ClaimValue.Plain;
import dev.fencing.code.checks.claims.ClaimValue.Range;
import dev.fencing.code.library.Containers;
import dev.fencing.code.library.Operation;
import dev.fencing.code.locks.LockedValues;
import dev.fencing.code.resolve.EpochTypes;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.state.CallSite;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.summary.ClaimValues;
import dev.fencing.code.summary.MethodSummaries;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.types.Lambdas;
import dev.fencing.proof.claim.EpochQuery;
import dev.fencing.proof.claim.RowKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Proves that a claim method returns epochs only of rows that it has changed. Each claim splits a path into those on
 * which it changed all, some and none of its rows. An epoch that is read or computed is a candidate, and may be
 * returned only where the claim of its row has been won.
 *
 * <p>{@code ResultAnalysis} cannot answer this, because it takes a test that it does not understand for a correct one.
 */
final class WonClaims {

    private final MethodState body;
    private final ClaimSteps steps;
    private final MethodSummaries summaries;
    private final LockedValues values;
    private final KeyNames names;
    private final List<ClaimSteps.Claim> claims;
    private final List<ClaimSteps.Read> reads;
    private final Set<Span> computed;

    /** This method and its callers. A recursive call is not followed. */
    private final Set<Member> active;

    WonClaims(MethodState body, ClaimSteps steps, MethodSummaries summaries, Set<Member> callers) {
        this.body = body;
        this.steps = steps;
        this.summaries = summaries;
        this.values = new ClaimValues(body).traced().orElseThrow();
        this.names = new KeyNames(body);
        this.claims = steps.of(body).claims();
        this.reads = claims.isEmpty() ? List.of() : steps.of(body).reads();
        this.computed = new ClaimedEpochs(body, values, claims, reads).computed();
        this.active = new HashSet<>(callers);
        active.add(body.types().member());
    }

    /** Returns the paths on which the method returns, each with its result. */
    List<ClaimPath> results(ClaimPath entry) {
        return ClaimPath.map(
                new ClaimFlow(this).run(ControlFlowGraph.of(body.code().get(0)), entry),
                path -> path.giving(path.settled()));
    }

    MethodState body() {
        return body;
    }

    String typeOf(Expression value) {
        return body.types().type(value).name();
    }

    boolean logs(Expression call) {
        return body.site(call).filter(CallSite::logs).isPresent();
    }

    Optional<Span> claimIn(Span code) {
        return claims.stream()
                .map(claim -> claim.call().span())
                .filter(code::contains)
                .findFirst();
    }

    List<ClaimPath> evaluate(Expression code, ClaimPath path) {
        List<ClaimPath> paths = ClaimPath.map(
                new ClaimExpressions(this).evaluate(code, path),
                each -> isOtherCandidate(code, each) ? each.giving(Candidate.MANY) : each);
        return computed.contains(code.span())
                ? ClaimPath.map(
                        paths,
                        each -> each.value().is(Plain.WON)
                                ? each
                                : each.giving(each.value().with(Candidate.ONE)))
                : paths;
    }

    private boolean isOtherCandidate(Expression code, ClaimPath path) {
        return path.hasWon()
                && path.value().is(Candidate.ONE)
                && last(path)
                        .flatMap(claim -> claim.keys().names())
                        .anyMatch(key -> KeyNames.areOtherElements(key, names.of(code)));
    }

    /** Returns what a variable or collection keeps of a value: it remembers the key of a claim that has been won. */
    ClaimValue kept(Expression value, ClaimPath path) {
        boolean isKey = path.hasWon()
                && path.value().is(Plain.UNKNOWN)
                && last(path).anyMatch(claim -> claim.keys().names().anyMatch(names.of(value)::equals));
        return isKey ? Plain.WON : path.settled();
    }

    /** A loser may tell its caller the key, holder or lease of a row. */
    ClaimValue property(Expression access, String name, ClaimValue row) {
        String type = typeOf(access);
        String column = Names.snakeCase(Names.property(name));
        boolean isOther = claims.stream()
                        .anyMatch(claim -> claim.keys().table().keyColumns().contains(column))
                || (Containers.isValue(type) && !EpochTypes.of(body.module()).holdsEpoch(type));
        return row.is(Plain.WON) || (row.isUnproved() && !isOther) ? row : Plain.UNKNOWN;
    }

    /** Notes that a container has turned out to be empty or null. */
    ClaimPath without(Expression container, ClaimValue nothing, ClaimPath path) {
        // Remembering each empty string would only multiply the paths.
        ClaimPath known = container instanceof Expression.Name name
                        && (path.value().isUnproved() || !Containers.isValue(typeOf(name)))
                ? path.set(name.name(), nothing)
                : path;
        boolean hasKeys = nothing.is(Plain.EMPTY)
                && container instanceof Expression.Name
                && path.get(Trees.nameOf(container)).is(Plain.UNKNOWN);
        return hasKeys && KeyNames.isCollection(typeOf(container))
                ? known.proving(names.variablesBehind(names.of(container)), nothing)
                : known;
    }

    /** Notes that a loop has tried to claim each element of a collection. */
    ClaimPath claimedAll(Expression collection, ClaimPath path) {
        return path.hasWon() ? path.proving(names.variablesBehind(names.of(collection)), Plain.WON) : path;
    }

    /** Returns the paths after a call, if it claims or reads an epoch. */
    Optional<List<ClaimPath>> step(Expression.Call call, ClaimPath path) {
        if (path.claim().isPresent()
                && path.outcome() == Outcome.NONE
                && body.site(call)
                        .filter(site -> site.is(Operation.FetchesResult.class))
                        .isPresent()) {
            return Optional.of(List.of(path.giving(call.name().endsWith("Count") ? Range.ZERO : Plain.EMPTY)));
        }
        List<ClaimPath> paths = new ArrayList<>();
        List<ClaimSteps.Claim> here = claimsAt(call.span()).toList();
        here.forEach(claim -> paths.addAll(claim(claim, path)));
        if (here.isEmpty()) {
            reads.stream()
                    .filter(read -> read.call().span().equals(call.span()))
                    .forEach(read -> paths.add(path.giving(read(read, path))));
        }
        return here.isEmpty() && paths.isEmpty()
                ? Optional.empty()
                : Optional.of(ClaimPath.then(paths, each -> handleRows(call, each)));
    }

    /** A callback may collect the rows instead of returning them. */
    private List<ClaimPath> handleRows(Expression.Call call, ClaimPath path) {
        List<ClaimPath> paths = List.of(path);
        for (Expression argument : call.arguments()) {
            if (argument instanceof Expression.Lambda
                    && (path.value().isUnproved() || path.value().is(Plain.WON))) {
                paths = ClaimPath.then(
                        paths, each -> new ClaimCallbacks(this).run(argument, each.giving(path.value())));
            }
        }
        return ClaimPath.map(paths, each -> each.giving(path.value()));
    }

    /** Follows a count into a method of the application, which may test it or throw. */
    Optional<List<ClaimPath>> helper(Expression.Call call, ClaimPath path) {
        boolean takesCount = call.arguments().stream()
                .anyMatch(each -> claimIn(each.span()).isPresent()
                        || Trees.find(each, Expression.Name.class)
                                .map(name -> path.get(name.name()))
                                .anyMatch(value ->
                                        value.is(Plain.FALSE) || (value instanceof Range count && count.isShort())));
        if (!takesCount && path.claim().isPresent() && !path.hasWon() && alwaysThrows(call)) {
            return Optional.of(List.of());
        } else if (!takesCount || call.arguments().stream().anyMatch(Lambdas::isClosure)) {
            return Optional.empty();
        }
        return callees(call)
                .findFirst()
                .filter(callee -> MethodSummaries.parameterNames(callee.body).size()
                        == call.arguments().size())
                .map(callee -> pass(call, 0, path, callee, ClaimPath.START));
    }

    private boolean alwaysThrows(Expression.Call call) {
        return callees(call)
                .map(callee -> callee.results(ClaimPath.START).isEmpty())
                .reduce(Boolean::logicalAnd)
                .orElse(false);
    }

    private List<ClaimPath> pass(Expression.Call call, int index, ClaimPath path, WonClaims callee, ClaimPath entry) {
        if (index == call.arguments().size()) {
            return ClaimPath.map(callee.results(entry), result -> path.giving(result.value()));
        }
        String parameter = MethodSummaries.parameterNames(callee.body).get(index);
        return ClaimPath.then(
                evaluate(call.arguments().get(index), path),
                each -> pass(call, index + 1, each, callee, entry.set(parameter, each.value())));
    }

    private Stream<WonClaims> callees(Expression.Call call) {
        return ClaimSteps.callee(body, call).stream()
                .flatMap(callee -> summaries.bodies(callee).stream())
                .filter(callee -> !active.contains(callee.types().member()))
                .map(callee -> new WonClaims(callee, steps, summaries, active));
    }

    private List<ClaimPath> claim(ClaimSteps.Claim claim, ClaimPath path) {
        Expression.Call call = claim.call();
        boolean isCertain = claim.grant().certain() || findsLockedRows(claim);
        List<WonClaims> callees = claim.uses().isEmpty() && !findsLockedRows(claim)
                ? callees(call).toList()
                : List.of();
        List<ClaimPath> paths = new ArrayList<>();
        for (WonClaims callee : callees) {
            for (ClaimPath result : callee.results(ClaimPath.START)) {
                // A claim method is reported itself.
                boolean isChecked =
                        result.value().isUnproved() && callee.body.place().claims();
                ClaimValue value = result.value() instanceof ClaimValue.OtherRows
                        ? new ClaimValue.OtherRows(call.span())
                        : result.value();
                paths.add(path.after(call.span(), result.outcome()).giving(isChecked ? Plain.UNKNOWN : value));
            }
        }
        if (callees.isEmpty()) {
            for (Outcome outcome : Outcome.values()) {
                if (outcome == Outcome.ALL
                        || (!isCertain
                                && (outcome == Outcome.NONE || claim.keys().isList()))) {
                    new ClaimResults(body, claim)
                            .of(outcome)
                            .ifPresent(value ->
                                    paths.add(path.after(call.span(), outcome).giving(value)));
                }
            }
        }
        boolean takesAll = claim.keys().isList() || call.name().matches("batch.*|.*Batch");
        return ClaimPath.map(
                paths,
                each -> each.hasWon()
                        ? each.proving(
                                Stream.concat(claim.keys().names().filter(any -> takesAll), names.collectionsIn(call))
                                        .flatMap(names::variablesBehind),
                                Plain.WON)
                        : each);
    }

    /** A claim changes every row that its transaction has locked, if it only repeats conditions of that query. */
    private boolean findsLockedRows(ClaimSteps.Claim claim) {
        return !claim.keys().values().isEmpty()
                && steps.of(body).locks().stream()
                        .anyMatch(lock -> claim.keys().names().allMatch(name -> name.startsWith(names.of(lock.call())))
                                && claim.keys().onlyRepeats(lock.keys())
                                && values.holdsLocks(lock.call(), claim.call()));
    }

    private ClaimValue read(ClaimSteps.Read read, ClaimPath path) {
        Span at = read.call().span();
        RowKeys keys = read.keys();
        boolean returnsMany = KeyNames.isCollection(
                body.qualified(body.types().member().method().result()));
        if (claims.stream().allMatch(claim -> at.end() < claim.call().span().end())) {
            return returnsMany && !read.isSingle() ? Candidate.MANY : Candidate.ONE;
        } else if ((read.givenEpoch()
                        && (keys.table().hasTicket() || keys.values().isEmpty()))
                || claims.stream().anyMatch(claim -> !Collections.disjoint(claim.tickets(), read.tickets()))
                || selectsWonKeys(read, path)) {
            return Plain.UNKNOWN;
        } else if (path.outcome() == Outcome.NONE
                || last(path).anyMatch(claim -> at.end() < claim.call().span().end())) {
            return Candidate.ONE;
        }
        boolean isOnlyRow = !returnsMany
                && keys.table().declaredKey().isEmpty()
                && keys.values().isEmpty()
                && keys.conditions().isEmpty();
        boolean skipsKeys = body.types()
                .syntax()
                .nodes(Statement.Loop.class)
                .anyMatch(loop -> (keys.isList() || !loop.span().contains(at))
                        && ClaimFlow.hasUnvisitedElements(path, loop)
                        && loop.over()
                                .map(names::of)
                                .filter(over -> keys.names().anyMatch(name -> name.startsWith(over)))
                                .isPresent());
        boolean isOwn = read.query().kind() == EpochQuery.Kind.SESSION
                ? last(path).allMatch(claim -> isLeftInSession(claim, read))
                : isOnlyRow || last(path).anyMatch(claim -> keys.isWithin(claim.keys()));
        return path.hasWon() && isOwn && !skipsKeys ? Plain.WON : new ClaimValue.OtherRows(at);
    }

    /** The session remembers one value. The next claim of a loop or batch replaces it, and so does a generated key. */
    private boolean isLeftInSession(ClaimSteps.Claim claim, ClaimSteps.Read read) {
        Span from = claim.call().span();
        Span to = read.call().span();
        boolean isOfLast = claim.call().name().matches("batch.*|.*Batch")
                || (KeyNames.isCollection(
                                body.qualified(body.types().member().method().result()))
                        && Stream.concat(
                                        body.types()
                                                .syntax()
                                                .nodes(Statement.Loop.class)
                                                .map(Statement::span),
                                        body.types()
                                                .syntax()
                                                .enclosingClosures(claim.call())
                                                .map(Expression::span))
                                .anyMatch(each -> each.contains(from) && !each.contains(to)));
        return !isOfLast
                && claim.inSession().containsAll(read.query().labels())
                && body.calls().keySet().stream()
                        .filter(call -> from.end() < call.span().end()
                                && call.span().end() < to.end()
                                && claimIn(call.span()).isEmpty())
                        .noneMatch(call -> read.query().labels().contains("last_insert_id")
                                && steps.sessionWrites().areAt(body, call));
    }

    private boolean selectsWonKeys(ClaimSteps.Read read, ClaimPath path) {
        return (body.types().syntax().isReference(read.call())
                        && path.value().is(Plain.WON)
                        && read.keys().selectsOneRow())
                || body.types()
                        .syntax()
                        .nodes(Expression.Name.class)
                        .filter(name -> name.span().start()
                                        >= claims.get(0).call().span().end()
                                && name.span().end() <= read.call().span().end())
                        .filter(name -> path.get(name.name()).is(Plain.WON)
                                || path.get(name.name()).is(Plain.EMPTY))
                        .anyMatch(name -> read.keys().names().anyMatch(key -> KeyNames.covers(key, names.of(name))));
    }

    private Stream<ClaimSteps.Claim> last(ClaimPath path) {
        return path.claim().stream().flatMap(this::claimsAt);
    }

    private Stream<ClaimSteps.Claim> claimsAt(Span call) {
        return claims.stream().filter(claim -> claim.call().span().equals(call));
    }
}
