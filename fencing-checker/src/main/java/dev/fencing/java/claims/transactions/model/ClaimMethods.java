package dev.fencing.java.claims.transactions.model;

import dev.fencing.java.jobs.execution.JobCode;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.execution.Placements.Placement;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.tables.ClaimTable;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the proof knows about all claims of a program together.
 *
 * <pre>{@code
 * UPDATE jobs SET ticket = ? WHERE status = 'READY' LIMIT 10   -- the claim
 * UPDATE jobs SET status = 'DONE' WHERE ticket = ?             -- may find any of the ten
 * }</pre>
 *
 * <p>A check does not show which claim method has given its job. So an answer about tickets must hold for all of them,
 * and unread SQL in one makes it negative.
 */
public final class ClaimMethods {

    private final TransactionModel model;
    private final CallGraph graph;
    private final List<Member> methods;
    private final Set<Member> claiming;
    private final Map<Member, Boolean> first = new HashMap<>();
    private final Map<ClaimTable, Boolean> single = new HashMap<>();
    private @Nullable List<StatementRole> statements;
    private @Nullable Set<Member> waiting;

    ClaimMethods(TransactionModel model) {
        this.model = model;
        this.graph = model.graph();
        this.methods = graph.members()
                .filter(each -> MethodsLeadingToClaims.of(graph.module())
                                .has(each.method().name())
                        && model.claims(each))
                .toList();
        this.claiming = model.links().above(methods.stream());
    }

    /** Whether a method is a claim method, or may lead to one. */
    public boolean areReachedFrom(Member member) {
        return claiming.contains(member);
    }

    /**
     * Whether a method is given no claim, and only hands a task to another thread, where that makes its own. The paths
     * of its writes begin there, so the proofs of its callers need not enter it.
     */
    public boolean startsOwnJob(Member member) {
        if (!claiming.contains(member) || model.callees(member).noneMatch(model::claims) || isGivenClaim(member)) {
            return false;
        }
        return model.links().from(member).stream()
                        .filter(link -> model.has(link.callee(), Effect.DATABASE))
                        .allMatch(link -> isInOwnJob(member, link))
                && !model.effects().hasItself(member, Effect.DATABASE);
    }

    /** Whether a call is on another thread, where it makes a claim or follows one. */
    private boolean isInOwnJob(Member caller, Links.Link link) {
        return link.places().equals(Set.of(Placement.ELSEWHERE))
                && (model.claims(link.callee()) || JobCode.of(graph.module()).holdsClaimAt(caller, link.call()));
    }

    /** Returns the methods that wait for a claim method, and so can get its result or have a transaction around it. */
    public Set<Member> withWaitingCallers() {
        if (waiting == null) {
            waiting = model.waitingFor(methods);
        }
        return waiting;
    }

    /** Whether the claim to which a method leads is the only one that the method and its callers have. */
    public boolean isFirstClaim(Member member) {
        return first.computeIfAbsent(
                member, key -> model.links().above(Stream.of(member)).stream().allMatch(this::hasOneClaim));
    }

    /** The same for the method alone. The ticket that a claim method is given is that of its own claim. */
    public boolean hasOneClaim(Member member) {
        return !isGivenClaim(member)
                && model.links().from(member).stream()
                                .filter(link -> claiming.contains(link.callee()))
                                .map(link -> link.call().span())
                                .distinct()
                                .count()
                        < 2
                && !hasClaimInField(member);
    }

    public boolean isGivenClaim(Member member) {
        Callee callee = model.callee(member);
        TypedBody body = graph.body(member);
        return (!callee.epochs().isEmpty() && !model.claims(member))
                || model.types().holdsClaims(StaticType.of(member.className()))
                || member.method().parameters().stream()
                        .anyMatch(each -> model.types().holdsClaims(body.typeOf(each)));
    }

    private boolean hasClaimInField(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().expressions().stream()
                .anyMatch(each ->
                        body.types().ownField(each).isPresent() && model.types().holdsClaims(body.type(each)));
    }

    /** Whether the claims of a table are in view, and none of them stores one ticket in several rows. */
    public boolean giveEachRowItsTicket(ClaimTable table) {
        return single.computeIfAbsent(table, key -> {
            List<StatementRole> roles = statements();
            List<StatementRole.RowWrite> writes = writesOf(table);
            return !writes.isEmpty()
                    && claiming.stream().noneMatch(this::mayReuseTicket)
                    && !roles.contains(StatementRole.UNKNOWN)
                    && writes.stream().noneMatch(StatementRole.RowWrite::sharesEpoch);
        });
    }

    /**
     * Whether a check may select its row by these constants, because a claim has them too. A claim that takes a
     * parameter is assumed to be given the name of its lock.
     */
    public boolean mayAlwaysClaim(ClaimTable table, Set<String> constants) {
        if (constants.isEmpty()) {
            return true;
        }
        List<StatementRole.RowWrite> writes = writesOf(table);
        boolean isName = constants.stream().noneMatch(each -> each.matches("'\\d+"));
        Predicate<StatementRole.RowWrite> mayBeGivenName =
                each -> isName && (each.inserts() || !each.key().isEmpty());
        return writes.isEmpty()
                || writes.stream()
                        .anyMatch(each -> each.keyValues().containsAll(constants) || mayBeGivenName.test(each));
    }

    private List<StatementRole.RowWrite> writesOf(ClaimTable table) {
        return statements().stream()
                .flatMap(each -> each.rowWrite().stream())
                .filter(each ->
                        model.sql().tableOf(each.table()).equals(model.sql().tableOf(table)))
                .toList();
    }

    /** Returns the statements of the claim methods and their callees. */
    private List<StatementRole> statements() {
        if (statements == null) {
            statements = model.below(methods, Effect.DATABASE).stream()
                    .flatMap(each -> model.statementsIn(each).stream())
                    .toList();
        }
        return statements;
    }

    private boolean mayReuseTicket(Member member) {
        BodySyntax syntax = graph.body(member).syntax();
        Map<Span, Set<Span>> callsByVariable = new HashMap<>();
        model.links().from(member).stream()
                .filter(link -> claiming.contains(link.callee()))
                .forEach(link -> link.call().arguments().stream()
                        .flatMap(syntax::ingredients)
                        .flatMap(each -> syntax.variable(each).stream())
                        .forEach(variable -> callsByVariable
                                .computeIfAbsent(variable.span(), key -> new HashSet<>())
                                .add(link.call().span())));
        return callsByVariable.values().stream().anyMatch(calls -> calls.size() > 1)
                || model.statementsIn(member).stream()
                                .filter(StatementRole::grantsClaim)
                                .count()
                        > 1;
    }
}
