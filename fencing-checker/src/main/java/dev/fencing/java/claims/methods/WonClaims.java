package dev.fencing.java.claims.methods;

import dev.fencing.java.claims.methods.ClaimPath.Outcome;
import dev.fencing.java.claims.methods.ValueOnPath.Candidate;
import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.methods.ValueOnPath.Range;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.claims.steps.KeyName;
import dev.fencing.java.claims.steps.KeyNames;
import dev.fencing.java.flow.locks.LockedValues;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.BoundValueTracer;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a claim method returns epochs only of rows that it has changed.
 *
 * <pre>{@code
 * for (Job job : jobs.findFree()) {
 *     if (jobs.claim(job.id(), job.epoch()) == 1) {
 *         won.add(new Claim(job.id(), job.epoch() + 1));   // reported without the test
 *     }
 * }
 * return won;
 * }</pre>
 *
 * <ol>
 *   <li>Each claim splits a path into those on which it changed all, some and none of its rows.
 *   <li>An epoch that is read or computed is a <em>candidate</em>, and so is what unknown code makes of it.
 *   <li>A candidate is won only on a path on which the claim has changed all its rows. {@link ReadBackRows} judges the
 *       queries.
 *   <li>No path may return a candidate that is not won.
 * </ol>
 *
 * <p>A test that is not understood goes both ways, so it cannot hide the loser's path. {@code IgnoredResultAnalysis}
 * cannot answer this question, because it takes such a test for a correct one.
 *
 * <p>Which rows belong to a claim is partly assumed. Keys are matched by their {@link KeyName}, and a statement with a
 * list of keys is taken to get all of a collection that it is passed.
 */
final class WonClaims {

    private final MethodState body;
    private final ClaimSteps steps;
    private final MethodSummaries summaries;
    private final LockedValues values;
    private final KeyNames names;
    private final ReadBackRows queries;
    private final List<ClaimSteps.Claim> claims;
    private final List<ClaimSteps.Read> reads;
    private final Set<Span> computed;

    /** This method and its callers. A recursive call is not followed. */
    private final Set<Member> active;

    WonClaims(MethodState body, ClaimSteps steps, MethodSummaries summaries, Set<Member> callers) {
        this.body = body;
        this.steps = steps;
        this.summaries = summaries;
        this.values = new BoundValueTracer(body).traced().orElseThrow();
        this.names = new KeyNames(body);
        this.claims = steps.of(body).claims();
        this.reads = claims.isEmpty() ? List.of() : steps.of(body).reads();
        this.queries = new ReadBackRows(body, steps, claims, names);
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
                && path.lastOf(claims)
                        .flatMap(claim -> KeyName.allIn(claim.keys()))
                        .anyMatch(key -> key.isOfOtherElementThan(names.of(code)));
    }

    /** Returns what a variable or collection keeps of a value: it remembers the key of a claim that has been won. */
    ValueOnPath kept(Expression value, ClaimPath path) {
        boolean isKey = path.hasWon()
                && path.value().is(Plain.UNKNOWN)
                && path.lastOf(claims)
                        .anyMatch(claim -> KeyName.allIn(claim.keys()).anyMatch(names.of(value)::equals));
        return isKey ? Plain.WON : path.settled();
    }

    /** A loser may tell its caller the key, holder or lease of a row. */
    ValueOnPath property(Expression access, String name, ValueOnPath row) {
        String type = typeOf(access);
        String column = Names.snakeCase(Names.property(name));
        boolean isOther = claims.stream()
                        .anyMatch(claim -> claim.keys().table().keyColumns().contains(column))
                || (Containers.isValue(type) && !EpochTypes.of(body.module()).holdsEpoch(type));
        return row.is(Plain.WON) || (row.isUnproved() && !isOther) ? row : Plain.UNKNOWN;
    }

    /**
     * Returns the size of a collection that is not empty. Only one that has the keys, or fills their list, counts the
     * rows to claim.
     */
    Range sizeOf(Expression collection) {
        KeyName name = names.of(collection);
        Stream<KeyName> keys = claims.stream()
                .flatMap(claim -> Stream.concat(KeyName.allIn(claim.keys()), names.collectionsIn(claim.call())));
        Stream<KeyName> visited = body.syntax()
                .nodes(Statement.Loop.class)
                .flatMap(loop -> KeyNames.visitedBy(loop).stream())
                .map(names::of);
        Stream<KeyName> candidates = Stream.concat(
                        reads.stream().map(ClaimSteps.Read::call),
                        steps.of(body).locks().stream().map(ClaimSteps.Lock::call))
                .map(names::of);
        // A helper that only tests the count does not know the keys.
        return claims.isEmpty()
                        || Stream.concat(keys, Stream.concat(visited, candidates))
                                .anyMatch(each -> each.covers(name))
                ? Range.POSITIVE
                : Range.OTHER_SIZE;
    }

