package dev.fencing.java.claims.results;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.transactions.model.AssumedSql;
import dev.fencing.java.claims.transactions.model.Effect;
import dev.fencing.java.claims.transactions.model.TransactionModel;
import dev.fencing.java.claims.transactions.statements.ExecutedSql;
import dev.fencing.java.flow.evaluation.ClaimTypes;
import dev.fencing.java.flow.results.FollowingCode;
import dev.fencing.java.jobs.entities.EntityChanges;
import dev.fencing.java.jobs.entities.OrmAnalysis;
import dev.fencing.java.jobs.execution.EffectCalls;
import dev.fencing.java.libraries.BackgroundWork;
import dev.fencing.java.libraries.ExternalEffects;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.libraries.StatementApis;
import dev.fencing.java.libraries.ThreadTransactions;
import dev.fencing.java.program.assumptions.Doubt;
import dev.fencing.java.program.assumptions.Premise;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.Position;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.sql.proof.claim.ClaimOutput;
import dev.fencing.sqlrules.check.StatementRole;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether the user may assume that nothing depends on a rejected statement. That is refused if a write, delete
 * or send is known to follow it in the same job, or to precede it in the same transaction.
 *
 * <pre>{@code
 * jobs.complete(job);
 * cache.forget(job);      // unknown, so it may be assumed to do no work
 * inputs.delete(job);     // sends a DELETE, so the count must be tested
 * }</pre>
 */
public final class KnownWork {

    /** {@code hasClaimed} is set above the method that has claimed the job, where each repetition is another job. */
    private record Caller(Member member, Expression.Call call, boolean hasClaimed) {}

    private final TransactionModel model;
    private final OrmAnalysis orm;
    private final Fixpoint<Member, Boolean> working =
            new Fixpoint<>(member -> Set.of(workIn(member).findAny().isPresent()));

    public KnownWork(TransactionModel model, OrmAnalysis orm) {
        this.model = model;
        this.orm = orm;
    }

    /**
     * Whether an assumption settles the dropped count of a call or a mapper's method, or a clause that catches a
     * rejection.
     */
    public boolean isAssumedAbsent(Rule rule, SourceFile file, Span at) {
        Member member = model.graph().positions(file).innermost(at).orElse(null);
        if (member == null
                || !model.sql().hasClaimTables()
                || !model.assumptions().covers(Premise.NO_FURTHER_WORK, member)) {
            return false;
        }
        Doubt doubt = new Doubt(
                Premise.NO_FURTHER_WORK,
                member,
                at,
                "a worker that has lost its job writes and sends nothing for it afterwards, also in the callers");
        return Budget.separately(() -> isAbsent(member, at)).orElse(false)
                && model.assumptions().settle(rule, member, at, withAssumedChecks(doubt));
    }

    /** A statement whose meaning is only assumed is no claim check without that assumption, so both are needed. */
    private Set<Doubt> withAssumedChecks(Doubt doubt) {
        Set<Doubt> doubts = new HashSet<>(Set.of(doubt));
        Worklist<Position> pending = Worklist.of(List.of(new Position(doubt.member(), doubt.at())));
        for (Position code : pending) {
            TypedBody body = model.graph().body(code.member());
            if (!code.member().hasBody()
                    && model.statementsIn(code.member()).stream().anyMatch(StatementRole::isAssumedCheck)) {
                doubts.add(AssumedSql.doubtAbout(Position.of(code.member())));
            }
            for (Expression.Call call : body.syntax().calls()) {
                if (code.span().contains(call.span()) && checks(body, call)) {
                    body.targets(call).forEach(each -> pending.add(Position.of(each)));
                    if (body.targets(call).isEmpty()
                            && rolesOf(body, call).stream().anyMatch(StatementRole::isAssumedCheck)) {
                        doubts.add(AssumedSql.doubtAbout(new Position(code.member(), call.span())));
                    }
                }
            }
        }
        return doubts;
    }

    private boolean isAbsent(Member member, Span at) {
        TypedBody body = model.graph().body(member);
        Optional<Span> attempt = body.syntax()
                .nodes(Statement.Try.class)
                .filter(each ->
                        each.catches().stream().anyMatch(clause -> clause.span().equals(at)))
                .map(each -> each.body().span())
                .findFirst();
        List<Caller> first = (member.hasBody()
                        ? body.syntax().calls().stream()
                                .filter(call -> attempt.map(each -> each.contains(call.span()))
                                        .orElse(call.span().equals(at)))
                                .map(call -> new Caller(member, call, false))
                        : callersOf(member, false))
                .filter(each -> checks(model.graph().body(each.member()), each.call()))
                .toList();
        Worklist<Caller> pending = Worklist.of(first);
        for (Caller next : pending) {
            if (hasWorkAround(next, attempt.isPresent() && first.contains(next))) {
                return false;
            }
            outer(next).forEach(pending::add);
        }
        return !first.isEmpty() && (attempt.isPresent() || first.stream().noneMatch(this::hasEarlierWorkInside));
    }

