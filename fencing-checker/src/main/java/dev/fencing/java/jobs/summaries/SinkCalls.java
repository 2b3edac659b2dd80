package dev.fencing.java.jobs.summaries;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.evaluation.EpochFields;
import dev.fencing.java.flow.evaluation.ExpressionEvaluator;
import dev.fencing.java.flow.evaluation.FieldValues;
import dev.fencing.java.flow.models.builders.QueryBuilderModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.values.Callee;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Recognises the calls into libraries and class files that may write, or that may take a claim. */
final class SinkCalls {
    private final ProgramIndex module;
    private final MethodSummaries summaries;
    private final Map<String, Map<String, Map<Integer, Boolean>>> typed = new HashMap<>();
    private final Map<String, List<Operation>> sinksByName = new HashMap<>();

    SinkCalls(ProgramIndex module, MethodSummaries summaries) {
        this.module = module;
        this.summaries = summaries;
    }

    /** Decides by the type that declares the method, or by the name alone if the type is not known. */
    boolean matches(Optional<String> owner, String method, int arguments) {
        if (owner.isEmpty()) {
            return !sinks(method).isEmpty() || matchesAnyOwner(method);
        }
        return typed.computeIfAbsent(owner.get(), key -> new HashMap<>())
                .computeIfAbsent(method, key -> new HashMap<>())
                .computeIfAbsent(arguments, key -> matchesOn(owner.get(), method, arguments));
    }

    /** Whether a call that matches by its name still does, given the declared type of its receiver. */
    boolean matches(Expression.Call call, MethodState body) {
        Optional<String> owner = body.callees().ownerOrSelf(call);
        return matchesAnyOwner(call.name())
                || (sinks(call.name()).stream().anyMatch(Operation.Builds.class::isInstance)
                        && mayTakeTable(call, body))
                || body.callees().operations(call).stream().anyMatch(Operation::isSink)
                || (owner.isPresent()
                        && matches(owner, call.name(), call.arguments().size()));
    }

    /** Whether some constructor of a type may match. Only those in class files depend on the number of arguments. */
    boolean matchesConstructor(String owner) {
        return matches(Optional.of(owner), "<init>", 0)
                || module.hasSupertype(
                        owner,
                        type -> !type.startsWith("java.")
                                && module.type(type).isEmpty()
                                && module.classPath().signature(type).isPresent());
    }

    private boolean matchesAnyOwner(String method) {
        return wrapsEntityWrite(method) || module.classPath().mayUseFencing(method);
    }

    private boolean wrapsEntityWrite(String method) {
        return LibraryTypes.isWrapped(method) && !Entities.of(module).all().isEmpty();
    }

    private List<Operation> sinks(String method) {
        return sinksByName.computeIfAbsent(method, Libraries.ALL::sinksNamed);
    }

    private boolean matchesOn(String owner, String method, int arguments) {
        for (String type : module.withSupertypes(owner)) {
            for (Operation operation : Libraries.ALL.operations(type, method)) {
                if (operation.isSink()) {
                    return true;
                }
            }
            Optional<Known> source = module.type(type);
            if (source.isPresent()) {
                if (takesClaim(source.get(), method)) {
                    return true;
                }
            } else if (!type.startsWith("java.")) {
                for (Callee callee : module.classPath().methods(type, method, arguments)) {
                    if (callee.answers()
                            || callee.signals()
                            || !callee.texts().isEmpty()
                            || LibraryTypes.isStatementBuilder(callee.result())
                            || summaries.takesClaim(callee)) {
                        return true;
                    }
                }
            }
        }
        return !owner.startsWith("java.") && wrapsEntityWrite(method);
    }

    /** Demand knows the relevant methods of the sources by name, except those that take a claim in a compiled type. */
    private boolean takesClaim(Known in, String name) {
        for (Method method : module.methods().of(in, name)) {
            for (Parameter parameter : method.parameters()) {
                String type = module.qualified(parameter.type(), in);
                if (module.type(type).isEmpty() && EpochFields.of(module).holdsClaim(type)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the first argument may be a query builder's table, which identifies a builder of unknown type. */
    private boolean mayTakeTable(Expression.Call call, MethodState body) {
        return body.callees().owner(call).filter(body.callees()::isKnown).isEmpty()
                && (call.arguments().stream()
                                .limit(1)
                                .anyMatch(
                                        each -> body.syntax().initialValue(each).isPresent()
                                                && body.types()
                                                        .of(each)
                                                        .flatMap(module::type)
                                                        .isEmpty())
                        || Budget.separately(() -> new ExpressionEvaluator(body, new FieldValues(module))
                                        .model(QueryBuilderModel.class)
                                        .takesTable(call))
                                .orElse(true));
    }
}
