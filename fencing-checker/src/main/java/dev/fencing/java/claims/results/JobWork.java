package dev.fencing.java.claims.results;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.claims.steps.ClaimSteps;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.libraries.CallbackUse;
import dev.fencing.java.libraries.IdleCalls;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.NameIndex.Mention;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.program.types.MethodsLeadingToSql;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells a job's work from logging, metrics and plain computation. An unknown call counts as work.
 *
 * <pre>{@code
 * log.info("Completed {}", job.id());   // no work
 * mail.send(job.receipt());             // work
 * this.lastDone = job.id();             // work, because other code may act on it
 * }</pre>
 *
 * <p>{@link LastAcknowledgements} accepts code because it finds no work, so work is the safe answer. A method of the
 * application is judged by all its possible bodies. A library's method is harmless only if it is a logger or getter,
 * prepares the statement, or is listed in {@link IdleCalls}.
 */
final class JobWork {

    private final CallGraph graph;
    private final ClaimSteps steps;
    private final MethodSummaries summaries;
    private final Fixpoint<Member, Boolean> working = new Fixpoint<>(member -> Set.of(works(member)));
    private final Fixpoint<Member, Boolean> ending = new Fixpoint<>(member -> Set.of(onlyEndsClaim(member)));
    private final Predicate<Callee> throwing;

    JobWork(CallGraph graph, ClaimSteps steps, MethodSummaries summaries) {
        this.graph = graph;
        this.steps = steps;
        this.summaries = summaries;
        this.throwing = summaries.reaching(callee -> summaries.bodies(callee).stream()
                .anyMatch(body -> hasThrow(body.code().get(0))));
    }

    private Callee callee(Member member) {
        return graph.module().methods().callee(member);
    }

    Optional<MethodState> bodyOf(Member member) {
        return summaries
                .body(callee(member))
                .filter(body -> body.types().member().equals(member));
    }

    /** Whether a call runs one statement that ends a claim, and does no other work. */
    boolean onlyEndsClaim(MethodState body, Expression call) {
        List<ClaimSteps.Acknowledgement> here = steps.of(body).acknowledgements().stream()
                .filter(each -> each.call().span().equals(call.span()))
                .toList();
        return !here.isEmpty()
                && here.stream().allMatch(ClaimSteps.Acknowledgement::isLast)
                && targets(body, call).stream()
                        .noneMatch(target -> ending.get(target).contains(false));
    }

    private boolean onlyEndsClaim(Member member) {
        return (!member.hasBody() && !member.isCompiled())
                || bodyOf(member)
                        .filter(body -> body.calls().keySet().stream()
                                .anyMatch(call -> onlyEndsClaim(body, call)
                                        && !isIn(body, body.code().get(0), call)))
                        .isPresent();
    }

    /** Whether a call runs a claim method, which may implement the method that it names. */
    boolean claims(MethodState body, Expression call) {
        if (!Trees.isCall(call)) {
            return false;
        }
        List<Member> bodies =
                targets(body, call).stream().filter(Member::hasBody).toList();
        return body.site(call).flatMap(CallSite::callee).filter(Callee::claims).isPresent()
                || (!bodies.isEmpty()
                        && bodies.stream().map(this::callee).allMatch(Callee::claims)
                        && targets(body, call).stream().noneMatch(this::mayBeLambda));
    }

    private boolean mayBeLambda(Member method) {
        return !method.hasBody()
                && !Lambdas.of(graph.module()).implementing(method.className()).isEmpty();
    }

    /** Whether a helper does no work but to run the callback that it is given, perhaps in a transaction. */
    boolean onlyRunsCallback(MethodState body, Expression.Call runner, Expression callback) {
        List<Member> targets = targets(body, runner);
        int position = BodySyntax.position(runner.arguments(), callback);
        return targets.stream().anyMatch(Member::hasBody)
                && targets.stream()
                        .allMatch(target -> target.hasBody()
                                ? bodyOf(target)
                                        .filter(helper -> onlyRuns(helper, position))
                                        .isPresent()
                                : !target.isCompiled() && !mayBeLambda(target));
    }

    private boolean onlyRuns(MethodState helper, int position) {
        Member member = helper.types().member();
        List<Expression.Call> runs = helper.syntax().calls().stream()
                .filter(call -> call.receiver()
                        .filter(each -> position >= 0 && graph.parameter(new Mention(member, each)) == position)
                        .isPresent())
                .toList();
        // A default method of the callback's interface may do anything.
        return runs.size() == 1
                && targets(helper, runs.get(0)).stream().noneMatch(Member::hasBody)
                && !isIn(helper, helper.code().get(0), runs.get(0));
    }

    boolean mayThrow(MethodState body, Expression call) {
        return body.site(call).flatMap(CallSite::callee).filter(throwing).isPresent();
    }

    Predicate<Statement> throwing(MethodState body) {
        return code -> hasThrow(code) || Trees.find(code, Expression.class).anyMatch(call -> mayThrow(body, call));
    }