    /**
     * Returns the call that runs the callback around a call, or else the callers of its method. Nothing waits for a
     * timer's task.
     */
    private Stream<Caller> outer(Caller inner) {
        TypedBody body = model.graph().body(inner.member());
        Optional<Expression> closure = body.syntax().enclosingClosure(inner.call());
        if (closure.isEmpty()) {
            return callersOf(
                    inner.member(),
                    inner.hasClaimed() || claimsIn(body, inner.member().method().span()));
        }
        return body.syntax()
                .withUses(closure.get())
                .flatMap(each ->
                        body.syntax().consumer(each).or(() -> body.syntax().calledOn(each)).stream())
                .filter(runner -> !BackgroundWork.schedules(body.owner(runner), runner.name()))
                .map(runner -> new Caller(
                        inner.member(),
                        runner,
                        inner.hasClaimed() || claimsIn(body, closure.get().span())));
    }

    private Stream<Caller> callersOf(Member member, boolean hasClaimed) {
        return model.links().to(member).stream().map(link -> new Caller(link.caller(), link.call(), hasClaimed));
    }

    private boolean hasWorkAround(Caller site, boolean onlyThrows) {
        TypedBody body = model.graph().body(site.member());
        List<Statement> following = following(site, site.call(), onlyThrows, resultAfterCheck(body, site.call()));
        // If the call runs again for the same job, so does the work inside it.
        Predicate<Expression> follows =
                work -> following.stream().anyMatch(each -> each.span().contains(work.span()))
                        || (!onlyThrows
                                && !site.call().span().contains(work.span())
                                && codeAround(site)
                                        .filter(code -> FollowingCode.completesStatement(code, site.call(), work))
                                        .isPresent());
        boolean repeats = body.syntax()
                .enclosingClosure(site.call())
                .filter(each -> !isOwnJob(site, each.span()))
                .flatMap(body.syntax()::consumer)
                .map(runner -> body.type(body.receiver(runner)))
                .filter(type -> type.isContainer()
                        && !ClaimTypes.isOptional(type.name())
                        && !model.types().holdsClaims(type))
                .isPresent();
        return workIn(site.member()).anyMatch(follows) || ((repeats || isInTransaction(site)) && hasEarlierWork(site));
    }

    private boolean hasEarlierWorkInside(Caller start) {
        return Worklist.closure(
                        List.of(start),
                        next -> model.graph().body(next.member()).targetsWithBody(next.call()).stream()
                                .map(model.graph()::body)
                                .flatMap(callee -> callee.syntax().calls().stream()
                                        .filter(call -> checks(callee, call))
                                        .map(call -> new Caller(callee.member(), call, false))))
                .stream()
                .anyMatch(each -> isInTransaction(each) && hasEarlierWork(each));
    }

    private boolean isInTransaction(Caller site) {
        return Worklist.closure(List.of(site), this::outer).stream()
                .anyMatch(each -> model.mayBeginAround(each.member(), each.call()));
    }

    private boolean hasEarlierWork(Caller site) {
        return workIn(site.member())
                .anyMatch(work -> !site.call().span().contains(work.span())
                        && following(site, work, false, Optional.empty()).stream()
                                .anyMatch(
                                        each -> each.span().contains(site.call().span())));
    }

    /** Returns the literal that a helper returns on every path that has run a claim check, as a flag for its caller. */
    private Optional<String> resultAfterCheck(TypedBody caller, Expression.Call call) {
        List<Member> targets = caller.targets(call);
        if (targets.size() != 1
                || !targets.get(0).hasSourceBody()
                || call.arguments().stream().anyMatch(Trees::isFunction)) {
            return Optional.empty();
        }
        TypedBody helper = model.graph().body(targets.get(0));
        Statement code = helper.member().method().body().orElseThrow();
        List<Optional<String>> results = helper.syntax().calls().stream()
                .filter(each -> checks(helper, each))
                .map(each -> new FollowingCode(helper.syntax(), each, loop -> false, any -> true)
                        .in(code, true, true, Optional.empty())
                        .result())
                .distinct()
                .toList();
        return results.size() == 1 ? results.get(0) : Optional.empty();
    }

    private List<Statement> following(Caller site, Expression start, boolean onlyThrows, Optional<String> result) {
        FollowingCode search = new FollowingCode(
                model.graph().body(site.member()).syntax(), start, loop -> isOwnJob(site, loop.span()), any -> true);
        return codeAround(site)
                .map(code -> search.in(code, !onlyThrows, onlyThrows, result).statements())
                .orElse(List.of());
    }

