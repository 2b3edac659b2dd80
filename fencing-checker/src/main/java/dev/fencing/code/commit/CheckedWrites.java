package dev.fencing.code.commit;

import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.execution.EntryPoints;
import dev.fencing.code.execution.Links;
import dev.fencing.code.paths.Paths;
import dev.fencing.code.paths.Reach;
import dev.fencing.code.paths.Write;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.resolve.View;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Trees;
import dev.fencing.table.Declarations;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proves that a write to a {@code Fence.TRANSACTION} table commits only together with a successful check of its own
 * job's claim. Each method on the way to the write gets a try, from the write upwards. Once one has succeeded, its
 * callers are only asked whether they mix the values of several claims.
 */
public final class CheckedWrites implements Paths.ClaimChecks {

    /** A write whose own claim check is that of another job, and the expression of a method that leads to it. */
    public record Mismatch(Span root, Member member, Span at, TableName table) {}

    private final TransactionModel model;
    private final boolean isNeeded;
    private final Function<Member, List<Write>> writes;
    private final Predicate<Member> reachesWrite;
    private final Map<Member, Proof> proofs = new HashMap<>();
    private final Map<Member, Map<Span, Boolean>> mixing = new HashMap<>();
    private final Map<List<Object>, Reach.Check> verdicts = new HashMap<>();

    /** {@code writes} gives the writes of each member itself. */
    public CheckedWrites(
            TransactionModel model,
            Declarations declarations,
            Function<Member, List<Write>> writes,
            Predicate<Member> reachesWrite) {
        this.model = model;
        this.isNeeded = !declarations.claims().isEmpty()
                && declarations.fenced().stream().anyMatch(table -> !table.hasEpochColumn());
        this.writes = writes;
        this.reachesWrite = reachesWrite;
    }

    @Override
    public boolean isNeeded() {
        return isNeeded;
    }

    @Override
    public Reach.Check at(Member member, Expression code, Reach reach) {
        if (!isNeeded
                || reach.table().hasEpochColumn()
                || member.isCompiled()
                || member.method().body().isEmpty()) {
            return reach.check();
        } else if (reach.check() == Reach.Check.PROVED && !mixing(member).getOrDefault(code.span(), true)) {
            return Reach.Check.PROVED;
        }
        boolean mayProve =
                model.has(member, Effect.CHECKS) && (reach.check() == Reach.Check.PROVED || addsTransaction(member));
        return verdicts.computeIfAbsent(List.of(member, code.span(), reach.table(), mayProve), key -> {
            List<Site> unproved = mayProve ? unproved(member, code, reach.table()) : null;
            if (unproved != null && unproved.isEmpty()) {
                return Reach.Check.PROVED;
            }
            boolean isCompiled = unproved != null
                    && View.of(model.module()) == View.ONE_MODULE
                    && unproved.stream().allMatch(site -> site.member().isCompiled());
            return isCompiled || model.has(member, Effect.UNSEEN) ? Reach.Check.UNSEEN : Reach.Check.NONE;
        });
    }

    /** Whether a method may prove more than its callees, because it begins a transaction, or has a proxy begin one. */
    private boolean addsTransaction(Member member) {
        return model.mayBegin(member)
                || Links.of(model.graph()).from(member).stream()
                        .map(Links.Link::callee)
                        .anyMatch(callee -> model.advice(callee).transaction().isPresent()
                                && proxied(callee).size() > 1);
    }

    @Override
    public boolean mayCheck(Member member) {
        return isNeeded && (model.has(member, Effect.CHECKS) || model.has(member, Effect.UNSEEN));
    }

    @Override
    public boolean isAtFault(Member caller, Expression call, Member callee) {
        if (model.has(callee, Effect.CHECKS)) {
            // A method that is right behind its proxy has been called wrongly.
            Proof proof = new Proof();
            return !model.advice(callee).isPresent()
                    || proxied(callee).equals(Set.of(true))
                    || !Interpreter.run(model, proof, callee, Set.of(true))
                    || !proof.faults.isEmpty();
        }
        TypedBody body = model.graph().body(caller);
        boolean isInTransaction = model.advice(caller).transaction().isPresent()
                || body.syntax().calls().stream()
                        .anyMatch(each -> model.sql().controls(body, each)
                                || (each.span().contains(call.span())
                                        && model.wiring().isTemplateCall(body, each)));
        return hasBoundary(callee) && !isInTransaction && isOnlyFence();
    }

