package dev.fencing.java.checks.epochs;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.WriteContext;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EpochObjects;
import dev.fencing.java.flow.evaluation.EpochResults;
import dev.fencing.java.flow.locks.Locks;
import dev.fencing.java.flow.queries.DeclaredSql;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.jobs.summaries.PassedConstants;
import dev.fencing.java.jobs.summaries.StatementContext;
import dev.fencing.java.jobs.summaries.WriteClassifier;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.EpochRequirements;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.sqlrules.check.StatementRole;
import dev.fencing.sqlrules.parse.BindParameters;
import dev.fencing.sqlrules.parse.ParsedSql;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds out whether a method <em>presents</em> the epoch of an argument: whether it binds it to a fence, or passes it
 * to a method that does. It evaluates the method with a foreign object in that place.
 *
 * <pre>{@code
 * void finish(Job job) { jobs.complete(job.id(), job.epoch()); }
 *
 * finish(jobs.claim());        // accepted
 * finish(jobs.findById(id));   // reported: a foreign object, which no claim has returned
 * }</pre>
 *
 * <p>A row that is read again has the epoch of its current holder, so a stale worker would pass with it. Loading such
 * an object is harmless until its epoch reaches a fence. One possible body that presents it is enough, and so is a
 * search that runs out of steps.
 *
 * <p>A reaper may pass an epoch that it has read, because it only ends that claim. A callee without a body or SQL
 * counts only if its annotation or bytecode shows a fenced write.
 */
public final class PresentedEpochs {

    private record Argument(Callee callee, int position) {}

    private final ProgramIndex module;
    private final DeclaredSql declared;
    private final WriteClassifier sql;
    private final Fixpoint<Argument, Boolean> presented =
            new Fixpoint<>(key -> Set.of(Budget.separately(() -> find(key)).orElse(true)));

    private PresentedEpochs(DeclaredSql declared, WriteClassifier sql) {
        this.module = declared.module();
        this.declared = declared;
        this.sql = sql;
    }

    public static PresentedEpochs of(DeclaredSql declared, WriteClassifier sql) {
        return declared.module().shared(PresentedEpochs.class, "", () -> new PresentedEpochs(declared, sql));
    }

    /** Returns the arguments that a member has passed as an epoch, or in an object whose epoch the callee presents. */
    List<MethodState.Passed> passedIn(MethodState body) {
        return Stream.concat(
                        body.passed().stream().filter(each -> !goesToReaper(each, body)),
                        body.handed().stream().flatMap(each -> passed(each, body).stream()))
                .flatMap(each -> wherePresented(each, body))
                .toList();
    }

    /** Whether an epoch goes to a marked parameter of a method that only ends the claim which its callers have seen. */
    private boolean goesToReaper(MethodState.Passed passed, MethodState body) {
        if (!(passed.source() instanceof Provenance.Other)) {
            return false;
        }
        return body.syntax().calls().stream()
                .filter(call -> call.name().equals(passed.to()))
                .anyMatch(call -> onlyReapsWith(body, call, passed.at()));
    }

    private boolean onlyReapsWith(MethodState body, Expression.Call call, Span argument) {
        return IntStream.range(0, call.arguments().size())
                .filter(i -> call.arguments().get(i).span().equals(argument))
                .anyMatch(i -> body.callees()
                        .of(call)
                        .filter(callee -> isReaper(callee, i) && !presents(callee, i))
                        .isPresent());
    }

    boolean isReaper(Callee callee, int position) {
        List<Member> bodies = Lambdas.of(module).allBodies(callee);
        return bodies.isEmpty()
                ? declared.uses(callee).stream().anyMatch(use -> reaps(use, contextOf(callee, use)))
                : bodies.stream()
                        .map(each -> new EpochResults(module)
                                .evaluate(each, Set.of(position))
                                .body())
                        .allMatch(body ->
                                body.uses().stream().anyMatch(use -> reaps(use, StatementContext.of(body, use))));
    }

    private boolean reaps(SqlUse use, WriteContext context) {
        List<ParsedSql> texts = declared.texts(use).toList();
        return !texts.isEmpty() && texts.stream().allMatch(text -> sql.endsPassedClaim(text, context));
    }

    private WriteContext contextOf(Callee callee, SqlUse use) {
        return module.methods()
                .signature(callee)
                .map(method -> PassedConstants.of(module).contextOf(method, use))
                .orElse(WriteContext.NONE);
    }

