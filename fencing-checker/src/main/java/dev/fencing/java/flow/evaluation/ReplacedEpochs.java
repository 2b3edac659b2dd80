package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.budget.Worklist;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.calls.CallGraph;
import dev.fencing.java.program.calls.FieldStores;
import dev.fencing.java.program.calls.SharedObjects;
import dev.fencing.java.program.calls.TypedBody;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a claimed object foreign where code may replace its epoch.
 *
 * <pre>{@code
 * job.syncFrom(jobs.load(job.id));
 * jobs.complete(job.id, job.leaseEpoch);   // may be the successor's epoch
 * }</pre>
 *
 * <p>The same holds for each variable and stream that may lead to that object. {@link TrackedBeans} follows the fields
 * of an object that the member has made itself.
 */
final class ReplacedEpochs {

    private final MethodState body;
    private final ExpressionEvaluator evaluator;

    /** The calls whose results have such an object, as {@code jobs.peek(this::reload)} has. */
    private final IdentityHashMap<Expression, Value> results = new IdentityHashMap<>();

    ReplacedEpochs(MethodState body, ExpressionEvaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
    }

    /** Applies an assignment, an increment, a call or a method reference whose operands have been evaluated. */
    void apply(Expression code) {
        if (body.place().claims() || body.place().member().isEmpty()) {
            return;
        }
        CallGraph graph = CallGraph.of(body.module());
        TypedBody typed = graph.body(body.types().member());
        for (String type : typesReachedBy(typed, code)) {
            for (String name : evaluator.objects().epochFields(type)) {
                KnownField field = body.module().fieldSignature(type, name).orElseThrow();
                for (FieldStores.Store store : FieldStores.of(graph, field).at(typed, code)) {
                    if (!storesClaim(store) && !isKnownAlready(store.object(), type)) {
                        replace(typed, code, store.object(), origin(store, type, code));
                    }
                }
            }
        }
    }

    /** Returns the value of a call that hands on an object whose epoch it has just replaced. */
    Optional<Value> resultOf(Expression.Call call) {
        return Optional.ofNullable(results.remove(call));
    }

    private Set<String> typesReachedBy(TypedBody typed, Expression code) {
        List<Expression> operands = new ArrayList<>();
        Optional<Expression> changed = Trees.changedBy(code);
        if (changed.isPresent()) {
            operands.add(typed.receiver(changed.get()));
        } else {
            Expression.Call call = typed.syntax().asCall(code);
            operands.add(typed.receiver(call));
            operands.addAll(call.arguments());
        }
        List<String> types = new ArrayList<>();
        for (Expression operand : operands) {
            addCarriers(typed.type(operand), types);
        }
        return types.isEmpty() ? Set.of() : Worklist.closure(types, evaluator.objects()::nestedTypes);
    }

    private void addCarriers(StaticType type, List<String> found) {
        if (evaluator.objects().carries(type.name())) {
            found.add(type.name());
        }
        for (StaticType argument : type.arguments()) {
            addCarriers(argument, found);
        }
    }

    private boolean storesClaim(FieldStores.Store store) {
        if (store.source().isEmpty()) {
            return false;
        }
        Value source = evaluator.origins().valueOf(store.source().get());
        if (store.sourceField().isEmpty()) {
            return source.isClaim();
        }
        EpochObjects objects = evaluator.objects();
        String type = body.types().type(store.source().get()).name();
        return objects.epochFields(type).contains(store.sourceField().get())
                && (objects.isUnmarkedRow(type)
                        ? source.isClaim()
                        : objects.foreign(source).isEmpty());
    }

    private boolean isKnownAlready(Expression object, String type) {
        Value value = Trees.isItself(object)
                ? body.receiver().fields().map(Value.class::cast).orElseGet(Value::unknown)
                : evaluator.origins().valueOf(object);
        return value.isForeign()
                || (value instanceof Value.Bean
                        && body.types().type(object).name().equals(type));
    }

    /** A summary must still see that the new epoch is the one that its caller has passed. */
    private Value origin(FieldStores.Store store, String type, Expression code) {
        return new Value.Plain(store.source()
                .map(source -> evaluator.origins().valueOf(source).origin(""))
                .filter(EpochResults::isGiven)
                .orElseGet(() -> Provenance.foreign(Names.simple(type), evaluator.written(code.span()))));
    }

    private void replace(TypedBody typed, Expression code, Expression object, Value foreign) {
        SharedObjects shared = SharedObjects.of(CallGraph.of(body.module()));
        BodySyntax syntax = typed.syntax();
        Set<Span> changed = places(typed, shared.changedThrough(typed, object, evaluator.objects()::carries));
        Predicate<Expression> isAffected = each -> evaluator.objects().carries(typed.type(each))
                && !Collections.disjoint(changed, places(typed, shared.behind(typed, each)));
        for (LocalVariable local : syntax.variables()) {
            Budget.spend(20);
            if (syntax.uses(local.declaration()).stream().limit(1).anyMatch(isAffected)) {
                body.variables()
                        .declaredBy(local.declaration())
                        .filter(variable -> !variable.value().isForeign())
                        .ifPresent(variable -> variable.set(foreign));
            }
        }
        Stream<Expression> runners = Stream.concat(Stream.of(code), syntax.enclosingClosures(code))
                .filter(Trees::isFunction)
                .flatMap(callback -> syntax.consumer(callback).stream());
        Stream.concat(Stream.of(code), runners).filter(isAffected).forEach(call -> results.put(call, foreign));
    }

    /** All uses of a variable have the place of its declaration. */
    private Set<Span> places(TypedBody typed, List<Expression> values) {
        Budget.spend(values.size());
        return values.stream()
                .filter(each -> evaluator.objects().carries(typed.type(each)))
                .map(each ->
                        typed.syntax().variable(each).map(LocalVariable::span).orElse(each.span()))
                .collect(Collectors.toSet());
    }
}
