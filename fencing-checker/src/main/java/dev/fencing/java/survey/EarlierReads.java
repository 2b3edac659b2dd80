package dev.fencing.java.survey;

import dev.fencing.finding.SurveyedJob.Guard;
import dev.fencing.java.jobs.entities.LockingLoads;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.paths.PathStep;
import dev.fencing.java.libraries.EntityLocking;
import dev.fencing.java.libraries.Propagation;
import dev.fencing.java.libraries.TransactionApis;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.DatabaseTypes;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.parse.TableReads;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the survey which reads lie behind a step of a path: the row locks that they hold, and the values they give. */
final class EarlierReads {

    /** Where the arguments of a call come from. */
    enum Source {
        OTHER,
        /** A read in the same transaction. */
        READ,
        /** A read whose transaction has ended. */
        OLD_READ,
        /** A read that selects by the result of an old one, and so can find rows that are newer than that result. */
        RESELECTED
    }

    /** What holds at a step, and so at the beginning of its callee. */
    record State(boolean inTransaction, Set<Guard> locks, Source source) {
        static final State NONE = new State(false, Set.of(), Source.OTHER);
    }

    private enum Read {
        PLAIN,
        LOCKING,
        SKIPPING
    }

    private final OrmAnalysis orm;
    private final CallGraph graph;
    private final Fixpoint<Member, Read> returned = new Fixpoint<>(this::returnedBy);
    private final IdentityHashMap<Expression, Set<Read>> own = new IdentityHashMap<>();
    private final Map<List<Object>, State> states = new HashMap<>();

    EarlierReads(OrmAnalysis orm) {
        this.orm = orm;
        this.graph = orm.graph();
    }

    /** Returns the state at a step. A call within a class bypasses the proxy, and so the annotations. */
    State at(PathStep step, State before, boolean isProxied) {
        State state = at(step.member(), step.at(), before, isProxied);
        return step.reach().onJobConnection() ? state : new State(false, Set.of(), state.source());
    }

    private State at(Member member, Expression at, State before, boolean isProxied) {
        return states.computeIfAbsent(List.of(member, at.span(), before, isProxied), key -> {
            TypedBody body = graph.body(member);
            boolean isOpen = before.inTransaction() || (isProxied && new DeclaredTransactions(graph).opens(member));
            Optional<Span> transaction = isOpen ? Optional.of(member.method().span()) : begunAround(body, at);
            Set<Guard> locks = EnumSet.noneOf(Guard.class);
            locks.addAll(before.locks());
            body.syntax().calls().stream()
                    .filter(call -> call.span().end() < at.span().end() && isIn(transaction, call))
                    .filter(call ->
                            !Set.of(Read.PLAIN).containsAll(reads(body, call)) && !isLate(body, call, at, before))
                    .flatMap(call -> reads(body, call).stream())
                    .filter(read -> read != Read.PLAIN)
                    .forEach(read -> locks.add(read == Read.SKIPPING ? Guard.SKIP_LOCKED : Guard.ROW_LOCK));
            return new State(
                    transaction.isPresent(),
                    locks,
                    at instanceof Expression.Call || at instanceof Expression.Reference
                            ? source(body, body.syntax().asCall(at), before.source(), transaction)
                            : before.source());
        });
    }

    /**
     * Whether a step uses a value that was read before a lock was taken. A read that only gives the key of a locking
     * query does no harm, and neither does one of an entity that the lock loads again.
     */
    private boolean isLate(TypedBody body, Expression.Call lock, Expression at, State before) {
        List<Expression> used = (at instanceof Expression.Call call
                        ? body.syntax().pipeline(call).map(Expression.class::cast)
                        : Stream.of(at))
                .flatMap(body.syntax()::ingredients)
                .toList();
        boolean reselects = EntityLocking.reloads(lock.name()) || body.syntax().isUsed(lock);
        List<Expression> keys = reselects ? ingredients(body, lock).toList() : List.of();
        return used.stream()
                        .filter(part -> part.span().end() <= lock.span().start() && BodySyntax.position(keys, part) < 0)
                        .anyMatch(part -> reads(body, part).equals(Set.of(Read.PLAIN)))
                || (before.source() != Source.OTHER
                        && !reselects
                        && used.stream().anyMatch(part -> isParameter(body, part)));
    }

    private static boolean isParameter(TypedBody body, Expression value) {
        return body.syntax()
                .variable(value)
                .filter(each -> body.member().positionOf(each) >= 0)
                .isPresent();
    }

    /** Returns the code of the transaction that a method itself runs around one of its expressions. */
    private Optional<Span> begunAround(TypedBody body, Expression at) {
        Optional<Span> found = Optional.empty();
        for (Expression.Call call : body.syntax().calls()) {
            if (call.arguments().stream().anyMatch(each -> isCallbackAround(each, at)) && runsTransaction(body, call)) {
                return Optional.of(call.span());
            } else if (call.span().end() <= at.span().start()) {
                if (TransactionApis.begins(body.owner(call), call.name())) {
                    found = Optional.of(new Span(call.span().start(), at.span().end()));
                } else if (TransactionApis.ends(call.name())) {
                    found = Optional.empty();
                }
            }
        }
        return found;
    }

    private static boolean isCallbackAround(Expression argument, Expression at) {
        return !(argument instanceof Expression.Call) && argument.span().contains(at.span());
    }