    /** Moves a finding at a compiled constructor to the calls that present its object, where the plugin reports it. */
    private Stream<MethodState.Passed> wherePresented(MethodState.Passed made, MethodState body) {
        if (!(made.source() instanceof Provenance.Other epoch)
                || !EpochArgumentCheck.makesObjectOfOtherModule(body, made)) {
            return Stream.of(made);
        }
        BodySyntax syntax = body.syntax();
        List<MethodState.Passed> found = new ArrayList<>();
        for (Expression.Call call : syntax.calls()) {
            for (Expression argument : call.arguments()) {
                int position = BodySyntax.position(call.arguments(), argument);
                syntax.sources().ends(argument).stream()
                        .filter(end -> end.span().contains(made.at()))
                        .findAny()
                        .flatMap(any -> body.callees().of(call))
                        .filter(callee -> !callee.name().equals(BodySyntax.CONSTRUCTOR)
                                && new EpochObjects(module).carries(callee, position)
                                && presents(callee, position))
                        .ifPresent(callee -> found.add(new MethodState.Passed(
                                callee.name(),
                                argument.span(),
                                Provenance.foreign(
                                        Names.simple(body.types().type(argument).name()), epoch.what()))));
            }
        }
        return found.isEmpty() ? Stream.of(made) : found.stream();
    }

    private Optional<MethodState.Passed> passed(MethodState.Handed handed, MethodState body) {
        Callee callee = handed.to();
        String name = callee.name().equals(BodySyntax.CONSTRUCTOR) ? Names.simple(callee.owner()) : callee.name();
        if (presents(callee, handed.position())) {
            return Optional.of(new MethodState.Passed(name, handed.at(), handed.source()));
        }
        return mayBePresentedOutOfView(handed, body)
                ? Optional.of(new MethodState.Passed(name, handed.at(), new Provenance.Unknown()))
                : Optional.empty();
    }

    /** javac cannot read a mapper file or the body in another module, so the plugin decides. */
    private boolean mayBePresentedOutOfView(MethodState.Handed handed, MethodState body) {
        if (BuildVisibility.of(module) != BuildVisibility.ONE_MODULE || handed.position() == EpochResults.RECEIVER) {
            return false;
        }
        Callee callee = handed.to();
        boolean mayBeUnseenWrite = module.type(callee.owner()).isEmpty() && Callee.COUNTS.contains(callee.result());
        if (!mayBeUnseenWrite) {
            return false;
        }
        // The epoch may have been judged already, where the argument is made.
        return body.handed().stream()
                .filter(inner -> !inner.at().equals(handed.at()) && handed.at().contains(inner.at()))
                .noneMatch(inner -> presents(inner.to(), inner.position()));
    }

    boolean presents(Callee callee, int position) {
        return presented.get(new Argument(callee, position)).contains(true);
    }

    /** The method of a local class is not evaluated on its own, so its mark decides. */
    boolean presents(EpochRequirements.MethodParameter marked) {
        return module.signature(marked.method().className()).isEmpty()
                || presents(module.methods().callee(marked.method()), marked.position());
    }

    private boolean find(Argument key) {
        Callee callee = key.callee();
        if (callee.claims()) {
            return false;
        } else if (callee.name().equals(BodySyntax.CONSTRUCTOR) && isActive(callee.owner())) {
            return true;
        }
        List<Member> bodies = Lambdas.of(module).allBodies(callee);
        List<SqlUse> statements = declared.withDerived(callee);
        if (bodies.isEmpty() && statements.isEmpty()) {
            return callee.isFencedWrite() || passesOnInBytecode(key);
        }
        return statements.stream().anyMatch(use -> binds(use, key))
                || bodies.stream()
                        .filter(each -> !new EpochResults(module).isClaimMethod(each))
                        .anyMatch(each -> presentsInBody(each, key));
    }

    private boolean presentsInBody(Member method, Argument key) {
        if (Locks.of(module).comparesEpoch(method, key.position())) {
            // A comparison with a locked row is a claim check too, although no SQL binds the epoch.
            return true;
        }
        MethodState body = new EpochResults(module)
                .evaluate(method, Set.of(key.position()))
                .body();
        return places(body, isPlainValue(key)).findAny().isPresent();
    }

    /**
     * Whether an object presents its own epoch, as a task does. It may run anywhere, so its constructor must get the
     * claim's.
     */
    private boolean isActive(String type) {
        return module.type(type)
                .map(in -> in.type().methods().stream()
                        .filter(method -> !method.name().equals(BodySyntax.CONSTRUCTOR))
                        .anyMatch(method -> presents(module.methods().callee(in, method), EpochResults.RECEIVER)))
                .orElseGet(() ->
                        module.signature(type).filter(in -> !in.isRecord()).isPresent());
    }

    /** Bytecode shows no values, but it shows that a method with no other epoch hands one to a fenced write. */
    private boolean passesOnInBytecode(Argument key) {
        Callee callee = key.callee();
        EpochObjects objects = new EpochObjects(module);
        if (BuildVisibility.of(module) != BuildVisibility.ONE_MODULE
                || key.position() == EpochResults.RECEIVER
                || !callee.epochs().isEmpty()
                || callee.parameterTypes().stream()
                                .map(StaticType::of)
                                .filter(objects::carries)
                                .count()
                        != 1) {
            return false;
        }
        CallGraph graph = CallGraph.of(module);
        List<Callee> called = graph.declared(callee.owner(), callee.name()).stream()
                .filter(each -> module.methods().callee(each).parameterTypes().equals(callee.parameterTypes()))
                .map(graph::body)
                .flatMap(body -> body.syntax().calls().stream().flatMap(call -> body.targets(call).stream()))
                .map(each -> module.methods().callee(each))
                .filter(each -> !each.name().equals(BodySyntax.CONSTRUCTOR))
                .toList();
        if (called.stream().anyMatch(each -> each.claims() || objects.carries(StaticType.of(each.result())))) {
            // The method may pass on the epoch that this callee returns, instead of its argument's.
            return false;
        }
        return called.stream()
                .anyMatch(each -> (each.isFencedWrite() && !each.epochs().isEmpty())
                        || IntStream.range(0, each.parameterTypes().size())
                                .anyMatch(i -> objects.carries(each, i) && presents(each, i)));
    }