    private Optional<Statement> codeAround(Caller site) {
        BodySyntax syntax = model.graph().body(site.member()).syntax();
        return syntax.enclosingClosure(site.call()).isEmpty()
                ? site.member().method().body().map(Statement.class::cast)
                : syntax.function(site.call())
                        .filter(any -> !syntax.isReference(site.call()))
                        .flatMap(each -> each instanceof Expression.Lambda lambda
                                ? Optional.of(lambda.body())
                                : ((Method) each).body());
    }

    /** Whether each run of a loop or callback claims a job, or takes the one that the call uses. */
    private boolean isOwnJob(Caller site, Span code) {
        TypedBody body = model.graph().body(site.member());
        return site.hasClaimed()
                || claimsIn(body, code)
                || body.syntax()
                        .ingredients(site.call())
                        .filter(each -> model.types().holdsClaims(body.type(each)))
                        .flatMap(each -> body.syntax().variable(each).stream())
                        .anyMatch(job -> code.contains(job.span())
                                || body.syntax().sources().assigned(job).stream()
                                        .anyMatch(each -> code.contains(each.span())));
    }

    private boolean claimsIn(TypedBody body, Span code) {
        return body.syntax().calls().stream()
                .anyMatch(call -> code.contains(call.span())
                        && body.targets(call).stream().anyMatch(model::claims));
    }

    private boolean checks(TypedBody body, Expression.Call call) {
        return body.targets(call).stream().anyMatch(each -> model.has(each, Effect.CHECKS))
                || rolesOf(body, call).stream().anyMatch(KnownWork::isCheck);
    }

    private static boolean isCheck(StatementRole role) {
        return role.check().isPresent() || role.flaw().isPresent();
    }

    private Stream<Expression> workIn(Member member) {
        TypedBody body = model.graph().body(member);
        return Stream.concat(
                orm.changesIn(member).stream().map(EntityChanges.Site::at),
                body.syntax().calls().stream().filter(call -> isWork(body, call)));
    }

    private boolean isWork(TypedBody body, Expression.Call call) {
        if (body.targets(call).stream().anyMatch(model::claims)) {
            return false;
        } else if (model.sql().isStatement(body, call)) {
            List<StatementRole> roles = rolesOf(body, call);
            return roles.isEmpty()
                    ? !isGeneratedQuery(body, call)
                    : roles.stream().anyMatch(each -> !isCheck(each) && each.output() != ClaimOutput.FOUND_ROWS);
        }
        return EffectCalls.sends(body, call)
                || ThreadTransactions.publishesEvent(call.name())
                || ExternalEffects.changesFile(body.owner(call), call.name())
                || (model.isEntity(body.owner(call)) && !body.syntax().isUsed(call))
                || body.targets(call).stream()
                        .anyMatch(each -> working.get(each).contains(true));
    }

    /** A name shows that a statement only reads if a library defines that name, or derives the query from it. */
    private boolean isGeneratedQuery(TypedBody body, Expression.Call call) {
        // jOOQ's fetch() also ends a DELETE that returns its rows.
        boolean endsWrite = body.syntax()
                .chain(call)
                .map(Trees::methodOf)
                .anyMatch(step -> ManagedEntities.deletes(step)
                        || ManagedEntities.updates(step)
                        || step.startsWith("insert")
                        || ManagedEntities.insertsOrUpdates(step));
        return StatementApis.onlyReads(call.name())
                && !endsWrite
                && body.targets(call).stream().allMatch(this::mayBeQuery);
    }

    private boolean mayBeQuery(Member declared) {
        List<Annotation> annotations = declared.method().annotations();
        if (declared.method().isVoid() || Names.hasAnnotation(annotations, StatementApis::marksWrite)) {
            return false;
        }
        // A mapper's write can return only a count. javac sees no mapper file, so it leaves that case to the plugin.
        return model.sql().declared().isRepository(declared.className())
                || !Callee.COUNTS.contains(model.callee(declared).result())
                || declared.isCompiled()
                || BuildVisibility.of(model.module()) == BuildVisibility.ONE_MODULE;
    }

    private List<StatementRole> rolesOf(TypedBody body, Expression.Call call) {
        if (!model.sql().isStatement(body, call)) {
            return List.of();
        }
        return body.targets(call).isEmpty()
                ? model.sql().of(body, call, List.of()).stream()
                        .map(ExecutedSql.Sql::role)
                        .toList()
                : body.targets(call).stream()
                        .flatMap(each -> model.statementsIn(each).stream())
                        .toList();
    }
}
