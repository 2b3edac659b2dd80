package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.GapKind;
import dev.fencing.java.claims.transactions.claimcheck.ClaimKeys;
import dev.fencing.java.claims.transactions.interpreter.Prover;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.Interruptions;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.ProxyPassage;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.jobs.paths.PathWrite;
import dev.fencing.java.jobs.paths.Paths;
import dev.fencing.java.jobs.paths.Reach;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.FencedTable;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proves that a write to a {@code Fence.TRANSACTION} table commits only together with a successful check of its own
 * job's claim. Each method on the way to the write gets a try, from the write upwards. Once one has succeeded, its
 * callers are only asked whether they mix the values of several claims.
 *
 * <pre>{@code
 * tx.executeWithoutResult(status -> {
 *     if (jobs.complete(job.id(), job.epoch()) == 0) return;
 *     invoices.insert(job.id());
 * });
 * }</pre>
 *
 * <p>A successful check locks the job's row until the transaction ends, so no other worker can claim the job between
 * the check and the commit. A proof assumes nothing about its caller's transaction, and so holds for every caller. The
 * writes to be proved come from the call graph: one that the {@link CheckedCommitGoal} has not met, or that lies past a
 * limit, counts as unproved.
 */
public final class CheckedCommitProof implements Paths.ClaimChecks {

    /**
     * A write whose own claim check is that of another job, and the expression of a method that leads to it.
     *
     * @param limit what has ended the proof, if the mismatch is only possible
     */
    public record Mismatch(Span root, Member member, Span at, TableName table, Optional<Gap> limit) {}

    private record Question(Member member, Span code, FencedTable table, boolean mayProve) {}

    private final Prover prover;
    private final TransactionModel model;
    private final boolean isNeeded;
    private final Function<Member, List<PathWrite>> writes;
    private final Predicate<Member> reachesWrite;
    private final Map<Member, CheckedCommitGoal> proofs = new HashMap<>();
    private final Map<Member, MixedOperands> operands = new HashMap<>();
    private final Map<Question, Reach.Check> verdicts = new HashMap<>();
    private final SharedLocks locks;
    private final Supplier<Stream<Member>> compiled;
    private @Nullable Boolean hasCheckInWrite;

    /**
     * {@code writes} gives the writes of each member itself, and {@code compiled} the methods without source that may
     * have one.
     */
    public CheckedCommitProof(
            Prover prover,
            Declarations declarations,
            Function<Member, List<PathWrite>> writes,
            Predicate<Member> reachesWrite,
            Supplier<Stream<Member>> compiled) {
        this.compiled = compiled;
        this.prover = prover;
        this.model = prover.model();
        this.isNeeded = !declarations.claims().isEmpty()
                && declarations.fenced().stream().anyMatch(table -> !table.hasEpochColumn());
        this.writes = writes;
        this.reachesWrite = reachesWrite;
        this.locks = new SharedLocks(model, reachesWrite);
    }

    @Override
    public boolean isNeeded() {
        return isNeeded;
    }

    @Override
    public Reach.Check at(Member member, Expression code, Reach reach) {
        if (!isNeeded || reach.table().hasEpochColumn() || !member.hasSourceBody()) {
            return reach.check();
        } else if (reach.check() == Reach.Check.PROVED && !operands(member).mayMix(code)) {
            return Reach.Check.PROVED;
        }
        boolean mayProve =
                (model.has(member, Effect.CHECKS) || model.claimMethods().areReachedFrom(member))
                        && (reach.check() == Reach.Check.PROVED || addsTransaction(member));
        return verdicts.computeIfAbsent(new Question(member, code.span(), reach.table(), mayProve), key -> {
            if ((mayProve && isProved(member, code, reach.table(), Set.of()))
                    || isProvedInCallers(member, code, reach.table())) {
                return Reach.Check.PROVED;
            }
            boolean isCompiled = mayProve
                    && BuildVisibility.of(model.module()) == BuildVisibility.ONE_MODULE
                    && open(member, code, reach.table()).stream()
                            .allMatch(site -> site.member().isCompiled());
            boolean mayHaveUnseenCheck = model.has(member, Effect.UNSEEN) && !commitsAlone(member, code);
            return isCompiled || mayHaveUnseenCheck ? Reach.Check.UNSEEN : Reach.Check.NONE;
        });
    }

