package dev.fencing.java.claims.results;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.claims.steps.KeyName;
import dev.fencing.java.claims.steps.KeyNames;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.results.FollowingCode;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.execution.DeclaredTransactions;
import dev.fencing.java.jobs.execution.EntryPoints;
import dev.fencing.java.jobs.execution.Links;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.PlainCalls;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FrameworkCalls;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.proof.claim.RowKeys;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the results on which nothing depends. A statement that ends a claim needs no test if nothing else commits with
 * it, and if in every caller only logging, a throw or another job follows.
 *
 * <pre>{@code
 * for (Job job : jobs.claim()) {
 *     jobs.complete(job.id(), job.epoch());   // the count may be dropped
 *     log.info("Completed {}", job.id());
 * }
 * }</pre>
 *
 * <p>A stale worker's statement changes no row. A test could only roll back what commits with it, or skip what follows,
 * and here there is neither. The next job has its own claim. {@link FollowingCode} lists what follows, and
 * {@link JobWork} judges it. The test stays required if a caller's body is missing, or the search runs out of steps.
 */
public final class LastAcknowledgements {

    /**
     * What has happened between the start and the end of the code that contains the statement.
     *
     * @param hasWorked whether it may have written something, which a transaction around it would commit
     * @param hasClaimed whether it takes the claim itself, so that running it again is another job
     * @param mayThrow whether it may throw after the statement
     * @param mayReturn whether it may return after the statement
     * @param result the literal that it then returns, if it is always the same
     */
    private record Passed(
            boolean hasWorked, boolean hasClaimed, boolean mayThrow, boolean mayReturn, Optional<String> result) {
        static Passed atStatement(boolean mayThrow) {
            return new Passed(false, false, mayThrow, true, Optional.empty());
        }

        Passed withUnknownResult() {
            return new Passed(hasWorked, hasClaimed, mayThrow, mayReturn, Optional.empty());
        }
    }

    private final ClaimSteps steps;
    private final CallGraph graph;
    private final JobWork work;
    private final Fixpoint<Exit, Boolean> exits =
            new Fixpoint<>(exit -> Set.of(endsInCallers(exit.member(), exit.passed())));

    private record Exit(Member member, Passed passed) {}

    public LastAcknowledgements(ProgramIndex module, ClaimSteps steps, MethodSummaries summaries) {
        this.steps = steps;
        this.graph = CallGraph.of(module);
        this.work = new JobWork(graph, steps, summaries);
    }

    /** Whether the result of the call at a position, or of the statement of a mapper's method, may be dropped. */
    public boolean isAt(MethodState body, Span at) {
        if (!steps.hasTables() || body.place().method().isEmpty()) {
            return false;
        }
        return Budget.separately(() ->
                        body.code().isEmpty() ? isLastInCallers(body.types().member()) : isLast(body, at))
                .orElse(false);
    }

    /** Records the loops over the rows of one ticket as separate jobs, and returns whether there is a new one. */
    public boolean findBatches(MethodState body) {
        if (!EpochTypes.of(body.module()).hasTickets() || body.place().method().isEmpty()) {
            return false;
        }
        BodySyntax syntax = body.syntax();
        Stream<Span> loops = syntax.nodes(Statement.Loop.class)
                .filter(loop -> loop.over()
                        .filter(over -> checksEach(body, over, loop.body().span()))
                        .isPresent())
                .map(Statement::span);
        Stream<Span> callbacks = syntax.nodes(Expression.Lambda.class)
                .filter(lambda -> syntax.consumer(lambda)
                        .flatMap(Expression.Call::receiver)
                        .filter(over -> checksEach(body, over, lambda.span()))
                        .isPresent())
                .map(Expression::span);
        return body.claimLoops().addAll(Stream.concat(loops, callbacks).toList());
    }

    /** Whether each statement that checks a claim in a loop selects the loop's element by its own key. */
    private boolean checksEach(MethodState body, Expression over, Span iteration) {
        KeyName element = new KeyNames(body).of(over);
        List<RowKeys> checked = Stream.concat(
                        steps.of(body).acknowledgements().stream()
                                .filter(each -> iteration.contains(each.call().span()))
                                .map(ClaimSteps.Acknowledgement::keys),
                        steps.of(body).locks().stream()
                                .filter(each -> iteration.contains(each.call().span()))
                                .map(ClaimSteps.Lock::keys))
                .toList();
        return !checked.isEmpty() && checked.stream().allMatch(keys -> selectsOnly(element, keys));
    }

