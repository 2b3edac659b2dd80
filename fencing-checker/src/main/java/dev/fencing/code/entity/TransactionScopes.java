package dev.fencing.code.entity;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.calls.FrameworkCalls;
import dev.fencing.code.calls.TypedBody;
import dev.fencing.code.cfg.Fixpoint;
import dev.fencing.code.entity.Placements.Placement;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.code.library.ThreadTransactions;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Member;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Method;
import dev.fencing.rule.WriteContext;
import dev.fencing.table.FencedTable;
import dev.fencing.table.TableName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines in which Spring transactions code may run. A private method runs in those of its callers. A
 * {@code @FencedWrite} method may assume a fenced one, and each call of it is then checked like a write.
 */
public final class TransactionScopes {

    /** How code is reached. */
    public enum Kind {
        FENCED,
        /** Assumed to be fenced, because the method takes a transaction or has no body, although no caller is known. */
        ASSUMED,
        NON_JOB,
        /** From a callback or an annotated method that may leave its caller's transaction. */
        DETACHED,
        /** From a callback that runs under a claim, but not in a Spring transaction. */
        CLAIMED,
        OUTSIDE
    }

    /** {@code nonJobTables} holds the reason for each table of a {@code @NonJobWriter}. */
    public record Scope(Kind kind, Map<TableName, String> nonJobTables) {

        public boolean isFenced() {
            return kind == Kind.FENCED || kind == Kind.ASSUMED;
        }

        public Optional<String> reason(FencedTable table) {
            return new WriteContext(false, false, nonJobTables).nonJobReason(table.name());
        }
    }

    private final CallGraph graph;
    private final Roles roles;
    private final Placements placements;
    private final JobMethods jobs;
    private final Map<Member, Boolean> ownSessions = new HashMap<>();

    /**
     * The scopes of all callers, and those that remain when the callers of {@code @FencedWrite} methods are checked.
     */
    private final Fixpoint<Member, Scope> reaching = new Fixpoint<>(this::reachingScopes);

    private final Fixpoint<Member, Scope> effective = new Fixpoint<>(this::effectiveScopes);

    public TransactionScopes(CallGraph graph) {
        this.graph = graph;
        this.roles = new Roles(graph.module());
        this.placements = Placements.of(graph);
        this.jobs = new JobMethods(graph);
    }

    /** Returns the scopes in which an expression may run; never none. */
    public Set<Scope> at(Member member, Expression code) {
        Set<Scope> scopes = at(member, code, effective);
        return scopes.isEmpty() ? only(Kind.OUTSIDE) : scopes;
    }

    public boolean isFenced(Member member, Expression code) {
        return at(member, code).stream().allMatch(Scope::isFenced);
    }

    /** Whether the writes of a method are accepted on the condition that its callers provide the transaction. */
    public boolean needsCallersTransaction(Member member) {
        return roles.fencedWrite(member).isPresent()
                && !hasUnknownCallers(member)
                && (member.isCompiled()
                        || reaching.get(member).stream()
                                .anyMatch(scope -> scope.isFenced() || scope.kind() == Kind.NON_JOB));
    }

    /** Whether the code is a callback that runs in a fenced transaction, possibly through a wrapper method. */
    public boolean opensTransactionFor(Member member, Expression code) {
        return placements.of(member, code).contains(Placement.FENCED);
    }

    public boolean runsInCallersTransaction(Member member, Expression code) {
        return placements.of(member, code).equals(Set.of(Placement.INLINE));
    }

    boolean mayRunInCallersTransaction(Member member, Expression code) {
        return placements.of(member, code).contains(Placement.INLINE);
    }

    /**
     * Whether a member answers for its own changes. An allowance on an entity class does not cover the callers of its
     * setters.
     */
    boolean isDeclaredWriter(Member member, boolean isEntity) {
        return (isEntity ? member.method().annotations() : graph.annotations(member))
                        .stream().anyMatch(each -> each.is("UnfencedWriteAllowed"))
                || jobs.isJob(member)
                || (!member.method().isPrivate() && !roles.nonJobTables(member).isEmpty());
    }