    /** Whether an entry point sends a write outside any transaction, so that no check in a callee can fence it. */
    private boolean commitsAlone(Member member, Expression code) {
        if (!EntryPoints.of(model.graph()).isCalledByFramework(member)
                || addsTransaction(member)
                || model.mayBeInTransaction(member)) {
            return false;
        }
        for (Links.Link link : model.links().from(member)) {
            boolean mayRunWrite = link.call().span().contains(code.span())
                    || link.call().arguments().stream().anyMatch(Trees::isFunction);
            // A proxy ends the transaction that it begins, but other code may leave one open.
            boolean mayLeaveOpen = model.mayBegin(link.callee())
                    && model.spring().advice(link.callee()).transaction().isEmpty();
            if (mayRunWrite || mayLeaveOpen) {
                return false;
            }
        }
        return true;
    }

    /** Whether a method may prove more than its callees, because it begins a transaction, or has a proxy begin one. */
    private boolean addsTransaction(Member member) {
        return model.mayBegin(member)
                || sendsAssumedCheck(member)
                || model.callees(member).anyMatch(each -> !each.hasBody() && sendsAssumedCheck(each))
                || model.callees(member)
                        .anyMatch(callee ->
                                model.spring().advice(callee).transaction().isPresent()
                                        && model.spring().passage(callee) == ProxyPassage.UNKNOWN);
    }

    /** Such a statement is a transaction by itself, for the writes that it contains. */
    private boolean sendsAssumedCheck(Member member) {
        return model.effects().hasItself(member, Effect.CHECKS)
                && model.statementsIn(member).stream().anyMatch(StatementRole::isAssumedCheck);
    }

    /** Whether all writes below an expression are proved. It records the assumptions on which they then depend. */
    private boolean isProved(Member member, Expression code, FencedTable table, Set<Doubt> further) {
        if (!open(member, code, table).isEmpty()) {
            return false;
        }
        CheckedCommitGoal proof = proof(member);
        Span root = proof.siteOf(model.graph().body(member), code);
        proof.met.stream()
                .filter(site -> site.root().equals(root))
                .forEach(site -> model.assumptions()
                        .settle(Rule.UnfencedWrite, site.member(), site.at(), ClaimId.union(proof.doubts, further)));
        return true;
    }

    /**
     * The paths of a write begin at the method that claims. The user may assume that it runs only in its callers'
     * transactions.
     */
    private boolean isProvedInCallers(Member member, Expression code, FencedTable table) {
        if (!model.assumptions().covers(Premise.SAME_TRANSACTION, member)
                || model.callees(member).noneMatch(model::claims)) {
            return false;
        }
        List<Mention> calls = beginningAround(member);
        Doubt doubt = new Doubt(
                Premise.SAME_TRANSACTION, member, code.span(), "the method always runs in a transaction of its caller");
        return !calls.isEmpty()
                && calls.stream().allMatch(call -> isProved(call.member(), call.at(), table, Set.of(doubt)));
    }

    @Override
    public boolean mayCheck(Member member) {
        return isNeeded
                && (model.has(member, Effect.CHECKS)
                        || claimsInTransaction(member)
                        || model.has(member, Effect.UNSEEN));
    }