    private static boolean selectsOnly(KeyName element, RowKeys keys) {
        if (!keys.table().hasTicket() || !keys.selectsOneRow()) {
            return false;
        }
        // The element is the key itself, or a job whose property is named after a key column.
        Predicate<KeyName> isKeyProperty = name -> name.propertyOf(element)
                .map(Names::snakeCase)
                .filter(keys.values()::containsKey)
                .isPresent();
        return KeyName.allIn(keys).anyMatch(name -> name.equals(element) || isKeyProperty.test(name));
    }

    /** Whether something may commit with a call, or work follows it in its iteration, here or in a caller. */
    boolean hasDependentWork(MethodState body, Expression call) {
        if (endsAfter(body, call, Passed.atStatement(false))) {
            return false;
        }
        Worklist<Mention> pending = Worklist.of(List.of(new Mention(body.types().member(), call)));
        for (Mention each : pending) {
            MethodState in = each.member().equals(body.types().member())
                    ? body
                    : work.bodyOf(each.member()).orElse(null);
            if (in == null || mayHaveWorkAround(in, each)) {
                return true;
            }
            if (in.syntax()
                    .nodes(Statement.Loop.class)
                    .noneMatch(loop -> loop.over().isPresent()
                            && loop.body().span().contains(each.at().span()))) {
                Links.of(graph).to(each.member()).forEach(link -> pending.add(new Mention(link.caller(), link.call())));
            }
        }
        return false;
    }

    private boolean mayHaveWorkAround(MethodState body, Mention site) {
        if (new DeclaredTransactions(graph).written(site.member()).isPresent()) {
            // Earlier writes commit with the call.
            return true;
        }
        Optional<Expression> call = callAt(body, site.at().span());
        if (call.isEmpty() || body.syntax().enclosingClosure(call.get()).isPresent()) {
            // What follows a callback, or a call that was not evaluated, is unknown.
            return true;
        }
        return hasWorkInIteration(body, call.get());
    }

    /** Whether work follows a call in its iteration, callback or method. */
    boolean hasWorkInIteration(MethodState body, Expression call) {
        BodySyntax syntax = body.syntax();
        Statement iteration = Stream.concat(
                        syntax.nodes(Statement.Loop.class).map(Statement.Loop::body),
                        syntax.nodes(Expression.Lambda.class).map(Expression.Lambda::body))
                .filter(each -> each.span().contains(call.span()))
                .max(Comparator.comparingInt(each -> each.span().start()))
                .orElse(body.code().get(0));
        Statement code = syntax.enclosingClosure(call).orElse(null) instanceof Expression.Lambda lambda
                ? lambda.body()
                : body.code().get(0);
        return new FollowingCode(syntax, call, loop -> true, each -> false)
                .in(code, true, false, Optional.empty()).statements().stream()
                        .anyMatch(each -> iteration.span().contains(each.span()) && work.isIn(body, each, call));
    }

    private boolean isLastInCallers(Member mapper) {
        List<Links.Link> links = Links.of(graph).to(mapper);
        return !links.isEmpty()
                && links.stream()
                        .allMatch(link -> work.bodyOf(link.caller())
                                .filter(caller -> isLast(caller, link.call().span()))
                                .isPresent());
    }

    private boolean isLast(MethodState body, Span at) {
        return callAt(body, at)
                .map(call -> work.onlyEndsClaim(body, call)
                        && endsAfter(body, call, Passed.atStatement(work.mayThrow(body, call))))
                .orElseGet(() -> body.inlined().values().stream()
                        .anyMatch(helper ->
                                helper.file().path().equals(body.file().path()) && isLast(helper, at)));
    }

    private static Optional<Expression> callAt(MethodState body, Span at) {
        return body.calls().keySet().stream()
                .filter(call -> call.span().equals(at))
                .findFirst();
    }