    /** Many applications wrap the template in a helper of their own. */
    private boolean runsTransaction(TypedBody body, Expression.Call call) {
        return TransactionApis.mayFlush(body.owner(call), call.name())
                || TransactionApis.passesHandle(call.name())
                || sourcesOf(body, call)
                        .anyMatch(helper ->
                                new DeclaredTransactions(graph).of(helper).isPresent()
                                        || graph.body(helper).syntax().calls().stream()
                                                .anyMatch(each -> TransactionApis.mayFlush(
                                                        graph.body(helper).owner(each), each.name())));
    }

    private Source source(TypedBody body, Expression.Call call, Source passed, Optional<Span> transaction) {
        // A builder takes its values in the other calls of its chain.
        List<Expression> parts = body.syntax()
                .pipeline(call)
                .flatMap(each -> ingredients(body, each))
                .toList();
        boolean reselects = parts.stream()
                .anyMatch(each -> each instanceof Expression.Call query && reselects(body, query, passed, transaction));
        return reselects ? Source.RESELECTED : oldest(body, parts.stream(), passed, transaction);
    }

    /** A query may be a chain of calls, of which only the first is known to read. */
    private boolean reselects(TypedBody body, Expression.Call query, Source passed, Optional<Span> transaction) {
        List<Expression> chain = body.syntax().chain(query).toList();
        Stream<Expression> given = ingredients(body, query).filter(each -> BodySyntax.position(chain, each) < 0);
        return chain.stream().anyMatch(each -> !reads(body, each).isEmpty())
                && oldest(body, given, passed, transaction).compareTo(Source.OLD_READ) >= 0;
    }

    private Source oldest(TypedBody body, Stream<Expression> parts, Source passed, Optional<Span> transaction) {

        return parts.map(part -> !reads(body, part).isEmpty()
                        ? isIn(transaction, part) ? Source.READ : Source.OLD_READ
                        : isParameter(body, part) ? passed : Source.OTHER)
                .max(Source::compareTo)
                .orElse(Source.OTHER);
    }

    private static Stream<Expression> ingredients(TypedBody body, Expression.Call call) {
        return call.arguments().stream().flatMap(body.syntax()::ingredients);
    }

    private static boolean isIn(Optional<Span> transaction, Expression code) {
        return transaction.filter(span -> span.contains(code.span())).isPresent();
    }

    /** Returns the reads whose result an expression is. */
    private Set<Read> reads(TypedBody body, Expression value) {
        if (!(value instanceof Expression.Call || value instanceof Expression.New)) {
            return Set.of();
        }
        Expression.Call call = body.syntax().asCall(value);
        return Stream.concat(
                        own.computeIfAbsent(call, key -> ownReads(body, call)).stream(),
                        sourcesOf(body, call)
                                .filter(callee -> !callee.method().isVoid())
                                .flatMap(callee -> returned.get(callee).stream()))
                .map(read -> read != Read.PLAIN && commitsItself(body, call) ? Read.PLAIN : read)
                .collect(Collectors.toSet());
    }

    /** The locks of a callee that has a transaction of its own are gone when it returns. */
    private boolean commitsItself(TypedBody body, Expression.Call call) {
        return body.targets(call).stream()
                .flatMap(callee -> new DeclaredTransactions(graph).of(callee).stream())
                .anyMatch(declared -> !declared.opens() || declared.names(Propagation.REQUIRES_NEW));
    }

    private Set<Read> returnedBy(Member member) {
        TypedBody body = graph.body(member);
        return body.syntax().results(member.method()).stream()
                .flatMap(body.syntax()::ingredients)
                .flatMap(part -> reads(body, part).stream())
                .collect(Collectors.toSet());
    }

    private static Stream<Member> sourcesOf(TypedBody body, Expression.Call call) {
        return body.targets(call).stream().filter(each -> !each.isCompiled() && each.hasBody());
    }

    private Set<Read> ownReads(TypedBody body, Expression.Call call) {
        if (sourcesOf(body, call).findAny().isPresent()) {
            return Set.of();
        }
        String owner = body.owner(call);
        boolean isDatabase = TransactionApis.mayQuery(owner)
                || orm.isRepository(owner)
                || DatabaseTypes.of(graph.module()).contains(owner);
        Stream<String> declared = body.targets(call).stream()
                .flatMap(target -> target.method().annotations().stream()
                        .flatMap(each -> graph.module().strings(each, "value", target.in()).stream()));
        Stream<String> passed = call.arguments().stream()
                .limit(isDatabase ? 1 : 0)
                .flatMap(sql -> graph.module().strings(sql, body.member().in()).stream());
        Set<Read> found = Stream.concat(declared, passed)
                .map(sql -> graph.module().sql().parse(SqlText.of(sql)))
                .filter(TableReads::locksRows)
                .map(sql -> TableReads.skipsLockedRows(sql) ? Read.SKIPPING : Read.LOCKING)
                .collect(Collectors.toSet());
        if (!found.isEmpty()) {
            return found;
        }
        return new LockingLoads(graph.module()).areTakenBy(body, call)
                        || call.name().equals("forUpdate")
                ? Set.of(Read.LOCKING)
                : isDatabase ? Set.of(Read.PLAIN) : Set.of();
    }
}
