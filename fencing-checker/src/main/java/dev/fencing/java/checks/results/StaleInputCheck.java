package dev.fencing.java.checks.results;

import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.queries.AnnotationSql;
import dev.fencing.java.flow.state.CallSite;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.jobs.summaries.ExternalReads;
import dev.fencing.java.jobs.summaries.MethodSummaries;
import dev.fencing.java.jobs.summaries.RowAccess;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.mapping.FencedEntities;
import dev.fencing.java.program.mapping.VersionedEntities;
import dev.fencing.java.program.resolve.EpochTypes;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.MethodsLeadingToClaims;
import dev.fencing.java.syntax.cfg.Fixpoint;
import dev.fencing.java.syntax.cfg.Taint;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.sql.tables.Declarations;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reports a value that is read before a lease is taken, and stored under that lease. A value that only selects rows or
 * names the lease is an identifier, which cannot be stale.
 */
public final class StaleInputCheck {

    /**
     * The expressions that depend on a read. If it returned entities with a version, {@code versioned} is their type:
     * saving one of them fails if its row has changed since.
     */
    private record Stale(Taint taint, Optional<String> versioned) {}

    /** A call with stale arguments at these positions. {@code leased} is whether the callee runs under the lease. */
    private record StaleCall(Callee callee, List<Integer> arguments, boolean leased, Optional<String> versioned) {}

    private final ProgramIndex module;
    private final Declarations declarations;
    private final MethodSummaries summaries;
    private final ExternalReads reads;
    private final UpdateKeys keys;
    private final boolean hasOwnLock;
    private final Fixpoint<StaleCall, Boolean> storing = new Fixpoint<>(
            call -> Set.of(Budget.separately(() -> storesArgument(call)).orElse(false)));

    public StaleInputCheck(ProgramIndex module, Declarations declarations, MethodSummaries summaries) {
        this.module = module;
        this.declarations = declarations;
        this.summaries = summaries;
        this.reads = new ExternalReads(module, summaries);
        this.keys = new UpdateKeys(module, declarations, summaries);
        this.hasOwnLock = EpochTypes.of(module).claimMethods().stream()
                .anyMatch(each -> module.methods().externalArbiter(each).isPresent());
    }

    public void check(MethodState body) {
        List<Span> all = leased(body);
        if (body.code().isEmpty()
                || (all.isEmpty() && MethodSummaries.callees(body).noneMatch(this::takesLease))) {
            return;
        }
        for (Expression read : body.callsInOrder()) {
            // A second token, as for a retry, makes what was read under the first one stale.
            List<Span> later = leaseCalls(body)
                    .filter(call -> drawsToken(body, call)
                            && read.span().end() < call.span().end())
                    .map(call -> new Span(call.span().end(), Integer.MAX_VALUE))
                    .toList();
            List<Span> leased = later.isEmpty() ? all : later;
            if (!isInside(read, leased) && reads.isOne(body, read) && !drawsToken(body, read)) {
                Taint taint = taint(body, Set.of(), Set.of(read.span()), leased);
                Optional<String> versioned = Optional.of(
                                body.types().type(read).content().name())
                        .filter(new VersionedEntities(module)::isVersioned);
                stores(body, new Stale(taint, versioned), leased).forEach(write -> report(body, read, write));
            }
        }
    }

    private void report(MethodState body, Expression read, Expression write) {
        if (body.problems().stream()
                .noneMatch(each -> each.rule() == Rule.UnlockedRead && each.at().equals(write.span()))) {
            String message = "This stores a value that " + Trees.methodOf(read) + "() read before the "
                    + (hasOwnLock ? "token was drawn." : "lease was taken.")
                    + " A worker that pauses in between gets the newest epoch and stores the old value.";
            String fix = hasOwnLock
                    ? "Keep this order: take the lock, draw one token, read, and write."
                    : "Read the value inside the job, after the lease is taken.";
            body.problems().add(new Problem(Rule.UnlockedRead, write.span(), message, fix).severe());
        }
    }

    private Stream<Expression.Call> leaseCalls(MethodState body) {
        return body.calls().entrySet().stream()
                .flatMap(each -> each.getKey() instanceof Expression.Call call
                                && ((each.getValue().is(Operation.TakesLease.class)
                                                && !call.arguments().isEmpty())
                                        || drawsToken(body, call))
                        ? Stream.of(call)
                        : Stream.empty());
    }