    private boolean endsAfter(MethodState body, Expression call, Passed inside) {
        if (call instanceof Expression.Reference) {
            return endsAfterCallback(body, call, inside.withUnknownResult());
        }
        Optional<Expression> closure = body.syntax().enclosingClosure(call);
        if (closure.isPresent() && !(closure.get() instanceof Expression.Lambda)) {
            return false;
        }
        findBatches(body);
        Statement code = closure.orElse(null) instanceof Expression.Lambda lambda
                ? lambda.body()
                : body.code().get(0);
        FollowingCode.Found found = new FollowingCode(
                        body.syntax(), call, loop -> isOverJobs(body, loop, call, inside), work.throwing(body))
                .in(code, inside.mayReturn(), inside.mayThrow(), inside.result());
        List<Statement> following = found.statements();
        if (following.stream().anyMatch(each -> each.span().contains(call.span()) || work.isIn(body, each, call))) {
            // The call runs again for the same job, or work follows it.
            return false;
        }
        if (inside.mayReturn() && hasWorkInSameStatement(body, code, call)) {
            return false;
        }
        if (work.closesResource(body, code, call)) {
            return false;
        }
        boolean hasWorked = inside.hasWorked() || work.isIn(body, code, call);
        boolean hasClaimed = inside.hasClaimed()
                || claimsItself(body, code, call)
                || Trees.find(code, Statement.Loop.class).anyMatch(loop -> claimsInCondition(body, loop, call));
        boolean mayThrow =
                inside.mayThrow() || !found.mayReturn() || following.stream().anyMatch(work.throwing(body));
        // Whoever runs a callback may catch its exception.
        boolean mayReturn = found.mayReturn() || closure.isPresent();
        Passed passed = new Passed(hasWorked, hasClaimed, mayThrow, mayReturn, found.result());
        return closure.map(callback -> endsAfterCallback(body, callback, passed.withUnknownResult()))
                .orElseGet(() ->
                        !exits.get(new Exit(body.types().member(), passed)).contains(false));
    }

    /** Whether work uses the result at once, as in {@code send(jobs.complete(job))}. */
    private boolean hasWorkInSameStatement(MethodState body, Statement code, Expression call) {
        return Trees.find(code, Expression.class)
                .anyMatch(each -> FollowingCode.completesStatement(code, call, each) && work.is(body, each, call));
    }

    /** Whether each iteration has its own claim, and uses nothing that an earlier job has computed. */
    private boolean isOverJobs(MethodState body, Statement.Loop loop, Expression call, Passed inside) {
        boolean hasOwnClaim = inside.hasClaimed()
                || body.claimLoops().contains(loop.span())
                || claimsItself(body, loop.body(), call)
                || claimsInCondition(body, loop, call);
        return hasOwnClaim && !carriesValues(body.syntax(), loop);
    }

    /** Whether one iteration leaves a value of its own in an outer variable, and another may read it. */
    private static boolean carriesValues(BodySyntax syntax, Statement.Loop loop) {
        Predicate<Expression> fills = use -> syntax
                .change(use)
                .or(() -> syntax.parent(use)
                        .filter(each -> syntax.consumer(use).isEmpty() && PlainCalls.stores(Trees.methodOf(each))))
                .stream()
                .flatMap(change -> Trees.expressionsIn(change).stream())
                .flatMap(each -> syntax.variable(each).stream())
                .anyMatch(variable -> loop.span().contains(variable.span()));
        return syntax.variables().stream()
                .filter(variable -> !loop.span().contains(variable.span()))
                .map(variable -> syntax.uses(variable.declaration()).stream()
                        .filter(use -> loop.body().span().contains(use.span()))
                        .toList())
                .anyMatch(
                        uses -> uses.stream().anyMatch(fills) && !uses.stream().allMatch(fills));
    }

    /** Whether a call gets its job, or the ticket that it presents, from a claim in some code. */
    private boolean claimsItself(MethodState body, Statement code, Expression call) {
        Set<Span> claims = Stream.concat(
                        steps.of(body).claims().stream().map(ClaimSteps.Claim::call),
                        body.calls().keySet().stream().filter(each -> work.claims(body, each)))
                .map(Expression::span)
                .filter(code.span()::contains)
                .collect(Collectors.toSet());
        Stream<Span> tickets = steps.of(body).claims().stream()
                .filter(claim ->
                        claims.contains(claim.call().span()) && !claim.tickets().isEmpty())
                .flatMap(claim -> claim.call().arguments().stream())
                .flatMap(argument -> body.syntax().initialValue(argument).stream())
                .map(Expression::span);
        return !claims.isEmpty()
                && new Taint(
                                code,
                                Set.of(),
                                Stream.concat(claims.stream(), tickets).collect(Collectors.toSet()))
                        .reaches(call.span());
    }

