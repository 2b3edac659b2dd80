package dev.fencing.java.claims.transactions.proofs;

import dev.fencing.finding.Rule;
import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.claimcheck.GapListener;
import dev.fencing.java.claims.transactions.claimcheck.MissListener;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.interpreter.Goal;
import dev.fencing.java.claims.transactions.interpreter.SiteExecution;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.PathMark;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.check.StatementTrait;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the paths on which a claim check has found no row, to what they return and to the jobs that they enqueue.
 *
 * <pre>{@code
 * if (jobs.complete(job) == 0) log.warn("lost");
 * jobs.enqueue(followUp);   // commits on both paths
 * }</pre>
 *
 * <p>The successor enqueues that job too, so it runs twice. An unknown test of the result takes both branches. A check
 * whose result itself is unknown is left to the rules on results.
 */
final class MissedChecks implements Goal, MissListener, GapListener {

    private static final String BEFORE_CHECK = "before";
    private static final String BESIDE_MISS = "beside";

    private final TransactionModel model;
    private final Set<Site> committed = new LinkedHashSet<>();
    private final Set<Site> ofHolder = new HashSet<>();
    private final Map<Position, TableName> tables = new HashMap<>();
    private final Optional<Member> hidingHelper;
    private boolean tellsCaller;
    private boolean returnsAfterMiss;

    MissedChecks(TransactionModel model) {
        this(model, Optional.empty());
    }

    /** With a helper that hides its missed check, this follows the writes to undeclared tables instead of new jobs. */
    MissedChecks(TransactionModel model, Optional<Member> hidingHelper) {
        this.model = model;
        this.hidingHelper = hidingHelper;
    }

    /** Whether the first method may return after a missed check. */
    boolean returnsAfterMiss() {
        return returnsAfterMiss;
    }

    /** Whether the first method returns a value of its own after a missed check. */
    boolean tellsCaller() {
        return tellsCaller;
    }

    /**
     * Returns the enqueued jobs that commit with and without the claim. One that only the loser adds is its reaction.
     */
    Stream<WorkerFaults.Fault> followUps(Member first) {
        return committed.stream().filter(ofHolder::contains).map(site -> {
            Position statement = new Position(site.member(), site.at());
            if (hidingHelper.isPresent()) {
                return new WorkerFaults.Fault(
                        Rule.FencedOutSwallowed,
                        new Position(first, site.root()),
                        statement,
                        Objects.requireNonNull(tables.get(statement)),
                        "The write at " + statement.describe() + " commits although the claim check in "
                                + hidingHelper.get().sourceName()
                                + " has found no row, so a stale worker makes it too.",
                        "Let that method throw an unchecked exception if it finds no row, or return the answer and test it here.");
            }
            return new WorkerFaults.Fault(
                    Rule.FencedOutSwallowed,
                    new Position(first, site.root()),
                    statement,
                    Objects.requireNonNull(tables.get(statement)),
                    "The job that is enqueued at " + statement.describe()
                            + " commits although a claim check has found no row, so a stale worker adds it too.",
                    "Enqueue it only after the check has found its row, or throw an unchecked exception if the check finds none.");
        });
    }

    @Override
    public boolean isReachedFrom(Member member) {
        return (model.has(member, Effect.CHECKS)
                        || model.has(member, hidingHelper.isPresent() ? Effect.DATABASE : Effect.ENQUEUES))
                && !model.claimMethods().startsOwnJob(member);
    }

    /** It must see every check on which a proof may rely. */
    @Override
    public Optional<Set<Doubt>> assumed() {
        return Optional.of(new HashSet<>());
    }

    @Override
    public State missed(ConnectionId connection, Set<ClaimId> claims, State.Result result) {
        // A row that is held already is missed for another reason. If the result is unknown, so is the branch that
        // follows.
        if (!result.value().constant().isKnown()
                || result.state()
                        .on(connection)
                        .filter(each -> each.held().containsAll(claims))
                        .isPresent()) {
            return result.state();
        }
        State state = result.state().withMissed(claims, true);
        for (Transaction.Pending earlier :
                state.on(connection).stream().flatMap(Transaction::unchecked).toList()) {
            if (!Collections.disjoint(earlier.unchecked(), claims)) {
                state = state.update(connection, each -> each.write(as(BESIDE_MISS, earlier.site()), claims));
            }
        }
        return state;
    }