    @Override
    public boolean isAtFault(Member caller, Expression call, Member callee) {
        if (model.has(callee, Effect.CHECKS)) {
            // A method that is right behind its proxy has been called wrongly.
            CheckedCommitGoal proof = new CheckedCommitGoal(model, writes, reachesWrite);
            return !model.spring().advice(callee).isPresent()
                    || model.spring().passage(callee) == ProxyPassage.ALWAYS
                    || !prover.run(proof, callee, ProxyPassage.ALWAYS)
                    || !proof.faults.isEmpty();
        }
        boolean isInTransaction =
                hasBoundary(caller, template -> template.span().contains(call.span()));
        return hasBoundary(callee, any -> true) && !isInTransaction && isOnlyFence();
    }

    private boolean claimsInTransaction(Member member) {
        return model.claimMethods().areReachedFrom(member) && hasBoundary(member, any -> true);
    }

    /** {@code counts} selects the calls that may be those of a template. */
    private boolean hasBoundary(Member member, Predicate<Expression.Call> counts) {
        return model.spring().advice(member).transaction().isPresent() || hasBoundaryInBody(member, counts);
    }

    private boolean hasBoundaryInBody(Member member, Predicate<Expression.Call> counts) {
        TypedBody body = model.graph().body(member);
        return body.syntax().calls().stream()
                .anyMatch(call -> model.sql().controls(body, call)
                        || (counts.test(call) && model.spring().wiring().isTemplateCall(body, call)));
    }

    /** Returns the method that claims a row of a claim table for the job of a member, whether or not it is marked. */
    public Optional<Member> claimOf(Member member) {
        if (!isNeeded) {
            return Optional.empty();
        }
        return model.links().below(model.links().above(Stream.of(member))).stream()
                .filter(each -> !each.isCompiled())
                .filter(each ->
                        model.claims(each) || model.statementsIn(each).stream().anyMatch(StatementRole::grantsClaim))
                .findFirst();
    }

    /** Whether the application fences by its own claims alone, so that the runtime is no remedy. */
    public boolean isOnlyFence() {
        return isNeeded
                && model.module()
                        .shared(
                                Boolean.class,
                                "only own claims",
                                () -> model.module().hasClaims()
                                        && Stream.of("FencedJob", "dev.fencing.runtime.")
                                                .noneMatch(model.spring().wiring()::mentions));
    }

    /**
     * Returns the step that is missing from the proof of the writes at the end of a path. A helper alone has no
     * transaction, so its gap is that of the caller which begins one.
     */
    public Gap fault(List<PathStep> path) {
        PathStep last = path.get(path.size() - 1);
        FencedTable table = last.reach().table();
        Gap gap = fault(last.member(), last.at(), table, site -> true);
        if (!gap.dependsOnCaller() || !last.member().hasSourceBody()) {
            return gap;
        }
        Set<Member> below =
                model.links().below(model.calleesAt(last.member(), last.at()).toList());
        Predicate<Site> isReported = site -> below.contains(site.member())
                || (site.member().equals(last.member())
                        && site.at().equals(last.at().span()));
        for (Mention call : callsAbove(path)) {
            if (!gap.dependsOnCaller() || !addsTransaction(call.member())) {
                continue;
            }
            Gap outer = fault(call.member(), call.at(), table, isReported);
            if (gap.kind() == GapKind.NO_CHECK) {
                gap = outer.kind() == GapKind.SEPARATE ? outer : gap;
            } else if (outer.kind() != GapKind.NO_CHECK) {
                List<Site> open = unproved(call.member(), call.at(), table);
                if (open.isEmpty()) {
                    return GapKind.BEGUN_BY_CALLER.of(call.member().sourceName());
                }
                boolean isOfOthers = open.stream()
                        .allMatch(site -> !isReported.test(site)
                                && proof(call.member()).faults.containsKey(site));
                gap = isOfOthers ? GapKind.BESIDE_UNPROVED.of(call.member().sourceName()) : outer;
            }
        }
        return gap;
    }

