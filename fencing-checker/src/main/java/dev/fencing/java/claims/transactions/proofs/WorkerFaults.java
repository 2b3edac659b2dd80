package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.interpreter.Goal;
import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.jobs.counters.SharedCounters;
import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the faults of a worker's transactions that concern its claim table, whether or not it writes a fenced one.
 *
 * <pre>{@code
 * jobs.complete(job);        // may find no row
 * jobs.enqueue(followUp);    // which a stale worker then adds too
 * }</pre>
 *
 * <p>{@link MissedChecks} and {@link RolledBackClaims} search for these faults. They only add findings, and a search
 * that exhausts its budget is a finding too.
 */
public final class WorkerFaults {

    /**
     * A fault.
     *
     * @param at the expression that leads to the statement, in the nearest method that shows the fault
     */
    public record Fault(Rule rule, Position at, Position statement, TableName table, String message, String fix) {}

    private final Prover prover;
    private final TransactionModel model;
    private final Declarations declarations;
    private final RollbackSearches rollbacks;
    private final Map<Member, List<Fault>> found = new HashMap<>();
    private @Nullable Set<Member> aboveLongClaims;

    WorkerFaults(Prover prover, Declarations declarations) {
        this.prover = prover;
        this.model = prover.model();
        this.declarations = declarations;
        this.rollbacks = new RollbackSearches(prover, this::repeatsEpochs);
    }

    /** Returns the faults that show in a method, and in none of its callees. */
    public List<Fault> in(Member member) {
        return all(member).stream()
                .filter(fault -> {
                    Set<Member> below = model.below(List.of(member), Effect.CHECKS);
                    below.removeAll(model.links().above(Stream.of(member)));
                    return below.stream()
                            .flatMap(each -> all(each).stream())
                            .noneMatch(each -> each.statement().equals(fault.statement()));
                })
                .toList();
    }

    private List<Fault> all(Member member) {
        if (declarations.claims().isEmpty()
                || !member.hasSourceBody()
                || !(model.effects().reachesCheck(member) || mayQueueClaim(member))) {
            return List.of();
        }
        return found.computeIfAbsent(
                member,
                key -> Stream.of(followUps(member), besideHiddenMiss(member), rolledBack(member))
                        .flatMap(faults -> faults)
                        .distinct()
                        .toList());
    }

    /** No call leads from a queue to the check of the thread that takes the claim. */
    private boolean mayQueueClaim(Member member) {
        if (!aboveLongClaims().contains(member)) {
            return false;
        }
        return model.claims(member) || queuesItem(member);
    }

    private boolean queuesItem(Member member) {
        TypedBody body = model.graph().body(member);
        return body.syntax().calls().stream()
                .anyMatch(call -> BackgroundWork.handsOverItem(body.owner(call), call.name()));
    }

    /** Whether a claim method may start the work itself, before it has returned. */
    private boolean mayHandOver(Member claim) {
        return model.effects().reachesCheck(claim)
                || model.links().below(List.of(claim)).stream().anyMatch(this::queuesItem);
    }

    /** A caller with a transaction may still roll back, so the outermost one decides. */
    private Stream<Fault> followUps(Member member) {
        MissedChecks goal = new MissedChecks(model);
        if (!model.has(member, Effect.ENQUEUES)
                || !isOfWorker(member)
                || mayBeInTransaction(member)
                || onlyForwards(member, goal)) {
            return Stream.empty();
        }
        return prover.run(goal, member, model.spring().passage(member))
                ? goal.followUps(member)
                : limit(member, "the jobs that it enqueues depend on its claim check");
    }

    /**
     * A helper that changes its job only if it can lock it, and returns nothing, leaves its caller no result to test.
     */
    private Stream<Fault> besideHiddenMiss(Member member) {
        if (!model.mayBegin(member) || !isOfWorker(member) || mayBeInTransaction(member)) {
            return Stream.empty();
        }
        Optional<Member> helper =
                model.callees(member).filter(this::hidesMissedLock).findFirst();
        if (helper.isEmpty()) {
            return Stream.empty();
        }
        MissedChecks goal = new MissedChecks(model, helper);
        return prover.run(goal, member, model.spring().passage(member))
                ? goal.followUps(member)
                : limit(member, "its writes depend on its claim check");
    }