    @Override
    public State.Result answered(StatementInRun statement, Set<ClaimId> checked, State.Result result) {
        State state = result.state().withMissed(checked, false);
        return (hidingHelper.isPresent() ? writtenBeside(statement, state) : enqueuedIn(statement))
                .map(table -> enqueue(statement, table, state))
                .orElse(state)
                .giving(result.value());
    }

    /** Returns the helper's claim table if a statement writes, in a transaction, a table that no other rule judges. */
    private Optional<TableName> writtenBeside(StatementInRun statement, State state) {
        if (state.on(statement.connection()).isEmpty()
                || statement.texts().stream().noneMatch(each -> each.role().has(StatementTrait.WRITES_UNDECLARED))) {
            return Optional.empty();
        }
        return hidingHelper.flatMap(helper -> lockedBy(model, helper));
    }

    /** Returns the claim table in which a method or its callees check a claim with a locking query. */
    static Optional<TableName> lockedBy(TransactionModel model, Member method) {
        return model.below(List.of(method), Effect.CHECKS).stream()
                .flatMap(each -> model.statementsIn(each).stream())
                .filter(StatementRole::readsClaims)
                .flatMap(role -> role.check().stream())
                .map(check -> model.sql().tableOf(check.table()))
                .findFirst();
    }

    private Optional<TableName> enqueuedIn(StatementInRun statement) {
        Invocation call = statement.call();
        if (statement.texts().stream().noneMatch(each -> each.role().enqueues())
                && model.sql().savesJob(call.body(), call.call())
                && call.arguments().stream()
                        .allMatch(each -> each.handle().context().isNone())) {
            return model.sql()
                    .jobTableOf(call.body()
                            .type(call.call().arguments().get(0))
                            .content()
                            .name());
        }
        return statement.texts().stream()
                .map(ExecutedSql.Sql::role)
                .filter(StatementRole::enqueues)
                .findFirst()
                .flatMap(StatementRole::rowWrite)
                .map(each -> model.sql().tableOf(each.table()));
    }

    private State enqueue(StatementInRun statement, TableName table, State state) {
        Invocation call = statement.call();
        Site site = new Site(call.frame().root(call.call()), call.frame().member(), call.span(), BESIDE_MISS, false);
        tables.put(new Position(site.member(), site.at()), table);
        // A new entity counts as a claim of its own, which says nothing about the job that it follows.
        TrackedValue values = model.sql().savesJob(call.body(), call.call())
                ? TrackedValue.UNKNOWN
                : TrackedValue.from(call.operands());
        Set<ClaimId> claims = new SiteExecution(
                        call.frame(), site.root(), site.at(), statement.connection(), Set.of(), values, List.of())
                .claimsIn(state);
        boolean isMissed = claims.stream().anyMatch(state::hasMissed);
        if (!isMissed) {
            ofHolder.add(site);
        } else if (state.on(statement.connection()).isEmpty()) {
            committed.add(site);
        }
        return state.update(
                statement.connection(), each -> each.write(isMissed ? site : as(BEFORE_CHECK, site), claims));
    }

    @Override
    public void fail(Site site, Gap fault) {
        if (site.subject().equals(BESIDE_MISS)) {
            committed.add(site);
        }
    }

    @Override
    public void returned(List<State.Result> results) {
        returnsAfterMiss = results.stream()
                .anyMatch(each -> each.state().marks().stream().anyMatch(PathMark.Missed.class::isInstance));
        tellsCaller =
                results.stream().map(each -> each.value().constant()).distinct().count() > 1
                        && results.stream()
                                .anyMatch(each -> each.value().constant().isKnown()
                                        && each.state().marks().stream().anyMatch(PathMark.Missed.class::isInstance));
    }

    private static Site as(String subject, Site site) {
        return new Site(site.root(), site.member(), site.at(), subject, false);
    }
}