    /** Under a lock of the user's own, the token takes the place of the lease. A helper may hand it on. */
    private boolean drawsToken(MethodState body, Expression code) {
        if (!hasOwnLock
                || !(code instanceof Expression.Call call)
                || !MethodsLeadingToClaims.of(module).has(call.name())) {
            return false;
        }
        CallGraph graph = CallGraph.of(module);
        return Worklist.closure(
                        body.typed().targets(call),
                        helper -> graph.results(helper)
                                .flatMap(result -> graph.body(helper).syntax().chain(result.at()))
                                .flatMap(each -> each instanceof Expression.Call inner
                                        ? graph.body(helper).targets(inner).stream()
                                        : Stream.empty()))
                .stream()
                .anyMatch(each -> module.methods().externalArbiter(each).isPresent());
    }

    /** Returns the code that runs under a lease which this body takes: a callback, or else all that follows. */
    private List<Span> leased(MethodState body) {
        return leaseCalls(body)
                .map(call -> body.executions().contains(call.span())
                        ? call.arguments().get(call.arguments().size() - 1).span()
                        : new Span(call.span().end(), Integer.MAX_VALUE))
                .toList();
    }

    private static boolean isInside(Expression expression, List<Span> leased) {
        // A call runs after its arguments, one of which may draw the token.
        return leased.stream()
                .anyMatch(code -> code.start() < expression.span().end()
                        && expression.span().end() <= code.end());
    }

    private boolean takesLease(Callee callee) {
        if (summaries.isJob(callee)) {
            return true;
        }
        // Evaluating a body is costly, so only files that name the runtime are searched.
        boolean namesRuntime = module.type(callee.owner())
                .filter(in -> module.mentions().contains(in.file(), "dev.fencing.runtime"))
                .isPresent();
        return (namesRuntime || (hasOwnLock && MethodsLeadingToClaims.of(module).has(callee.name())))
                && summaries.bodies(callee).stream()
                        .anyMatch(body -> !leased(body).isEmpty());
    }

    /** What is read under the lease is fresh, even if an earlier value selects it. */
    private Taint taint(MethodState body, Set<String> variables, Set<Span> sources, List<Span> leased) {
        Set<Span> clean = new HashSet<>();
        Set<String> identifiers = new HashSet<>();
        leaseCalls(body)
                .flatMap(call -> call.arguments().stream().limit(1))
                .flatMap(name -> name instanceof Expression.Concatenation sum ? sum.parts().stream() : Stream.of(name))
                .forEach(part -> identifiers.add(SourceText.compact(body.file(), part.span())));
        for (Expression each : body.callsInOrder()) {
            if (each instanceof Expression.Call call
                    && isInside(call, leased)
                    && reads.isOne(body, call)
                    && !summaries.sharesClaim(
                            Objects.requireNonNull(body.calls().get(call)))) {
                clean.add(call.span());
                call.arguments().forEach(key -> identifiers.add(SourceText.compact(body.file(), key.span())));
            } else if (each instanceof Expression.Call call && isInside(call, leased) && looksUpKey(body, call)) {
                clean.add(call.span());
            }
        }
        Statement code = body.code().get(0);
        Trees.find(code, Expression.class)
                .filter(each -> identifiers.contains(SourceText.compact(body.file(), each.span())))
                .forEach(each -> clean.add(each.span()));
        return new Taint(code, variables, sources, clean);
    }

    /** Whether another bean is asked about a row that this body updates, as in {@code supplier.count(id)}. */
    private boolean looksUpKey(MethodState body, Expression.Call call) {
        List<String> ofVariables = call.arguments().stream()
                .filter(argument -> Trees.find(argument, Expression.Name.class)
                        .anyMatch(name -> body.syntax().variable(name).isPresent()))
                .map(argument -> SourceText.compact(body.file(), argument.span()))
                .toList();
        return !ofVariables.isEmpty()
                && body.types().field(body.types().receiver(call)).isPresent()
                && body.site(call).flatMap(CallSite::callee).isPresent()
                && body.syntax().isUsed(call)
                && keys.in(body).containsAll(ofVariables);
    }

    private Stream<Expression> stores(MethodState body, Stale stale, List<Span> leased) {
        Stream<Expression> calls = body.callsInOrder().stream()
                .filter(call -> (isInside(call, leased) && storesItself(body, call, stale))
                        || passesOn(body, call, stale, isInside(call, leased)));
        Stream<Expression.Assignment> assignments = Trees.find(body.code().get(0), Expression.Assignment.class)
                .filter(each -> isInside(each, leased)
                        && each.target() instanceof Expression.Select field
                        && stale.taint().reaches(each.value().span())
                        && isFreshEntity(body, field.target(), stale.taint()));
        return Stream.concat(calls, assignments);
    }

