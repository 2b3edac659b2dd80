package dev.fencing.java.claims.transactions.interpreter;

import dev.fencing.java.claims.transactions.Gap;
import dev.fencing.java.claims.transactions.claimcheck.ClaimCheckValues;
import dev.fencing.java.claims.transactions.claimcheck.StatementInRun;
import dev.fencing.java.claims.transactions.state.ClaimId;
import dev.fencing.java.claims.transactions.state.ConnectionId;
import dev.fencing.java.claims.transactions.state.Frame;
import dev.fencing.java.claims.transactions.state.Invocation;
import dev.fencing.java.claims.transactions.state.Site;
import dev.fencing.java.claims.transactions.state.State;
import dev.fencing.java.claims.transactions.state.TrackedClosure;
import dev.fencing.java.claims.transactions.state.TrackedConstant;
import dev.fencing.java.claims.transactions.state.TrackedValue;
import dev.fencing.java.claims.transactions.state.Transaction;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.jobs.spring.TransactionWiring;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.ThrownType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.check.StatementTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends statements, and the changes of entities, to the {@link Goal}, each on its connection.
 *
 * <pre>{@code
 * int count = jdbc.update("UPDATE jobs … WHERE id = ? AND epoch = ?", id, epoch);
 * }</pre>
 *
 * <p>A claim check like this has three outcomes: it finds and locks its row, it finds none, or it fails and may lose
 * all locks. All are followed, and only the first holds the claim. A statement whose connection or time is not known
 * runs outside every known transaction.
 */
record DatabaseCalls(Interpreter run) {

    /** The change of an entity is written by the persistence context that has loaded it. */
    State changeEntity(Frame frame, Expression change, TrackedValue entity, List<TrackedValue> operands, State state) {
        Set<Site> sites = run.hooks.sites.sitesAt(frame.root(change), frame.body(), Optional.of(change)).stream()
                .filter(site -> run.model.changesEntity(frame.body(), change, site))
                .collect(Collectors.toSet());
        if (sites.isEmpty()) {
            return state;
        } else if (run.tracker.stores.isPresent()) {
            return run.tracker.stores.get().reached(frame, change, sites, operands, state);
        }
        ConnectionId loader = entity.handle().context().or(ConnectionId.THREAD);
        ConnectionId context = state.on(loader).isEmpty()
                        && state.on(frame.scope().context()).isPresent()
                        && run.model.assumes(
                                Premise.FRESH_ENTITY,
                                new Position(frame.member(), change.span()),
                                "the changed object is a copy, or an entity of this transaction, so that no other one writes it")
                ? frame.scope().context()
                : loader;
        return run.hooks.sites.execute(
                new SiteExecution(
                        frame,
                        frame.root(change),
                        change.span(),
                        context,
                        sites,
                        TrackedValue.from(operands),
                        List.of()),
                state);
    }

    /** Runs a statement that a library's method is given. */
    List<State.Result> direct(Invocation call, State entry) {
        Frame frame = call.frame();
        ConnectionId connection = connection(call, joinsThread(call, entry));
        List<ExecutedSql.Sql> sql =
                run.model.sql().of(frame.body(), call.call(), frame.call().callers());
        Optional<TrackedClosure> callback = call.closures().findFirst();
        boolean passesConnection = callback.isPresent()
                && call.arguments().get(0).closure().isPresent()
                && frame.body().operations(call.call()).contains(new Operation.Passes("java.sql.Connection"));
        if (!passesConnection) {
            return execute(
                    call,
                    connection,
                    sql,
                    run.detached.escape(frame, call.arguments(), entry),
                    (state, found) -> ClaimCheckValues.ofLibrary(call, sql.get(0), found, state));
        }
        // The template executes the statement that the callback prepares.
        TrackedValue given = TrackedValue.on(run.connections.lent(call, connection, entry));
        return run
                .closure(
                        frame,
                        callback.get(),
                        List.of(given),
                        run.detached.escape(
                                frame,
                                call.arguments().subList(1, call.arguments().size()),
                                given.connection().equals(connection)
                                        ? entry
                                        : run.connections.forget(entry, given.connection(), frame)))
                .stream()
                .flatMap(each -> {
                    List<TrackedValue> operands = Stream.concat(
                                    Stream.of(each.value().is(TrackedConstant.UNKNOWN)), call.arguments().stream())
                            .toList();
                    boolean hasRun = !StatementApis.executesPrepared(call.name());
                    Invocation whole = new Invocation(frame, call.call(), call.receiver(), operands, call.sites());
                    List<ExecutedSql.Sql> prepared = run.model
                            .sql()
                            .preparedIn(frame.body(), callback.get().code());
                    return hasRun
                            ? Stream.of(each)
                            : execute(
                                    whole,
                                    connection,
                                    prepared,
                                    each.state(),
                                    (state, found) -> List.of(state.giving(TrackedValue.UNKNOWN)))
                                    .stream();
                })
                .toList();
    }

