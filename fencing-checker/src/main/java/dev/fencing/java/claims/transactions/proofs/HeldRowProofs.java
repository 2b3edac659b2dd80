package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.RowStatement;
import dev.fencing.java.claims.transactions.claimcheck.CallStack;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.AssumedCopies;
import dev.fencing.java.claims.transactions.model.AssumedSql;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.RowLock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers the rules for claim tables: does some code change the row that its transaction holds? A method that does not
 * show this itself is asked again from each of its callers.
 *
 * <pre>{@code
 * if (jobs.renew(job.id(), job.epoch()) == 0) return;
 * jobs.setResult(job.id(), result);   // needs no epoch of its own
 * }</pre>
 *
 * <p>The check has locked that row, so its epoch cannot change before the second statement commits. Every way to the
 * code needs such a proof. The search therefore fails when it reaches an entry point, or a method that may have an
 * unseen caller.
 */
public final class HeldRowProofs {

    /**
     * The attributes that one expression may change. A call that only saves or deletes has none.
     *
     * @param assigned those whose values are immutable
     * @param inPlace those that can also change without an assignment
     * @param byCallbacks those that a lifecycle callback changes with any other
     */
    public record Change(Set<String> assigned, Set<String> inPlace, Set<String> byCallbacks) {}

    /** The proofs or statements that together cover every way to some code, or else the step that is missing. */
    public record Outcome<T>(List<T> found, Optional<Gap> gap) {}

    private record Assumption(Member method, Set<ClaimKeys.Pairing> pairings) {}

    private record Question(Member member, Set<Span> calls, boolean needsRow) {}

    private final Prover prover;
    private final TransactionModel model;
    private final Map<Assumption, Boolean> passed = new HashMap<>();
    private final Map<Question, RowLock> statements = new HashMap<>();
    private final Map<Member, Map<Span, Outcome<RowStatement>>> entities = new HashMap<>();

    HeldRowProofs(Prover prover) {
        this.prover = prover;
        this.model = prover.model();
    }

    /** Answers for a statement that some calls of a method execute, or that a library runs for the method. */
    RowLock ofStatement(Member member, Set<Span> calls) {
        RowLock lock = prove(member, calls, true);
        Span at = calls.stream().findFirst().orElse(member.method().span());
        return lock == RowLock.NONE
                        && calls.size() < 2
                        && model.sql().isAssumedCheck(member, at)
                        && model.assumptions()
                                .settle(
                                        Rule.UnfencedAcknowledgement,
                                        member,
                                        at,
                                        new AssumedSql(model).doubtsAbout(new Position(member, at)))
                ? RowLock.BY_EPOCH
                : lock;
    }

    /** Whether such a statement, on any table, commits only together with a successful claim check. */
    boolean commitsWithCheck(Member member, Set<Span> calls) {
        return prove(member, calls, false) != RowLock.NONE;
    }

    /**
     * Answers for each expression of a method that changes, saves or deletes a job's entity. {@code changes} lists
     * those of any method.
     */
    public Map<Span, Outcome<RowStatement>> ofEntities(Member member, Function<Member, Map<Span, Change>> changes) {
        if (!entities.containsKey(member)) {
            Set<Member> chain = chainOf(member);
            Predicate<Member> mayProve = withLock(
                    member, chain, each -> model.has(each, Effect.LOCKS_JOBS) || model.has(each, Effect.CHECKS));
            Map<Member, EntityProof> runs = new HashMap<>();
            Map<Span, Outcome<RowStatement>> all = new LinkedHashMap<>();
            Function<Member, EntityProof> run = root ->
                    runs.computeIfAbsent(root, key -> run(new EntityProof(model, member, chain, changes), root));
            for (Span site : changes.apply(member).keySet()) {
                Outcome<EntityProof> proofs = climb(
                        member,
                        chain,
                        Set.of(site),
                        root -> Optional.of(root).filter(mayProve).map(run));
                // A caller's transaction goes on after the proved method has returned.
                Optional<Gap> gap = proofs.gap()
                        .or(() -> chain.stream()
                                .filter(sharingTransaction(member, proofs, runs)::contains)
                                .filter(each -> each.hasSourceBody()
                                        && model.mayBegin(each)
                                        && model.has(each, Effect.BYPASSES_ENTITIES))
                                .flatMap(each -> run.apply(each).gapAt(site).stream())
                                .filter(Gap::isInterference)
                                .findFirst())
                        .filter(any -> Objects.requireNonNull(
                                                changes.apply(member).get(site))
                                        .assigned()
                                        .isEmpty()
                                || !new AssumedCopies(model).isChangedAt(member, site, Rule.UnfencedAcknowledgement));
                all.put(
                        site,
                        new Outcome<>(
                                proofs.found().stream()
                                        .flatMap(each -> each.statementsAt(site))
                                        .distinct()
                                        .toList(),
                                gap.map(each -> each.equals(Gap.NO_CHECK) ? unlocked(member) : each)));
            }
            entities.put(member, all);
        }
        return Objects.requireNonNull(entities.get(member));
    }