    private boolean storesItself(MethodState body, Expression expression, Stale stale) {
        Taint taint = stale.taint();
        if (body.executedBy(expression).stream().anyMatch(each -> stores(each.use(), taint::reaches))) {
            return true;
        }
        if (!(expression instanceof Expression.Call call)
                || call.arguments().stream().map(Expression::span).noneMatch(taint::reaches)) {
            return false;
        }
        return saves(body, call, stale)
                || (call.name().startsWith("set")
                        && isFreshEntity(body, body.types().receiver(call), taint));
    }

    private boolean saves(MethodState body, Expression.Call call, Stale stale) {
        if (call.name().matches("(delete|remove).*")) {
            return false;
        }
        boolean checksVersion = call.arguments().stream()
                .map(each -> body.types().type(each).content().name())
                .anyMatch(type -> stale.versioned().equals(Optional.of(type)));
        return !checksVersion
                && body.uses().stream()
                        .filter(use -> use.generated().isPresent() && use.at().equals(call.span()))
                        .anyMatch(summaries.sql()::areFenced);
    }

    /** An entity that is new, or itself stale, is reported where it is saved. */
    private boolean isFreshEntity(MethodState body, Expression entity, Taint taint) {
        return !taint.reaches(entity.span())
                && !(body.syntax().initialValue(entity).orElse(entity) instanceof Expression.New)
                && !new FencedEntities(module, declarations)
                        .of(body.types().type(entity).name())
                        .isEmpty();
    }

    private boolean stores(SqlUse use, Predicate<Span> stale) {
        return RowAccess.of(use, module.sql(), declarations::fenced).stream()
                        .anyMatch(access -> access.overwrites(access.table(), stale))
                || (summaries.sql().insertsFenced(use)
                        && use.allBound(module.sql()).map(SqlUse.Bound::at).anyMatch(stale));
    }

    private boolean passesOn(MethodState body, Expression expression, Stale stale, boolean inside) {
        Optional<Callee> callee = body.site(expression).flatMap(CallSite::callee);
        if (callee.isEmpty()
                || !(expression instanceof Expression.Call call)
                || !(inside || takesLease(callee.get()))) {
            return false;
        }
        List<Integer> positions = IntStream.range(
                        0, Math.min(callee.get().parameters(), call.arguments().size()))
                .filter(i -> stale.taint().reaches(call.arguments().get(i).span()))
                .boxed()
                .toList();
        boolean leased = inside || summaries.isJob(callee.get());
        return !positions.isEmpty()
                && storing.get(new StaleCall(callee.get(), positions, leased, stale.versioned()))
                        .contains(true);
    }

    private boolean storesArgument(StaleCall call) {
        Optional<Method> method = module.methods().declaration(call.callee());
        if (method.isEmpty()) {
            return false;
        }
        List<Integer> stale = call.arguments().stream()
                .filter(i -> !namesLease(call.callee(), method.get(), i))
                .toList();
        List<Span> parameters =
                stale.stream().map(i -> method.get().parameters().get(i).span()).toList();
        // A repository's method has its statement in an annotation.
        if (call.leased()
                && AnnotationSql.of(module, call.callee()).stream()
                        .anyMatch(use -> stores(use, parameters::contains))) {
            return true;
        }
        for (MethodState body : summaries.bodies(call.callee())) {
            Set<String> names = stale.stream()
                    .map(MethodSummaries.parameterNames(body)::get)
                    .collect(Collectors.toSet());
            List<Span> leased = call.leased() ? List.of(body.code().get(0).span()) : leased(body);
            Stale passed = new Stale(taint(body, names, Set.of(), leased), call.versioned());
            if (stores(body, passed, leased).findAny().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a parameter as a whole is part of the name in {@code @FencedJob("invoice-#{#id}")}. */
    private boolean namesLease(Callee callee, Method method, int parameter) {
        Pattern whole = Pattern.compile(
                "#(" + Pattern.quote(method.parameters().get(parameter).name()) + "|[pa]" + parameter + ")(?![\\w.])");
        return module.type(callee.owner()).stream()
                .flatMap(in -> module
                        .names(in.file())
                        .ours(method.annotations(), "FencedJob")
                        .map(job -> module.string(job, "value", in))
                        .stream())
                .anyMatch(name -> whole.matcher(name).find());
    }
}