    private boolean hidesMissedLock(Member helper) {
        if (!helper.method().isVoid()
                || !helper.hasSourceBody()
                || !model.has(helper, Effect.BYPASSES_ENTITIES)
                || MissedChecks.lockedBy(model, helper).isEmpty()) {
            return false;
        }
        MissedChecks goal = new MissedChecks(model);
        return !prover.run(goal, helper, model.spring().passage(helper)) || goal.returnsAfterMiss();
    }

    /**
     * Whether a method has a claim, or begins the transaction of one that has. Further up, no job belongs to a check.
     */
    private boolean isOfWorker(Member member) {
        return hasClaim(member)
                || (model.mayBegin(member) && model.callees(member).anyMatch(this::hasClaim));
    }

    private boolean hasClaim(Member member) {
        return model.claimMethods().isGivenClaim(member)
                || JobCode.of(model.module()).hasClaim(member)
                || model.callees(member).anyMatch(model::claims);
    }

    private boolean mayBeInTransaction(Member member) {
        return model.waitingFor(List.of(member)).stream()
                .anyMatch(each -> !each.equals(member) && model.mayBegin(each) && isOfWorker(each));
    }

    private boolean onlyForwards(Member member, Goal goal) {
        List<Links.Link> calls = model.links().from(member).stream()
                .filter(link -> goal.isReachedFrom(link.callee()))
                .toList();
        return !model.mayBegin(member)
                && !model.effects().hasItself(member, Effect.DATABASE)
                && calls.stream()
                        .filter(link -> model.has(link.callee(), Effect.ENQUEUES))
                        .allMatch(link -> isJudgedItself(link.callee()));
    }

    private boolean isJudgedItself(Member callee) {
        return model.has(callee, Effect.CHECKS) && isOfWorker(callee) && !mayBeInTransaction(callee);
    }

    private Stream<Fault> rolledBack(Member member) {
        if (!aboveLongClaims().contains(member)) {
            return Stream.empty();
        }
        return rollbacks
                .faults(member)
                .map(List::stream)
                .orElseGet(() -> limit(member, "it uses its claim after a rollback"));
    }

    /** Returns the methods in and below which work may begin before its claim has committed. */
    private Set<Member> aboveLongClaims() {
        if (aboveLongClaims == null) {
            Set<Member> waiting = model.claimMethods().withWaitingCallers();
            boolean mayRepeat = declarations.claims().stream().anyMatch(this::repeatsEpochs);
            aboveLongClaims = new HashSet<>(model.waitingFor(waiting.stream()
                    .filter(each -> mayRepeat
                            && !model.claims(each)
                            && model.links().from(each).stream()
                                    .anyMatch(link ->
                                            waiting.contains(link.callee()) && model.mayBeginAround(each, link.call())))
                    .toList()));
            waiting.stream()
                    .filter(each -> mayRepeat && model.claims(each) && mayHandOver(each))
                    .forEach(aboveLongClaims::add);
        }
        return aboveLongClaims;
    }

    /** A rollback takes back neither a ticket nor the value of a sequence. */
    private boolean repeatsEpochs(ClaimTable table) {
        return !table.hasTicket()
                && declarations
                        .claim(model.sql().tableOf(table))
                        .filter(each -> SharedCounters.in(model.module(), declarations)
                                .nextValues()
                                .containsKey(each.epochColumn()))
                        .isEmpty();
    }

    private Stream<Fault> limit(Member member, String question) {
        Position whole = Position.of(member);
        return Stream.of(new Fault(
                Rule.UnverifiableEpoch,
                whole,
                whole,
                declarations.claims().get(0).name(),
                "It is not known for " + member.sourceName() + " whether " + question + ", because "
                        + Gap.TOO_LONG.problem() + ".",
                Gap.TOO_LONG.fix()));
    }
}