    /**
     * Returns the calls on a path from the inside out. A path begins at its claim, but its transaction may begin
     * earlier.
     */
    private List<Mention> callsAbove(List<PathStep> path) {
        List<Mention> calls = new ArrayList<>();
        path.subList(0, path.size() - 1).forEach(step -> calls.add(0, new Mention(step.member(), step.at())));
        calls.addAll(beginningAround(path.get(0).member()));
        return calls;
    }

    /**
     * Returns the calls that lead to a method from the nearest callers that begin a transaction; none unless all ways
     * have one.
     */
    private List<Mention> beginningAround(Member member) {
        List<Mention> calls = new ArrayList<>();
        Worklist<Member> pending = Worklist.of(List.of(member));
        for (Member callee : pending) {
            if (model.links().to(callee).isEmpty()
                    || EntryPoints.of(model.graph()).of(callee).isPresent()
                    || model.claimMethods().startsOwnJob(callee)) {
                return List.of();
            }
            for (Links.Link link : model.links().to(callee)) {
                if (model.mayBegin(link.caller()) && !hasOnlyBypassedAnnotation(link.caller())) {
                    calls.add(new Mention(link.caller(), link.call()));
                } else {
                    pending.add(link.caller());
                }
            }
        }
        return calls;
    }

    private boolean hasOnlyBypassedAnnotation(Member member) {
        return model.spring().advice(member).transaction().isPresent()
                && model.spring().passage(member) == ProxyPassage.NEVER
                && !hasBoundaryInBody(member, any -> true);
    }

    private Gap fault(Member member, Expression code, FencedTable table, Predicate<Site> isReported) {
        if ((!model.has(member, Effect.CHECKS) && !claimsInTransaction(member)) || !member.hasSourceBody()) {
            return Gap.NO_CHECK;
        }
        CheckedCommitGoal proof = proof(member);
        if (!proof.isComplete) {
            return Gap.TOO_LONG;
        }
        Gap limit = proof.abandoned.get(proof.siteOf(model.graph().body(member), code));
        if (limit != null) {
            return limit;
        }
        Gap fault = unproved(member, code, table).stream()
                .filter(isReported)
                .flatMap(site -> Optional.ofNullable(proof.faults.get(site)).stream())
                .findFirst()
                .orElse(Gap.UNFOLLOWED);
        if (!model.has(member, Effect.CHECKS)) {
            return fault.equals(Gap.NOT_WON) ? fault : Gap.NO_CHECK;
        }
        return List.of(Gap.NO_TRANSACTION, Gap.OTHER_CONNECTION, Gap.OTHER_JOB, Gap.LOCK_LOST, Gap.CALLBACK)
                        .contains(fault)
                ? new Interruptions(model).explain(fault, new Position(member, code.span()))
                : proof.flaws.stream().findFirst().orElse(fault);
    }

    /** Returns the mismatches that show in a method, and in none of its callees. */
    public List<Mismatch> mismatches(Member member) {
        if (!isNeeded || !member.hasBody() || !mayMismatch(member)) {
            return List.of();
        }
        List<Mismatch> own = mismatchesIn(member);
        if (own.isEmpty()) {
            return own;
        }

        Set<Member> below = model.below(List.of(member), Effect.CHECKS_IN_WRITE);
        // Otherwise two methods that call each other would each leave the report to the other.
        below.removeAll(model.links().above(Stream.of(member)));
        return own.stream()
                .filter(mismatch -> below.stream()
                        .filter(each -> each.hasSourceBody() && mayMismatch(each))
                        .flatMap(each -> mismatchesIn(each).stream())
                        .noneMatch(each -> each.member().equals(mismatch.member())
                                && each.at().equals(mismatch.at())))
                .toList();
    }

