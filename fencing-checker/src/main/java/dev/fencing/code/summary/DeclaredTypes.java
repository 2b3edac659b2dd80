package dev.fencing.code.summary;

import dev.fencing.code.dataflow.ExpressionEvaluator;
import dev.fencing.code.dataflow.FieldValues;
import dev.fencing.code.library.Operation;
import dev.fencing.code.models.builders.QueryBuilderModel;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.state.Receiver;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.code.types.Callees;
import dev.fencing.code.types.ExpressionTypes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Resolves the receivers of a method's calls from declarations alone, without evaluating the method. */
final class DeclaredTypes {
    private final MethodState body;
    private final ExpressionTypes types;
    private final ExpressionEvaluator evaluator;
    private final Callees callees;
    private final Map<String, WrittenType> declared = new HashMap<>();

    /** Variables whose type is inferred, or depends on the scope. */
    private final Set<String> uncertain = new HashSet<>();

    private final IdentityHashMap<Expression, Optional<String>> owners = new IdentityHashMap<>();
    private boolean hasLocalClass;

    DeclaredTypes(ProgramIndex module, Known in, Method method) {
        this.body = new MethodState(
                module, EnclosingMember.unchecked(in, Optional.of(method), Set.of()), new Receiver(Optional.empty()));
        this.evaluator = new ExpressionEvaluator(body, new FieldValues(module));
        this.types = evaluator.types();
        this.callees = evaluator.callees();
        body.variables().open();
        method.parameters().forEach(each -> declare(each.name(), each.type(), each.arguments(), each.span()));
        Trees.forEach(List.of(method), this::declare, this::declare);
    }

    /** Whether {@link #owner} is what evaluating the method would find. It is not if a type has to be inferred. */
    boolean resolves(Expression.Call call) {
        return !hasLocalClass
                && (owners.containsKey(call)
                        || call.receiver().map(Trees::expressionsIn).orElse(List.of()).stream()
                                .noneMatch(this::isInferred));
    }

    /** Returns the type on which a call is made; nothing if the sources and the class path do not say. */
    Optional<String> owner(Expression.Call call) {
        if (!owners.containsKey(call)) {
            List<Expression> parts = call.receiver().map(Trees::expressionsIn).orElse(List.of());
            // Backwards, so that receivers and arguments come before their calls.
            for (int i = parts.size() - 1; i >= 0; i--) {
                if (parts.get(i) instanceof Expression.Call inner) {
                    callees.learnType(inner, owners.computeIfAbsent(inner, key -> receiverType(inner)));
                }
            }
        }
        return owners.computeIfAbsent(call, key -> receiverType(call)).or(() -> callees.ownerOfItself(call));
    }

    List<Operation> operations(Expression.Call call) {
        return callees.operations(owner(call), call.name());
    }

    /** Whether the first argument may be a query builder's table, which identifies a builder of unknown type. */
    boolean mayTakeTable(Expression.Call call) {
        if (call.arguments().isEmpty()
                || (call.receiver().isPresent()
                        && owner(call).filter(callees::isKnown).isPresent())) {
            return false;
        }
        return Trees.expressionsIn(call.arguments().get(0)).stream()
                        .anyMatch(part -> isInferred(part) || part instanceof Expression.Call)
                || evaluator.model(QueryBuilderModel.class).takesTable(call);
    }

    private Optional<String> receiverType(Expression.Call call) {
        return call.receiver()
                .flatMap(each -> types.named(each).or(() -> types.of(each)))
                .or(() -> callees.statically(call));
    }

    private boolean isInferred(Expression part) {
        return part instanceof Expression.Lambda
                || part instanceof Expression.Reference
                || (part instanceof Expression.Name name && uncertain.contains(name.name()));
    }

    private void declare(Expression expression) {
        if (expression instanceof Expression.Lambda lambda) {
            lambda.parameters().forEach(each -> uncertain.add(each.name()));
        } else if (expression instanceof Expression.TypePattern pattern) {
            uncertain.add(pattern.name());
        }
        hasLocalClass |=
                expression instanceof Expression.New created && created.body().isPresent();
    }

    private void declare(Statement statement) {
        if (statement instanceof Statement.Local local) {
            declare(local.name(), local.type(), local.arguments(), local.span());
        } else if (statement instanceof Statement.Try attempt) {
            attempt.catches().forEach(each -> uncertain.add(each.name()));
        }
        hasLocalClass |= statement instanceof Statement.Declare;
    }

    private void declare(String name, String type, List<String> arguments, Span at) {
        WrittenType written = new WrittenType(type, arguments);
        WrittenType earlier = declared.put(name, written);
        boolean ambiguous = earlier == null
                ? types.of(new Expression.Name(at, name, Facts.NONE)).isPresent()
                : !earlier.equals(written);
        if (ambiguous || type.equals("var")) {
            uncertain.add(name);
        }
        body.variables()
                .declare(
                        name,
                        body.qualified(type),
                        arguments.stream().map(body::qualified).toList(),
                        at);
    }
}