    /**
     * Returns a member and the callers whose code may run while its row is locked. An isolated method that has the
     * proof has taken that lock itself, and ends it before any caller goes on.
     */
    private Set<Member> sharingTransaction(Member member, Outcome<EntityProof> proofs, Map<Member, EntityProof> runs) {
        return model.callersUpTo(
                member,
                each -> proofs.found().contains(runs.get(each))
                        && model.isolation().isIsolated(each));
    }

    private Gap unlocked(Member member) {
        return model.jobLoads()
                .firstIn(member)
                .map(GapKind.LOADED_WITHOUT_LOCK::of)
                .orElse(GapKind.UNLOCKED.of());
    }

    private RowLock prove(Member member, Set<Span> calls, boolean needsRow) {
        Question key = new Question(member, calls, needsRow);
        // A question that comes up again while it is being answered proves nothing.
        if (statements.putIfAbsent(key, RowLock.NONE) == null) {
            Set<Member> chain = chainOf(member);
            Predicate<Member> mayProve = withLock(member, chain, each -> model.has(each, Effect.CHECKS))
                    .and(new SharedLocks(model, chain::contains)::mayProtectWriteOf);
            Set<Span> sites = calls.isEmpty() ? Set.of(member.method().span()) : calls;
            climb(
                            member,
                            chain,
                            sites,
                            root -> Optional.of(root)
                                    .filter(mayProve)
                                    .map(each -> run(new StatementProof(model, member, chain, sites, needsRow), root)))
                    .found()
                    .stream()
                    .map(StatementProof::lock)
                    .min(Comparator.naturalOrder())
                    .ifPresent(lock -> statements.put(key, lock));
        }
        return statements.getOrDefault(key, RowLock.NONE);
    }

