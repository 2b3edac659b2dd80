package dev.fencing.code.commit;

import dev.fencing.budget.Worklist;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.Links;
import dev.fencing.code.execution.Passage;
import dev.fencing.code.execution.Placements.Placement;
import dev.fencing.code.execution.Start;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Span;
import dev.fencing.table.RowLock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Answers the rules for claim tables: does some code change the row that its transaction holds? A method that does not
 * show this itself is asked again from each of its callers.
 */
public final class HeldRows {

    /**
     * A proved change of the held row's entity.
     *
     * @param values what it may store in each field, by the field's qualified name: a SQL literal, or nothing if
     *     unknown
     */
    public record Change(RowLock lock, Map<String, Set<Optional<String>>> values) {}

    private record Assumption(Member method, Set<ClaimKeys.Pairing> pairings) {}

    private final TransactionModel model;
    private final Map<Assumption, Boolean> passed = new HashMap<>();
    private final Map<List<Object>, List<HeldRowProof>> proofs = new HashMap<>();

    public HeldRows(TransactionModel model) {
        this.model = model;
    }

    /** Answers for a statement that some calls of a method execute, or that a library runs for the method. */
    RowLock ofStatement(Member member, Set<Span> calls) {
        return lockOf(prove(HeldRowProof.Question.BY_KEY, member, calls));
    }

    /** Whether such a statement, on any table, commits only together with a successful claim check. */
    boolean commitsWithCheck(Member member, Set<Span> calls) {
        return !prove(HeldRowProof.Question.COMMITS_WITH_CHECK, member, calls).isEmpty();
    }

    /** Answers for an expression that changes, saves or deletes an entity. */
    public Optional<Change> ofEntity(Member member, Span change) {
        List<HeldRowProof> all = prove(HeldRowProof.Question.OF_ENTITY, member, Set.of(change));
        Map<String, Set<Optional<String>>> values = new HashMap<>();
        all.forEach(proof -> proof.stores.forEach((field, stored) ->
                values.computeIfAbsent(field, key -> new LinkedHashSet<>()).addAll(stored)));
        return all.isEmpty() ? Optional.empty() : Optional.of(new Change(lockOf(all), values));
    }

    private static RowLock lockOf(List<HeldRowProof> all) {
        if (all.isEmpty()) {
            return RowLock.NONE;
        }
        return all.stream().allMatch(each -> each.needsHeldJob) ? RowLock.OF_HELD_JOB : RowLock.BY_EPOCH;
    }

    /** Returns proofs that together cover every way to the code, or none. */
    private List<HeldRowProof> prove(HeldRowProof.Question question, Member member, Set<Span> code) {
        List<Object> key = List.of(question, member, code);
        // A question that comes up again while it is being answered proves nothing.
        if (proofs.putIfAbsent(key, List.of()) == null) {
            proofs.put(key, climb(question, member, code));
        }
        return proofs.getOrDefault(key, List.of());
    }

    private List<HeldRowProof> climb(HeldRowProof.Question question, Member member, Set<Span> code) {
        Links links = model.links();
        Set<Member> chain = links.above(Stream.of(member));
        Set<Member> asked = new LinkedHashSet<>(List.of(member));
        if (question == HeldRowProof.Question.OF_ENTITY) {
            // A persistence context that is older than the claim can have the entity with its previous epoch.
            for (Member each :
                    chain.stream().filter(model.claimMethods()::areReachedFrom).toList()) {
                if (keepsContextOfRequest(each, member)) {
                    return List.of();
                } else if (model.mayBegin(each)) {
                    asked.add(each);
                }
            }
        }
        List<HeldRowProof> all = new ArrayList<>();
        Worklist<Member> pending = Worklist.of(asked);
        for (Member next : pending) {
            HeldRowProof proof = new HeldRowProof(model, question, member, code, chain);
            if (!next.isCompiled()
                    && next.hasBody()
                    && model.has(next, Effect.CHECKS)
                    && Interpreter.run(model, proof, next, model.passage(next))
                    && proof.holds()
                    && arePassed(next, proof.pairings)) {
                all.add(proof);
            } else if (links.to(next).isEmpty()
                    || EntryPoints.of(model.graph).mayHaveUnseenCaller(next)
                    || (next.hasBody() && EntryPoints.of(model.graph).of(next).isPresent())) {
                return List.of();
            } else {
                links.to(next).stream().map(Links.Link::caller).forEach(pending::add);
            }
        }
        return all;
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
                                            < Interpreter.MAX_DEPTH)
                            && areShownByCallers(method, pairings));
        }
        return passed.getOrDefault(key, true);
    }

    private boolean areShownByCallers(Member method, Set<ClaimKeys.Pairing> pairings) {
        return model.links().to(method).stream()
                .map(Links.Link::caller)
                .distinct()
                .filter(caller -> caller.hasBody() && !caller.isCompiled())
                .allMatch(caller -> {
                    CallOperands calls = new CallOperands(model, callee -> callee.equals(method) ? pairings : Set.of());
                    calls.run(caller);
                    return calls.keepsPairings() && arePassed(caller, calls.pairings());
                });
    }

    /** By default, Boot keeps one persistence context for a whole web request, on its thread. */
    private boolean keepsContextOfRequest(Member entry, Member member) {
        if (!EntryPoints.of(model.graph).of(entry).equals(Optional.of(Start.REQUEST))) {
            return false;
        }
        Set<Member> onThread = Worklist.closure(
                List.of(member),
                next -> model.advice(next).isAsynchronous() && model.passage(next) == Passage.ALWAYS
                        ? Stream.empty()
                        : model.links().to(next).stream()
                                .filter(link -> !link.places().equals(Set.of(Placement.ELSEWHERE)))
                                .map(Links.Link::caller));
        return onThread.contains(entry);
    }
}