    /** The same for {@code while ((job = claim()) != null)}. */
    private boolean claimsInCondition(MethodState body, Statement.Loop loop, Expression call) {
        BodySyntax syntax = body.syntax();
        Set<String> jobs = loop.condition().stream()
                .flatMap(condition -> Trees.find(condition, Expression.Assignment.class))
                .filter(each -> work.claims(body, each.value()))
                .flatMap(each -> syntax.variable(each.target()).stream())
                .map(LocalVariable::name)
                .collect(Collectors.toSet());
        return !jobs.isEmpty() && new Taint(loop.body(), jobs, Set.of()).reaches(call.span());
    }

    private boolean endsAfterCallback(MethodState body, Expression callback, Passed passed) {
        Expression.Call runner = body.syntax().consumer(callback).orElse(null);
        if (runner == null) {
            return false;
        } else if (!body.typed().targets(runner).isEmpty()) {
            return !passed.hasWorked()
                    && work.onlyRunsCallback(body, runner, callback)
                    && endsAfter(body, runner, passed);
        }
        String owner =
                runner.receiver().map(each -> body.types().type(each).name()).orElse("");
        // A runner of the application has been judged by its body above, so these names are a library's.
        boolean isTask =
                Callbacks.takesRunnable(owner, "execute") && runner.name().matches("execute|submit");
        if (runner.name().equals("forEach")) {
            boolean takesJob = callback instanceof Expression.Reference
                    && ClaimSteps.callee(body, callback)
                            .filter(callee -> callee.parameterTypes().stream()
                                    .anyMatch(EpochFields.of(body.module())::hasClaimField))
                            .isPresent();
            return (takesJob || passed.hasClaimed() || body.claimLoops().contains(callback.span()))
                    && endsAfter(body, runner, passed);
        }
        // Any other method that runs a callback may run it in a transaction.
        return (isTask
                        || runner.name().equals("ifPresent")
                        || (CallbackUse.runsOnce(runner.name()) && !passed.hasWorked()))
                && endsAfter(body, runner, passed);
    }

    private boolean endsInCallers(Member member, Passed passed) {
        List<Links.Link> links = Links.of(graph).to(member);
        boolean hasUnknownCaller = links.isEmpty() || EntryPoints.of(graph).isCalledByFramework(member);
        // The earlier work would commit even if the statement has found no row.
        if (passed.hasWorked()
                && new DeclaredTransactions(graph).written(member).isPresent()) {
            return false;
        }
        // A caller that is out of view may go on with the same job.
        if (!passed.hasClaimed() && EntryPoints.of(graph).mayHaveUnseenCaller(member)) {
            return false;
        }
        // A caller that passed the claim may have begun a transaction, or may take the result for a success.
        if (hasUnknownCaller
                && !passed.hasClaimed()
                && (passed.hasWorked() || !member.method().isVoid())) {
            return false;
        }
        boolean isEntry = passed.hasClaimed() && isIndependentListener(member);
        return links.stream()
                .filter(link -> !isEntry || callsDirectly(link, member))
                .allMatch(link -> work.bodyOf(link.caller())
                        // After any other listener, the other listeners of its event run.
                        .filter(any -> callsDirectly(link, member))
                        .flatMap(caller ->
                                callAt(caller, link.call().span()).filter(call -> endsAfter(caller, call, passed)))
                        .isPresent());
    }

    /** The publisher and the other listeners go on whatever such a listener returns or throws. */
    private boolean isIndependentListener(Member member) {
        if (!member.method().isVoid() || !FrameworkCalls.of(graph).isListener(member)) {
            return false;
        }
        boolean mayRunInPlace = member.method().annotations().stream()
                .anyMatch(each -> each.value("fallbackExecution").isPresent());
        return !FrameworkCalls.of(graph).runsBeforeCommit(member) && !mayRunInPlace;
    }

    private boolean callsDirectly(Links.Link link, Member callee) {
        return graph.body(link.caller()).targets(link.call()).contains(callee);
    }
}