    /** A method that mixes claims answers for the writes that a limit has kept from its proof. */
    private List<Mismatch> mismatchesIn(Member member) {
        CheckedCommitGoal proof = proof(member);
        List<Mismatch> found = new ArrayList<>(proof.mismatches);

        proof.undecided.forEach((root, limit) -> {
            List<Member> below = root.equals(member.method().span())
                    ? List.of(member)
                    : model.links().from(member).stream()
                            .filter(link -> root.contains(link.call().span())
                                    && operands(member).mayMix(link.call()))
                            .map(Links.Link::callee)
                            .toList();
            model.links().below(below).stream()
                    .filter(model.effects()::checksInOwnWrite)
                    .forEach(writer -> model.statementsIn(writer).stream()
                            .flatMap(role -> role.checkedTable().stream())
                            .distinct()
                            .forEach(table -> found.add(
                                    new Mismatch(root, writer, writer.method().span(), table, Optional.of(limit)))));
        });
        return found;
    }

    private boolean mayMismatch(Member member) {
        // Most programs have no such write, and need not resolve the calls of every method to learn that.
        if (hasCheckInWrite == null) {
            hasCheckInWrite =
                    Stream.concat(model.graph().members(), compiled.get()).anyMatch(model.effects()::checksInOwnWrite);
        }
        return hasCheckInWrite
                && model.has(member, Effect.CHECKS_IN_WRITE)
                && operands(member).mayMixAnywhere();
    }

    /**
     * Returns the unproved writes below an expression. If no lock can protect them, these are all its writes, and the
     * interpreter need not run.
     */
    private List<Site> open(Member member, Expression code, FencedTable table) {
        if (locks.mayProtectWriteOf(member)) {
            return unproved(member, code, table);
        }
        CheckedCommitGoal empty = new CheckedCommitGoal(model, writes, reachesWrite);
        empty.isComplete = true;
        return unproved(empty, member, code, table);
    }

    private List<Site> unproved(Member member, Expression code, FencedTable table) {
        return unproved(proof(member), member, code, table);
    }

    /** Returns the writes below an expression that may commit unchecked, or that the interpreter has not met. */
    private List<Site> unproved(CheckedCommitGoal proof, Member member, Expression code, FencedTable table) {
        Span root = proof.siteOf(model.graph().body(member), code);
        List<Site> expected = new ArrayList<>(
                proof.sites(root, member, write -> write.at().span().equals(code.span())));
        Worklist<Member> pending = Worklist.of(model.calleesAt(member, code).toList());
        for (Member callee : pending) {
            if (reachesWrite.test(callee) && !model.claimMethods().startsOwnJob(callee)) {
                expected.addAll(proof.sites(root, callee, write -> true));
                model.callees(callee).forEach(pending::add);
            }
        }
        expected.removeIf(site -> !site.subject().equals(table.name().toString()));
        return expected.isEmpty() || !proof.isComplete || proof.abandoned.containsKey(root)
                ? List.of(new Site(root, member, code.span(), "", false))
                : expected.stream()
                        .filter(site -> !proof.met.contains(site) || proof.faults.containsKey(site))
                        .toList();
    }

    private CheckedCommitGoal proof(Member member) {
        return proofs.computeIfAbsent(member, key -> {
            CheckedCommitGoal proof = new CheckedCommitGoal(model, writes, reachesWrite);
            proof.isComplete = prover.run(proof, member, model.spring().passage(member));
            return proof;
        });
    }

    /** Returns what a method does with the operands of its calls. In a cycle of calls, that is what is known so far. */
    private MixedOperands operands(Member member) {
        MixedOperands known = operands.get(member);
        if (known == null) {
            known = new MixedOperands(prover, this::pairings);
            operands.put(member, known);
            known.run(member);
        }
        return known;
    }

    /** Returns what the proofs in and below a method leave for its callers to show. */
    private Set<ClaimKeys.Pairing> pairings(Member member) {
        if (!member.hasSourceBody() || !reachesWrite.test(member) || !model.has(member, Effect.CHECKS)) {
            return Set.of();
        }
        MixedOperands calls = operands(member);
        return addsTransaction(member) || calls.mayMixAnywhere()
                ? ClaimId.union(calls.pairings(), proof(member).pairings)
                : calls.pairings();
    }
}