    /** Notes that a container has turned out to be empty or null. */
    ClaimPath without(Expression container, ValueOnPath nothing, ClaimPath path) {
        // Remembering each empty string would only multiply the paths.
        ClaimPath known = container instanceof Expression.Name name
                        && (path.value().isUnproved() || !Containers.isValue(typeOf(name)))
                ? path.set(name.name(), nothing)
                : path;
        BodySyntax syntax = body.syntax();
        if (!syntax.isReassigned(container)
                && syntax.initialValue(container).orElse(null) instanceof Expression.Name original
                && !syntax.isReassigned(original)) {
            // Both variables hold the same object.
            known = known.proving(Stream.of(original.name()), nothing);
        }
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
                    .forEach(read -> paths.add(path.giving(queries.valueOf(read, path))));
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
        boolean takesCount = call.arguments().stream().anyMatch(each -> mayShowLostClaim(each, path));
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

    /** Whether an argument runs a claim, or uses a variable that is false or the count of an incomplete claim. */
    private boolean mayShowLostClaim(Expression argument, ClaimPath path) {
        if (claimIn(argument.span()).isPresent()) {
            return true;
        }
        return Trees.find(argument, Expression.Name.class)
                .map(name -> path.get(name.name()))
                .anyMatch(value -> value.is(Plain.FALSE) || (value instanceof Range count && count.isShort()));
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
        boolean isCertain = claim.grant().certain() || findsLockedRows(claim);
        List<WonClaims> callees = claim.uses().isEmpty() && !findsLockedRows(claim)
                ? callees(claim.call()).toList()
                : List.of();
        List<ClaimPath> paths = callees.isEmpty()
                ? afterStatement(claim, isCertain, path)
                : afterCallees(claim.call().span(), callees, path);
        return ClaimPath.map(paths, each -> each.hasWon() ? each.proving(variablesClaimedBy(claim), Plain.WON) : each);
    }

    /** Splits a path by how many of its rows the statement has changed. */
    private List<ClaimPath> afterStatement(ClaimSteps.Claim claim, boolean isCertain, ClaimPath path) {
        List<ClaimPath> paths = new ArrayList<>();
        for (Outcome outcome : Outcome.values()) {
            boolean isPossible = switch (outcome) {
                case NONE -> !isCertain;
                case SOME -> !isCertain && claim.keys().isList();
                case ALL -> true;
            };
            if (isPossible) {
                new ClaimResults(body, claim)
                        .of(outcome)
                        .ifPresent(value -> paths.add(
                                path.after(claim.call().span(), outcome).giving(value)));
            }
        }
        return paths;
    }

    private static List<ClaimPath> afterCallees(Span call, List<WonClaims> callees, ClaimPath path) {
        List<ClaimPath> paths = new ArrayList<>();
        for (WonClaims callee : callees) {
            for (ClaimPath result : callee.results(ClaimPath.START)) {
                // A claim method is reported itself.
                boolean isChecked =
                        result.value().isUnproved() && callee.body.place().claims();
                ValueOnPath value = result.value() instanceof ValueOnPath.OtherRows
                        ? new ValueOnPath.OtherRows(call)
                        : result.value();
                paths.add(path.after(call, result.outcome()).giving(isChecked ? Plain.UNKNOWN : value));
            }
        }
        return paths;
    }

    /** Returns the variables whose jobs count as won with a claim. */
    private Stream<String> variablesClaimedBy(ClaimSteps.Claim claim) {
        boolean takesAll = claim.keys().isList() || claim.isBatch();
        Stream<KeyName> keys = takesAll ? KeyName.allIn(claim.keys()) : Stream.empty();
        Stream<KeyName> passed = names.collectionsIn(claim.call())
                .filter(each -> takesAll
                        ? KeyName.allIn(claim.keys()).noneMatch(key -> key.selectsFrom(each))
                        : winsAll(claim.call(), each));
        return Stream.concat(keys, passed).flatMap(names::variablesBehind);
    }

    /**
     * Whether a helper that claims one row at a time has won each element of a collection whenever it has won its last.
     */
    private boolean winsAll(Expression.Call call, KeyName collection) {
        int position = call.arguments().stream().map(names::of).toList().indexOf(collection);
        return callees(call)
                .flatMap(callee -> MethodSummaries.parameterNames(callee.body).stream()
                        .skip(position)
                        .limit(1)
                        .map(parameter -> callee.results(ClaimPath.START.set(parameter, Candidate.MANY)).stream()
                                .noneMatch(end ->
                                        end.hasWon() && end.get(parameter).isUnproved())))
                .reduce(Boolean::logicalAnd)
                .orElse(false);
    }

    /** A claim changes every row that its transaction has locked, if it only repeats conditions of that query. */
    private boolean findsLockedRows(ClaimSteps.Claim claim) {
        return !claim.keys().values().isEmpty()
                && steps.of(body).locks().stream()
                        .anyMatch(lock ->
                                KeyName.allIn(claim.keys()).allMatch(name -> name.isRootedAt(names.of(lock.call())))
                                        && claim.keys().onlyRepeats(lock.keys())
                                        && values.holdsLocks(lock.call(), claim.call()));
    }

    private Stream<ClaimSteps.Claim> claimsAt(Span call) {
        return claims.stream().filter(claim -> claim.call().span().equals(call));
    }
}