    /** Runs the statement of a mapper's or repository's method. */
    List<State.Result> declared(Invocation invocation, Member method, State entry) {
        Frame frame = invocation.frame();
        Set<Site> own = run.hooks.sites.sitesAt(
                frame.root(invocation.call()), run.model.graph().body(method), Optional.empty());
        Invocation call = new Invocation(
                frame,
                invocation.call(),
                invocation.receiver(),
                invocation.arguments(),
                ClaimId.union(own, invocation.sites()));
        boolean joins = run.model.sql().declared().joinsThread(method) && joinsThread(call, entry);
        ConnectionId connection = connection(call, joins);
        List<ExecutedSql.Sql> sql = run.model.sql().declared().of(method);
        State state = run.detached.escape(frame, call.arguments(), entry);
        run.model
                .thrownBy(method)
                .forEach(type -> frame.exits().raise(state.updateAll(Transaction::restarted), ThrownType.anyOf(type)));
        return execute(
                call,
                connection,
                sql,
                state,
                (after, found) -> new ClaimCheckValues(run.model)
                        .ofDeclared(method, sql.get(0).role(), found, after));
    }

    private boolean joinsThread(Invocation call, State state) {
        TransactionWiring wiring = run.model.spring().wiring();
        Member member = call.frame().member();
        return wiring.joinsThread(member, call.call(), run.trustsWiring)
                || (state.isInTransaction()
                        && run.model.assumptions().covers(Premise.SAME_TRANSACTION, member)
                        && wiring.hasUntracedPool(member, call.call())
                        && run.model.assumes(
                                Premise.SAME_TRANSACTION,
                                call.position(),
                                "this statement uses the DataSource of the transaction"));
    }

    private static ConnectionId connection(Invocation call, boolean joinsThread) {
        if ((StatementApis.runsLater(call.name()) || isLeftUnexecuted(call))
                && call.targets().isEmpty()) {
            return ConnectionId.UNKNOWN;
        }
        return call.receiver()
                .connection()
                .or(joinsThread ? call.frame().scope().thread() : ConnectionId.UNKNOWN);
    }

    /** Whoever is given the description of a query's rows runs that query, at any time. */
    private static boolean isLeftUnexecuted(Invocation call) {
        BodySyntax syntax = call.frame().syntax();
        if (syntax.chain(call.call())
                        .noneMatch(each -> StatementApis.describesRows(
                                call.body().type(each).name(), call.name()))
                || call.closures()
                        .anyMatch(each -> each.parameters() == 1 && call.name().equals("query"))) {
            return false;
        }
        return syntax.calledOn(call.call()).isEmpty()
                && syntax.initialized(call.call())
                        .filter(local -> syntax.uses(local).stream()
                                .allMatch(use -> syntax.calledOn(use).isPresent()
                                        && syntax.function(use).equals(syntax.function(local))))
                        .isEmpty();
    }

