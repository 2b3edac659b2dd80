package dev.fencing.java.claims.methods;

import dev.fencing.java.claims.methods.ValueOnPath.Candidate;
import dev.fencing.java.claims.methods.ValueOnPath.Plain;
import dev.fencing.java.claims.methods.ValueOnPath.Range;
import dev.fencing.java.claims.steps.KeyNames;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.EmptyRows;
import dev.fencing.java.libraries.QueryResults;
import dev.fencing.java.program.types.Lambdas;
import dev.fencing.java.syntax.cfg.ControlFlowGraph;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates the calls and callbacks of a claim method. A path follows one element through a stream or an optional,
 * which is empty on that path once a filter has dropped the element.
 */
record ClaimCallbacks(WonClaims method) {

    /** Runs a callback once, with the value of the path as its input. */
    List<ClaimPath> run(Expression callback, ClaimPath path) {
        if (callback instanceof Expression.Lambda lambda) {
            ClaimPath entry = path;
            for (Parameter parameter : lambda.parameters()) {
                entry = entry.set(parameter.name(), path.value());
            }
            return new ClaimFlow(method).run(ControlFlowGraph.of(lambda.body()), entry);
        } else if (callback instanceof Expression.New created) {
            return created.body().stream()
                    .flatMap(type -> type.methods().stream())
                    .flatMap(each -> each.body().stream())
                    .flatMap(code -> new ClaimFlow(method).run(ControlFlowGraph.of(code), path).stream())
                    .collect(Collectors.collectingAndThen(
                            Collectors.toList(), all -> all.isEmpty() ? List.of(path) : all));
        } else if (callback instanceof Expression.Reference reference && Containers.stores(reference.name())) {
            return List.of(store(reference.target(), path.settled(), path));
        }
        return method.step(method.body().syntax().asCall(callback), path)
                .orElseGet(
                        () -> List.of(path.giving(method.property(callback, Trees.methodOf(callback), path.value()))));
    }

    List<ClaimPath> call(Expression.Call call, ClaimPath path) {
        List<ClaimPath> receivers =
                call.receiver().map(each -> method.evaluate(each, path)).orElse(List.of(path.giving(Plain.UNKNOWN)));
        return ClaimPath.then(
                receivers,
                each -> method.step(call, each)
                        .or(() -> method.helper(call, each))
                        .orElseGet(() -> call.receiver().isEmpty()
                                        || method.body().types().isStatic(call)
                                ? ofClass(call, each)
                                : ofObject(call, call.receiver().get(), each)));
    }

    private List<ClaimPath> ofClass(Expression.Call call, ClaimPath path) {
        ClaimExpressions expressions = new ClaimExpressions(method);
        List<Expression> arguments = call.arguments();
        String name = call.name();
        if (method.body().callees().hasBody(call) && !Callbacks.wraps(name)) {
            // The names below are those of libraries. A factory at most hands on the job that it is given.
            return unknown(call, path);
        } else if (arguments.isEmpty()) {
            return List.of(
                    path.giving(Callbacks.wraps(name) || name.startsWith("empty") ? Plain.EMPTY : Plain.UNKNOWN));
        } else if (Callbacks.asserts(name)) {
            return expressions.choose(arguments.get(0), path, List::of, any -> List.of());
        } else if (name.equals("equals")) {
            return expressions.compare(arguments, path, ValueOnPath::equalTo);
        } else if (Containers.returnsArgument(name)
                || (arguments.size() == 1 && Callbacks.flow(name) == Callbacks.Flow.KEEP)) {
            return expressions.fold(
                    arguments.subList(0, 1), path, (any, value) -> value.is(Plain.NULL) ? Plain.EMPTY : value);
        }
        return unknown(call, path);
    }

    private List<ClaimPath> ofObject(Expression.Call call, Expression receiver, ClaimPath path) {
        ClaimExpressions expressions = new ClaimExpressions(method);
        List<Expression> arguments = call.arguments();
        ValueOnPath value = path.value();
        String name = call.name();
        if (name.equals("isEmpty") || name.equals("isPresent")) {
            ValueOnPath ifEmpty = ValueOnPath.of(name.equals("isEmpty"));
            return expressions.ifEmpty(receiver, path, ifEmpty, ifEmpty.negated());
        } else if (name.equals("size")) {
            return expressions.ifEmpty(receiver, path, Range.ZERO, method.sizeOf(receiver));
        } else if (name.equals("equals")) {
            return expressions.fold(arguments, path, ValueOnPath::equalTo);
        } else if (Containers.stores(name) || (Containers.mutates(name) && name.startsWith("set"))) {
            return ClaimPath.map(
                    arguments.size() == 1
                            ? method.evaluate(arguments.get(0), path)
                            : unknown(call, path.giving(Plain.UNKNOWN)),
                    each -> store(
                            receiver,
                            arguments.size() == 1 ? method.kept(arguments.get(0), each) : each.settled(),
                            each));
        } else if (Containers.hasFallback(name) || name.equals("or")) {
            // The fallback may be taken whatever the receiver holds, unless a claim has just returned it.
            List<ClaimPath> paths = new ArrayList<>(
                    value.is(Plain.WON) ? List.of() : expressions.fold(arguments, path, (any, fallback) -> fallback));
            if (!value.is(Plain.EMPTY)) {
                paths.add(path.giving(value.element()));
            }
            return paths;
        } else if (value.is(Plain.EMPTY)) {
            return ofEmpty(call, path);
        } else if (arguments.size() == 1
                && Lambdas.isClosure(arguments.get(0))
                && Callbacks.flow(name) != Callbacks.Flow.KEEP) {
            return visit(call, receiver, path);
        } else if (Containers.returnsElement(name, arguments.size())
                || QueryResults.readsColumn(name)
                || name.matches("find(First|Any)")) {
            return ClaimPath.map(
                    unknown(call, path.giving(value.element())),
                    each -> value.is(Plain.UNKNOWN) ? each : each.giving(value.element()));
        } else if (Callbacks.flow(name) == Callbacks.Flow.SUM && value instanceof Range count) {
            return List.of(path.giving(new Range(count.least(), Long.MAX_VALUE, count.isShort())));
        } else if (!value.is(Plain.UNKNOWN)
                && (Callbacks.flow(name) == Callbacks.Flow.KEEP
                        || QueryResults.unwraps(name)
                        || name.equals("limit"))) {
            return List.of(path);
        }
        return arguments.isEmpty() ? List.of(path.giving(method.property(call, name, value))) : unknown(call, path);
    }