    /**
     * Returns a member and its callers, up to those that start it on another thread, where no transaction of theirs is
     * open.
     */
    private Set<Member> chainOf(Member member) {
        Set<Member> onThread = model.jobLoads().onThread(member);
        return Stream.concat(
                        onThread.stream(),
                        onThread.stream()
                                .flatMap(each -> model.links().to(each).stream())
                                .map(Links.Link::caller))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Selects the methods from which a lock can be in the same transaction as the code of a member. */
    private Predicate<Member> withLock(Member member, Set<Member> chain, Predicate<Member> locks) {
        List<Member> around = chain.stream()
                .filter(each -> each.hasBody()
                        && (each.equals(member)
                                ? model.mayBegin(each)
                                : model.links().from(each).stream()
                                        .anyMatch(link -> chain.contains(link.callee())
                                                && model.mayBeginAround(each, link.call()))))
                .toList();
        Set<Member> aboveAny = model.links()
                .above(around.stream()
                        .filter(each ->
                                model.spring().advice(each).transaction().isPresent()));
        Set<Member> aboveLock = model.links().above(around.stream().filter(locks));
        // Without Spring, any helper may have begun the transaction.
        return root -> aboveLock.contains(root) || (!aboveAny.contains(root) && locks.test(root));
    }

    private <T extends RowProof> T run(T proof, Member root) {
        prover.run(proof, root, model.spring().passage(root));
        return proof;
    }

    /**
     * The gap is that of the nearest method that begins a transaction, because the methods below it lack one anyway.
     */
    private <T extends RowProof> Outcome<T> climb(
            Member member, Set<Member> chain, Set<Span> sites, Function<Member, Optional<T>> run) {
        Links links = model.links();
        List<T> all = new ArrayList<>();
        Map<Boolean, Gap> gaps = new HashMap<>();
        Worklist<Member> pending = Worklist.of(List.of(member));
        for (Member next : pending) {
            Optional<T> proof = !next.hasSourceBody() || (!next.equals(member) && onlyForwards(next))
                    ? Optional.empty()
                    : run.apply(next);
            Optional<Gap> gap = proof.flatMap(each -> sites.stream()
                    .flatMap(site -> each.gapAt(site).stream())
                    .findFirst()
                    .or(() -> arePassed(next, each.pairings) ? Optional.empty() : Optional.of(Gap.otherKey(next))));
            if (proof.isPresent() && gap.isEmpty()) {
                all.add(proof.get());
                continue;
            }
            gaps.putIfAbsent(next.hasBody() && model.mayBegin(next), gap.orElse(Gap.NO_CHECK));
            if (!areAllCallersKnown(next, chain)) {
                all.clear();
                break;
            }
            links.to(next).stream().map(Links.Link::caller).forEach(pending::add);
        }
        all.forEach(proof -> sites.forEach(
                site -> model.assumptions().settle(Rule.UnfencedAcknowledgement, member, site, proof.doubts)));
        return new Outcome<>(
                all,
                all.isEmpty()
                        ? Optional.of(gaps.getOrDefault(true, gaps.getOrDefault(false, Gap.NO_CHECK)))
                        : Optional.empty());
    }

    /** Whether the proof can be left to the callers of a method, because nothing else runs it. */
    private boolean areAllCallersKnown(Member method, Set<Member> chain) {
        List<Member> callers =
                model.links().to(method).stream().map(Links.Link::caller).toList();
        if (callers.isEmpty() || !chain.containsAll(callers)) {
            return false;
        }
        EntryPoints entries = EntryPoints.of(model.graph());
        return !entries.mayHaveUnseenCaller(method)
                && (!method.hasBody() || entries.of(method).isEmpty());
    }

    /** Whether a method shows no more than its callee, to which it only passes its own parameters. */
    private boolean onlyForwards(Member method) {
        TypedBody body = model.graph().body(method);
        List<Expression.Call> calls = body.syntax().calls();
        if (calls.size() != 1 || model.mayBegin(method) || model.claims(method)) {
            return false;
        }
        boolean passesParameters = calls.get(0).arguments().stream()
                .allMatch(each -> model.graph().parameter(new Mention(method, each)) >= 0);
        return passesParameters && body.targets(calls.get(0)).stream().allMatch(each -> startsLike(each, method));
    }

    /** Whether a run of a callee starts with all that a run of its only caller would know there. */
    private boolean startsLike(Member callee, Member caller) {
        boolean hasOneKnownCall = callee.hasBody()
                && model.spring().passage(callee) != ProxyPassage.UNKNOWN
                && model.links().to(callee).size() == 1;
        return hasOneKnownCall
                && model.callee(callee).epochs().equals(model.callee(caller).epochs())
                && model.callee(callee)
                        .parameterTypes()
                        .equals(model.callee(caller).parameterTypes());
    }

    /** Whether each caller passes the key and the epoch of one claim, as the proof of a method has assumed. */
    private boolean arePassed(Member method, Set<ClaimKeys.Pairing> pairings) {
        Assumption key = new Assumption(method, pairings);
        // A cycle of calls adds no other values.
        if (!pairings.isEmpty() && passed.putIfAbsent(key, true) == null) {
            passed.put(
                    key,
                    pairings.stream()
                                    .allMatch(each -> each.key().path().size()
                                                    + each.epoch().path().size()
                                            < CallStack.MAX_DEPTH)
                            && areShownByCallers(method, pairings));
        }
        return passed.getOrDefault(key, true);
    }

    private boolean areShownByCallers(Member method, Set<ClaimKeys.Pairing> pairings) {
        return model.links().to(method).stream()
                .map(Links.Link::caller)
                .distinct()
                .filter(Member::hasSourceBody)
                .allMatch(caller -> {
                    MixedOperands calls =
                            new MixedOperands(prover, callee -> callee.equals(method) ? pairings : Set.of());
                    calls.run(caller);
                    return calls.keepsPairings() && arePassed(caller, calls.pairings());
                });
    }
}