    private static boolean hasThrow(Statement code) {
        return Trees.find(code, Statement.Throw.class).findAny().isPresent();
    }

    /** Closing a resource may delete a file or commit, unless it belongs to the statement. */
    boolean closesResource(MethodState body, Statement code, Expression call) {
        return Trees.find(code, Statement.Try.class)
                .filter(attempt -> attempt.span().contains(call.span()))
                .flatMap(attempt -> attempt.resources().stream())
                .anyMatch(resource -> !(resource instanceof Statement.Local local
                        && local.initializer()
                                .filter(value -> prepares(body, value, call))
                                .isPresent()));
    }

    /** Whether code does any work besides the call that acknowledges. */
    boolean isIn(MethodState body, Statement code, Expression acknowledgement) {
        return Trees.find(code, Expression.class).anyMatch(each -> is(body, each, acknowledgement));
    }

    boolean is(MethodState body, Expression code, Expression acknowledgement) {
        if (code.span().equals(acknowledgement.span()) || isInJudgedCallback(body, code, acknowledgement)) {
            return false;
        }
        return is(body, code) && !prepares(body, code, acknowledgement);
    }

    /** The callback that contains the statement has been judged itself, before the call that runs it. */
    private boolean isInJudgedCallback(MethodState body, Expression code, Expression acknowledgement) {
        if (!(acknowledgement instanceof Expression.Call runner)) {
            return false;
        }
        return runner.arguments().stream()
                .filter(Lambdas::isClosure)
                .map(Expression::span)
                .filter(callback -> callback.contains(code.span()))
                .anyMatch(callback -> steps.of(body).acknowledgements().stream()
                        .anyMatch(step -> callback.contains(step.call().span())));
    }

    /** Whether a library's call only makes or binds the statement, or runs the callback that contains it. */
    private boolean prepares(MethodState body, Expression code, Expression statement) {
        if (!Trees.isCall(code)
                || !body.executedBy(code).isEmpty()
                || !targets(body, code).isEmpty()) {
            return false;
        }
        BodySyntax syntax = body.syntax();
        Expression.Call call = syntax.asCall(code);
        boolean isInChain = syntax.chain(statement).anyMatch(each -> each.span().equals(code.span()));
        boolean binds =
                body.site(code).filter(site -> site.is(Operation.Binds.class)).isPresent();
        boolean isOperand =
                !body.executedBy(statement).isEmpty() && statement.span().contains(code.span());
        boolean runsStatement = CallbackUse.runsOnce(call.name())
                && call.arguments().stream()
                        .anyMatch(each ->
                                each instanceof Expression.Lambda && each.span().contains(statement.span()));
        return isInChain || binds || isOperand || runsStatement;
    }

    private boolean is(MethodState body, Expression code) {
        Budget.spend(10);
        if (code instanceof Expression.Assignment assignment) {
            // A field may be an entity's, or tell other code that the job is done.
            return body.syntax().variable(assignment.target()).isEmpty();
        } else if (!Trees.isCall(code)) {
            return code instanceof Expression.TooDeep
                    || Trees.changedBy(code)
                            .filter(target -> body.syntax().variable(target).isEmpty())
                            .isPresent();
        }
        TypedBody typed = body.typed();
        Expression.Call call = body.syntax().asCall(code);
        String owner = code instanceof Expression.New created ? body.qualified(created.type()) : typed.owner(call);
        Optional<CallSite> site = body.site(code);
        if (site.filter(CallSite::logs).isPresent()) {
            if (!typed.targetsWithBody(call).isEmpty()) {
                return typed.targetsWithBody(call).stream()
                        .anyMatch(target -> working.get(target).contains(true));
            }
            return IdleCalls.mayWriteFile(
                    owner,
                    call.receiver()
                            .map(each -> SourceText.compact(body.file(), each.span()))
                            .orElse(""));
        } else if (claims(body, code)) {
            return false;
        } else if (code instanceof Expression.New && graph.module().isThrown(owner)) {
            // Its constructor may fill its own fields, and format a message.
            return body.callees()
                    .of(code)
                    .filter(new MethodsLeadingToSql(graph.module())::reachesStatement)
                    .isPresent();
        }
        List<Member> targets = targets(body, code);
        if (!targets.isEmpty()) {
            return targets.stream().anyMatch(target -> working.get(target).contains(true));
        }
        boolean isGetter = code instanceof Expression.Call
                && call.arguments().isEmpty()
                && typed.field(call).isPresent();
        return !isGetter && !IdleCalls.has(owner, call.name());
    }

    private boolean works(Member member) {
        return bodyOf(member)
                .map(body -> Trees.find(body.code().get(0), Expression.class).anyMatch(each -> is(body, each)))
                .orElse(true);
    }

    private List<Member> targets(MethodState body, Expression call) {
        return body.typed().targets(body.syntax().asCall(call));
    }
}