    private boolean hasBoundary(Member member) {
        TypedBody body = model.graph().body(member);
        return model.advice(member).transaction().isPresent()
                || body.syntax().calls().stream()
                        .anyMatch(call -> model.sql().controls(body, call)
                                || model.wiring().isTemplateCall(body, call));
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
                                                .noneMatch(model.wiring()::mentions));
    }

    /** Returns the step that is missing from the proof of some writes. */
    public Gap fault(Member member, Expression code, FencedTable table) {
        if (!model.has(member, Effect.CHECKS)
                || member.isCompiled()
                || member.method().body().isEmpty()) {
            return Gap.NO_CHECK;
        }
        Proof proof = proof(member);
        Gap fault = unproved(member, code, table).stream()
                .flatMap(site -> Optional.ofNullable(proof.faults.get(site)).stream())
                .findFirst()
                .orElse(Gap.UNFOLLOWED);
        return List.of(Gap.NO_TRANSACTION, Gap.OTHER_CONNECTION, Gap.OTHER_JOB, Gap.LOCK_LOST, Gap.CALLBACK)
                        .contains(fault)
                ? fault
                : proof.flaws.stream().findFirst().orElse(fault);
    }

    /** Returns the mismatches that show in a method, and in none of its callees. */
    public List<Mismatch> mismatches(Member member) {
        if (!isNeeded || member.method().body().isEmpty() || !mayMismatch(member)) {
            return List.of();
        }
        Set<Member> below = new HashSet<>();
        List<Mismatch> own = List.copyOf(proof(member).mismatches);
        for (Deque<Member> pending = new ArrayDeque<>(own.isEmpty() ? List.of() : List.of(member));
                !pending.isEmpty(); ) {
            Links.of(model.graph()).from(pending.pop()).stream()
                    .map(Links.Link::callee)
                    .filter(each -> !each.equals(member) && model.has(each, Effect.CHECKS_IN_WRITE) && below.add(each))
                    .forEach(pending::add);
        }
        return own.stream()
                .filter(mismatch -> below.stream()
                        .filter(each -> each.method().body().isPresent() && !each.isCompiled() && mayMismatch(each))
                        .flatMap(each -> proof(each).mismatches.stream())
                        .noneMatch(each -> each.member().equals(mismatch.member())
                                && each.at().equals(mismatch.at())))
                .toList();
    }

    private boolean mayMismatch(Member member) {
        return model.has(member, Effect.CHECKS_IN_WRITE) && mixing(member).containsValue(true);
    }

    /** Returns the writes below an expression that may commit unchecked, or that the interpreter has not met. */
    private List<Site> unproved(Member member, Expression code, FencedTable table) {
        Proof proof = proof(member);
        Span root = proof.siteOf(model.graph().body(member), code);
        List<Site> expected = new ArrayList<>(
                proof.sites(root, member, write -> write.at().span().equals(code.span())));
        Set<Member> seen = new HashSet<>();
        Deque<Links.Link> pending = Links.of(model.graph()).from(member).stream()
                .filter(link -> link.call().span().equals(code.span()))
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!pending.isEmpty()) {
            Member callee = pending.pop().callee();
            if (reachesWrite.test(callee) && seen.add(callee)) {
                expected.addAll(proof.sites(root, callee, write -> true));
                pending.addAll(Links.of(model.graph()).from(callee));
            }
        }
        expected.removeIf(site -> !site.subject().equals(table.name().toString()));
        return expected.isEmpty() || !proof.isComplete || proof.abandoned.contains(root)
                ? List.of(new Site(root, member, code.span(), "", false))
                : expected.stream()
                        .filter(site -> !proof.met.contains(site) || proof.faults.containsKey(site))
                        .toList();
    }

    private Proof proof(Member member) {
        return proofs.computeIfAbsent(member, key -> {
            Proof proof = new Proof();
            proof.isComplete = Interpreter.run(model, proof, member, proxied(member));
            return proof;
        });
    }

    /** Returns each answer that the callers of a method give to whether they pass its proxy. */
    private Set<Boolean> proxied(Member member) {
        Set<Boolean> proxied = new HashSet<>();
        List<Links.Link> links = Links.of(model.graph()).to(member);
        for (Links.Link link : links) {
            proxied.addAll(
                    model.graph().body(link.caller()).targets(link.call()).contains(member)
                            ? model.passesProxy(link.caller(), link.call(), member)
                            : model.passesProxy(member));
        }
        if (links.isEmpty() || EntryPoints.of(model.graph()).of(member).isPresent()) {
            proxied.addAll(model.passesProxy(member));
        }
        return proxied;
    }

    /** Returns, for each call of a method, whether its operands come from more than one claim. */
    private Map<Span, Boolean> mixing(Member member) {
        return mixing.computeIfAbsent(member, key -> {
            Map<Span, Boolean> found = new HashMap<>();
            Goal goal = new Goal() {
                @Override
                public boolean followsDatabase() {
                    return false;
                }

                @Override
                public void called(Expression.Call call, Set<ClaimId> claims) {
                    found.merge(call.span(), claims.size() > 1, Boolean::logicalOr);
                }
            };
            return Interpreter.run(model, goal, member, Set.of(false))
                    ? found
                    : Map.of(member.method().span(), true);
        });
    }

    /** What one run has found out about the writes. */
    private final class Proof implements Goal {

        private final Set<Site> met = new HashSet<>();
        private final Map<Site, Gap> faults = new HashMap<>();
        private final Set<Gap> flaws = new LinkedHashSet<>();
        private final Set<Span> abandoned = new HashSet<>();
        private final Set<Mismatch> mismatches = new LinkedHashSet<>();
        private boolean isComplete;

        @Override
        public Set<Site> sitesAt(Span root, TypedBody body, Optional<Expression> code) {
            return Set.copyOf(sites(
                    root,
                    body.member(),
                    write -> code.isEmpty()
                            || siteOf(body, write.at()).equals(code.get().span())));
        }

        /** A write may stand at the SQL that a call is given. */
        Span siteOf(TypedBody body, Expression write) {
            boolean isCall = write instanceof Expression.Call
                    || write instanceof Expression.Reference
                    || Trees.changedBy(write).isPresent();
            return isCall
                    ? write.span()
                    : body.syntax().consumer(write).map(Expression::span).orElse(write.span());
        }

        List<Site> sites(Span root, Member member, Predicate<Write> wanted) {
            return (reachesWrite.test(member) ? writes.apply(member) : List.<Write>of())
                    .stream()
                            .filter(write -> !write.reach().table().hasEpochColumn() && wanted.test(write))
                            .map(write -> new Site(
                                    root,
                                    member,
                                    write.at().span(),
                                    write.reach().table().name().toString(),
                                    write.reach().managed() && write.sql().isEmpty()))
                            .toList();
        }

        @Override
        public boolean isReachedFrom(Member member) {
            return reachesWrite.test(member) || model.has(member, Effect.CHECKS_IN_WRITE);
        }

        @Override
        public State execute(Execution execution, State before) {
            Frame frame = execution.frame();
            if (execution.claims().size() > 1) {
                execution
                        .roles()
                        .forEach(role -> role.checkedTable()
                                .ifPresent(table -> mismatches.add(
                                        new Mismatch(execution.root(), frame.member(), execution.at(), table))));
            }
            State state = before;
            for (Site site : execution.sites()) {
                met.add(site);
                if (state.on(execution.connection()).isPresent()) {
                    state = state.update(execution.connection(), each -> each.write(site, claims(execution, before)));
                } else {
                    boolean isElsewhere =
                            !execution.connection().equals(frame.scope().thread())
                                    || frame.scope().doubt().isEmpty();
                    fail(
                            site,
                            isElsewhere
                                            && state.transactions().keySet().stream()
                                                    .anyMatch(each -> !each.equals(ConnectionId.CALLER))
                                    ? Gap.OTHER_CONNECTION
                                    : frame.scope().doubt().orElse(Gap.NO_TRANSACTION));
                }
            }
            return state;
        }

        /** A write that takes no value from a claim belongs to that of its loop, or else to any that the code has. */
        private Set<ClaimId> claims(Execution execution, State state) {
            if (!execution.claims().isEmpty()) {
                return execution.claims();
            }
            Set<ClaimId> all = execution
                    .frame()
                    .scope()
                    .element()
                    .map(Set::of)
                    .orElseGet(() -> Stream.concat(
                                    Stream.of(execution.frame().call().self()),
                                    state.values().entrySet().stream()
                                            .filter(each ->
                                                    !each.getKey().name().isEmpty())
                                            .map(Map.Entry::getValue))
                            .flatMap(value -> value.claims().stream())
                            .filter(claim -> !claim.equals(ClaimId.EARLIER))
                            .collect(Collectors.toSet()));
            return all.isEmpty() ? Set.of(ClaimId.EARLIER) : all;
        }

        @Override
        public void fail(Site site, Gap fault) {
            faults.putIfAbsent(site, fault);
        }

        @Override
        public void giveUp(Span root) {
            abandoned.add(root);
        }

        @Override
        public void flaw(Gap fault) {
            flaws.add(fault);
        }
    }
}