    private List<ClaimPath> ofEmpty(Expression.Call call, ClaimPath path) {
        String name = call.name();
        if (EmptyRows.requiresRow(name)
                || (name.equals("get")
                        && !method.typeOf(call.receiver().orElse(call)).endsWith("Map"))) {
            return List.of();
        } else if (Callbacks.advancesCursor(name) || name.equals("contains")) {
            return List.of(path.giving(Plain.FALSE));
        }
        return EmptyRows.staysEmpty(name) || Callbacks.flow(name) != Callbacks.Flow.UNKNOWN || name.equals("limit")
                ? List.of(path)
                : unknown(call, path);
    }

    private List<ClaimPath> visit(Expression.Call call, Expression receiver, ClaimPath path) {
        Expression callback = call.arguments().get(0);
        boolean claims = method.claimIn(callback.span()).isPresent();
        ValueOnPath all = path.value();
        boolean isStream = method.body()
                .syntax()
                .pipeline(call)
                .anyMatch(stage -> stage.name().equals("stream"));
        List<ClaimPath> visited = run(callback, (claims ? path.unclaimed() : path).giving(all.element()));
        return ClaimPath.then(visited, each -> {
            ValueOnPath kept = claims && each.hasWon() ? Plain.WON : all;
            if (call.name().equals("removeIf")) {
                return List.of(each.set(Trees.nameOf(receiver), each.value().mayBe(false) ? kept : Plain.EMPTY));
            } else if (call.name().endsWith("Match")) {
                // One element decides allMatch only by failing, and the other two only by matching.
                boolean decides = each.value().is(ValueOnPath.of(!call.name().equals("allMatch")));
                return List.of(each.giving(decides ? ValueOnPath.of(call.name().equals("anyMatch")) : Plain.UNKNOWN));
            }
            return switch (Callbacks.flow(call.name())) {
                case FILTER ->
                    Stream.of(true, false)
                            .filter(each.value()::mayBe)
                            .map(passes ->
                                    (claims && isStream ? each.partly() : each).giving(passes ? kept : Plain.EMPTY))
                            .toList();
                case PEEK -> List.of(each.giving(kept));
                case CONSUME -> List.of(claims ? method.claimedAll(receiver, each.nextElement()) : each.nextElement());
                default ->
                    List.of(each.giving(
                            claims
                                    ? each.settled()
                                    : each.value().isUnproved() ? each.value().with(all) : each.value()));
            };
        });
    }

    private ClaimPath store(Expression container, ValueOnPath element, ClaimPath path) {
        String name = Trees.nameOf(container);
        ValueOnPath old = path.get(name);
        boolean onlyWon = element.is(Plain.WON) && (old.is(Plain.EMPTY) || old.is(Plain.WON));
        ValueOnPath added =
                element.is(Candidate.ONE) && KeyNames.isCollection(method.typeOf(container)) ? Candidate.LAST : element;
        return element.is(Plain.EMPTY)
                ? path
                : path.set(name, onlyWon ? Plain.WON : old.with(added)).giving(old.with(element));
    }

    /** The result may contain any operand, and the callee may fill an empty collection. */
    private List<ClaimPath> unknown(Expression.Call call, ClaimPath path) {
        ClaimPath start = path.giving(path.value().with(Plain.UNKNOWN));
        if (!method.logs(call)) {
            for (Expression argument : call.arguments()) {
                start = path.get(Trees.nameOf(argument)).is(Plain.EMPTY)
                        ? start.set(Trees.nameOf(argument), Plain.UNKNOWN)
                        : start;
            }
        }
        // A helper that runs the claim in a callback, such as a template, returns the result of that callback.
        return call.arguments().stream()
                .filter(each ->
                        Lambdas.isClosure(each) && method.claimIn(each.span()).isPresent())
                .findFirst()
                .map(callback -> run(callback, path.giving(Plain.UNKNOWN)))
                .orElse(new ClaimExpressions(method).fold(call.arguments(), start, ValueOnPath::with));
    }
}