    private static boolean isPlainValue(Argument key) {
        List<String> types = key.callee().parameterTypes();
        return key.position() >= 0
                && key.position() < types.size()
                && Containers.isValue(types.get(key.position()))
                && !key.callee().epochs().contains(key.position());
    }

    /** Returns where an evaluation has presented the epoch of the foreign object that it was given. */
    Stream<Span> places(MethodState body) {
        return places(body, false);
    }

    /**
     * A plain value may also be bound as a key or an amount, so where a statement has its claim's epoch, it is no epoch
     * itself.
     */
    private Stream<Span> places(MethodState body, boolean isPlain) {
        Stream<Span> passed = body.passed().stream()
                .filter(each -> EpochResults.isGiven(each.source()))
                .map(MethodState.Passed::at);
        Stream<Span> handed = body.handed().stream()
                .filter(each -> EpochResults.isGiven(each.source()) && presents(each.to(), each.position()))
                .map(MethodState.Handed::at);
        Stream<Span> bound = body.uses().stream()
                .flatMap(use -> (isPlain ? boundAsEpoch(use, StatementContext.of(body, use)) : bound(use))
                        .filter(each -> EpochResults.isGiven(each.source())
                                && isFence(use, StatementContext.of(body, use))
                                && !reaps(use, StatementContext.of(body, use))))
                .map(SqlUse.Bound::at);
        Stream<Span> required = body.requiredEpochs().stream()
                .filter(each -> EpochResults.isGiven(each.source())
                        && EpochRequirements.of(module).leadTo(each.requirements(), this::presents))
                .map(each -> each.argument().span());
        return Stream.concat(Stream.concat(passed, handed), Stream.concat(bound, required));
    }

    private boolean binds(SqlUse use, Argument key) {
        Optional<Span> parameter = module.methods()
                .signature(key.callee())
                .filter(any -> key.position() != EpochResults.RECEIVER)
                .map(member -> member.method().parameters().get(key.position()).span());
        Predicate<SqlUse.Bound> isParameter = each -> parameter.equals(Optional.of(each.at()));
        if (lockedBy(use).anyMatch(isParameter)) {
            return true;
        }
        boolean isBoundAsEpoch =
                bound(use).filter(isParameter).anyMatch(each -> each.source() instanceof Provenance.Claim);
        return isBoundAsEpoch && isFence(use, WriteContext.NONE) && !reaps(use, contextOf(key.callee(), use));
    }

    /** The insert of a new job is no fence, and neither is a finder, unless it locks the row of a claim. */
    private boolean isFence(SqlUse use, WriteContext context) {
        return sql.areFenced(use)
                || declared.texts(use)
                        .anyMatch(text -> sql.claimCheck(use, text).isPresent())
                || hasCondition(use, context);
    }

    /** Whether the count of a statement tells that its worker is stale. */
    private boolean hasCondition(SqlUse use, WriteContext context) {
        return Expansion.of(use.text()).stream().anyMatch(each -> sql.matters(use, each, context, WriteContext.NONE));
    }

    /** Returns the epoch by which a query locks a job. Unlike that of an update, it needs no annotation. */
    private Stream<SqlUse.Bound> lockedBy(SqlUse use) {
        return checkedBy(use, declared.texts(use).filter(text -> text.writes().isEmpty()));
    }

    private Stream<SqlUse.Bound> boundAsEpoch(SqlUse use, WriteContext context) {
        List<SqlUse.Bound> checked = checkedBy(use, declared.texts(use)).toList();
        return !checked.isEmpty()
                        || !hasCondition(use, context)
                        || bound(use).anyMatch(each -> each.source() instanceof Provenance.Claim)
                ? checked.stream()
                : bound(use);
    }

    private Stream<SqlUse.Bound> checkedBy(SqlUse use, Stream<ParsedSql> texts) {
        return texts.flatMap(text -> sql
                .claimCheck(use, text)
                .map(StatementRole.Check::epoch)
                .flatMap(epoch -> use.bound(epoch.name(), epoch.ordinal(), BindParameters.in(text)))
                .stream());
    }

    private Stream<SqlUse.Bound> bound(SqlUse use) {
        return declared.texts(use).flatMap(text -> {
            List<String> parameters = BindParameters.names(text);
            return IntStream.range(0, parameters.size())
                    .boxed()
                    .flatMap(ordinal -> use.bound(parameters.get(ordinal), ordinal, BindParameters.in(text)).stream());
        });
    }
}