    /** Sends a statement. {@code answer} gives the result of a claim check that has, or has not, found its row. */
    private List<State.Result> execute(
            Invocation call,
            ConnectionId connection,
            List<ExecutedSql.Sql> sql,
            State entry,
            BiFunction<State, Boolean, List<State.Result>> answer) {
        Frame frame = call.frame();
        List<StatementRole> roles = sql.stream().map(ExecutedSql.Sql::role).toList();
        Set<Site> sites = call.operands().stream()
                .map(each -> each.handle().prepared())
                .reduce(ClaimId.union(call.sites(), frame.call().sites()), ClaimId::union);
        TrackedValue value = ConnectionHandles.loaded(frame, TrackedValue.from(call.operands()));
        boolean isLate = sites.stream().anyMatch(Site::managed)
                && connection.equals(frame.scope().thread());
        UnaryOperator<State> commits = state -> roles.stream().anyMatch(StatementRole::mayCommit)
                ? run.ends.mayCommit(state, Gap.mayCommit("the statement of " + call.name() + "() in " + frame.name()))
                : state;
        SiteExecution execution = new SiteExecution(
                frame,
                frame.root(call.call()),
                call.span(),
                isLate ? frame.scope().context() : connection,
                sites,
                value,
                roles);
        State state = !sites.isEmpty() && !roles.isEmpty() && roles.stream().allMatch(StatementRole::isAssumedCheck)
                ? withinCheck(execution, run.checks.of(call, connection, sql, entry), entry)
                : commits.apply(run.hooks.sites.execute(execution, commits.apply(entry)));
        // After a deadlock, MySQL has rolled back and released the locks, and takes further statements.
        run.failures.ofLibrary(call, state, state.updateAll(Transaction::restarted));
        Set<ClaimId> claims = run.checks.of(call, connection, sql, state);
        StaticType type = call.type();
        TrackedValue result = Containers.isValue(type.name()) ? value.with(TrackedValue.Handle.NONE) : value;
        StatementInRun statement = new StatementInRun(run.stack, run.checks, call, connection, sql);
        if (claims.isEmpty()) {
            // A claim's other values, such as the worker's name, are also those of jobs that it has not won.
            boolean isSearch = roles.stream().anyMatch(role -> role.has(StatementTrait.SEARCHES_JOBS))
                    || call.targets().stream().anyMatch(run.model.sql().declared()::derivesSearch);
            boolean isCandidate = (result.claims().isEmpty() || isSearch)
                    && (roles.stream().anyMatch(StatementRole::readsClaims)
                            || run.model.sql().jobTableOf(type.content().name()).isPresent());
            return run.ownClaims.isClaim(statement, state)
                    ? run.ownClaims.send(statement, state.giving(result), answer)
                    : answered(
                            statement,
                            claims,
                            run.identities.loaded(call, state.giving(result.asCandidate(isCandidate))));
        }
        State found = run.checks.hold(connection, claims, state);
        List<State.Result> results = new ArrayList<>();
        answer.apply(found, true)
                .forEach(each -> results.addAll(answered(
                        statement, claims, each.with(result.is(each.value().constant())))));
        answer.apply(state, false)
                .forEach(each -> results.addAll(answered(
                        statement,
                        Set.of(),
                        run.hooks
                                .misses
                                .missed(connection, claims, each)
                                .giving(result.is(each.value().constant())))));
        return results;
    }

    /**
     * The writes in a statement that is assumed to be a check happen only if it succeeds, as in a transaction of their
     * own.
     */
    private State withinCheck(SiteExecution writes, Set<ClaimId> claims, State before) {
        ConnectionId own = ConnectionId.ofTransaction(run.stack.place(writes.frame(), writes.at()));
        State held = run.checks.hold(own, claims, before.with(own, Optional.of(Transaction.begin(false))));
        return run.ends.commit(
                run.hooks.sites.execute(
                        new SiteExecution(
                                writes.frame(),
                                writes.root(),
                                writes.at(),
                                own,
                                writes.sites(),
                                writes.values(),
                                writes.roles()),
                        held),
                own,
                Gap.NO_CHECK);
    }

    private List<State.Result> answered(StatementInRun statement, Set<ClaimId> checked, State.Result result) {
        return run.tracker.queries.answered(
                statement, !checked.isEmpty(), run.goal.answered(statement, checked, result));
    }
}