    /** Returns the calls of a member, and those that publish the events for which it listens in their transaction. */
    public List<CallGraph.Site> callers(Member member) {
        return Stream.concat(graph.callers(member).stream(), FrameworkCalls.of(graph).publishers(member).stream())
                .toList();
    }

    /** Whether a framework may call the method, other than for an event that the sources publish. */
    public boolean hasUnknownCallers(Member member) {
        return isEntryPoint(member)
                && (FrameworkCalls.of(graph).publishers(member).isEmpty()
                        || jobs.annotation(member).isPresent()
                        || entryAnnotations(member).anyMatch(each -> !ThreadTransactions.isEventListener(each)));
    }

    private Stream<String> entryAnnotations(Member member) {
        return graph.methodAnnotations(member).filter(ThreadTransactions::isEntryPoint);
    }

    /** Whether a framework or library may call the method. */
    boolean isEntryPoint(Member member) {
        Method method = member.method();
        if (entryAnnotations(member).findAny().isPresent()
                || jobs.annotation(member).isPresent()) {
            return true;
        }
        return method.body().isPresent()
                && method.annotations().stream().anyMatch(each -> each.is("Override"))
                && graph.overridden(member).findAny().isEmpty()
                && Entities.of(graph.module()).below(member.className()).isEmpty();
    }

    private Set<Scope> at(Member member, Expression code, Fixpoint<Member, Scope> callers) {
        boolean inJob = JobCode.of(graph.module()).at(graph.body(member), code).isPresent();
        Map<TableName, String> declared = inJob ? Map.of() : roles.nonJobTables(member);
        Set<Scope> scopes = new HashSet<>();
        for (Placement placement : ownSessions.computeIfAbsent(member, this::opensSession)
                ? Set.of(Placement.ELSEWHERE)
                : placements.of(member, code)) {
            boolean inherits = placement == Placement.INLINE && member.method().isPrivate();
            for (Scope scope : placement == Placement.INLINE
                    ? callers.get(member)
                    : only(
                            placement == Placement.FENCED
                                    ? Kind.FENCED
                                    : placement == Placement.CLAIMED ? Kind.CLAIMED : Kind.DETACHED)) {
                scopes.add(
                        inJob && scope.kind() == Kind.NON_JOB
                                ? new Scope(Kind.OUTSIDE, Map.of())
                                : declared.isEmpty() || placement == Placement.FENCED || (inherits && scope.isFenced())
                                        ? scope
                                        : new Scope(Kind.NON_JOB, declared));
            }
        }
        return scopes;
    }

    private Set<Scope> reachingScopes(Member member) {
        boolean marked = roles.fencedWrite(member).isPresent();
        if (jobs.isJob(member)) {
            return only(Kind.FENCED);
        } else if (marked
                && (member.method().body().isEmpty()
                        || (graph.callers(member).isEmpty() && roles.takes(member, FencingRuntime.TRANSACTION)))) {
            return only(Kind.ASSUMED);
        }
        return marked || member.method().isPrivate() ? ofCallers(member, reaching) : only(Kind.OUTSIDE);
    }

    private Set<Scope> effectiveScopes(Member member) {
        if (jobs.isJob(member)) {
            return only(Kind.FENCED);
        } else if (needsCallersTransaction(member)) {
            return only(
                    reaching.get(member).stream().anyMatch(scope -> scope.kind() == Kind.FENCED)
                            ? Kind.FENCED
                            : Kind.ASSUMED);
        }
        return member.method().isPrivate() || roles.fencedWrite(member).isPresent()
                ? ofCallers(member, effective)
                : only(Kind.OUTSIDE);
    }

    private Set<Scope> ofCallers(Member member, Fixpoint<Member, Scope> callers) {
        return hasUnknownCallers(member) || callers(member).isEmpty()
                ? only(Kind.OUTSIDE)
                : callers(member).stream()
                        .flatMap(site -> at(site.caller(), site.call(), callers).stream())
                        .collect(Collectors.toSet());
    }

    private boolean opensSession(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().calls().stream()
                .anyMatch(call -> ManagedEntities.opensSession(body.owner(call), call.name()));
    }

    private static Set<Scope> only(Kind kind) {
        return Set.of(new Scope(kind, Map.of()));
    }
}
