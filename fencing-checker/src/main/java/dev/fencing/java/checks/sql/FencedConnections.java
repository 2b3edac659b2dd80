package dev.fencing.java.checks.sql;

import dev.fencing.java.libraries.ConnectionWrappers;
import dev.fencing.java.libraries.FencingRuntime;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.types.BodyTypes;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.scope.LocalVariable;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the calls in a file that execute on the connection of a {@code FencedTransaction}.
 *
 * <p>The analysis is flow-insensitive: a local variable, or a parameter of a private method, holds that connection only
 * if every value assigned or passed to it does. A field never does.
 */
final class FencedConnections {

    private static final Object UNKNOWN = new Object();

    private final BodySyntax scopes;
    private final IdentityHashMap<Expression, BodyTypes> bodies = new IdentityHashMap<>();

    /** Edges that preserve a value. */
    private final FlowGraph aliases = new FlowGraph();

    /** The same, plus edges from a connection to the statements and wrappers that are created from it. */
    private final FlowGraph derivations = new FlowGraph();

    private final Set<Span> fenced = new HashSet<>();
    private final List<Span> commits = new ArrayList<>();

    FencedConnections(ProgramIndex module, SourceFile file) {
        this.scopes = new BodySyntax(file.types());
        for (Member member : module.mentions().members(file)) {
            BodyTypes types = BodyTypes.in(module, member);
            types.syntax().expressions().forEach(each -> bodies.put(each, types));
        }
        List<Expression.Call> calls = scopes.nodes(Expression.Call.class).toList();
        scopes.variables().forEach(this::connect);
        scopes.expressions().forEach(this::connect);
        connectParameters(calls);

        List<Expression.Call> sources = calls.stream()
                .filter(call -> call.name().equals("connection")
                        && call.receiver().filter(this::isHandle).isPresent())
                .toList();
        Set<Object> connections = aliases.mustComeFrom(sources);
        Set<Object> derived = derivations.mustComeFrom(sources);
        Set<Object> possible = derivations.mayComeFrom(sources);
        Set<String> ignoring = methodsWithout(calls.stream()
                .filter(call -> call.receiver().filter(possible::contains).isPresent()
                        || call.arguments().stream().anyMatch(each -> possible.contains(each) || isHandle(each))));
        Set<Object> executed = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Expression.Call call : calls) {
            boolean local = call.receiver().stream()
                    .allMatch(each ->
                            each instanceof Expression.Name name && name.name().equals("this"));
            // A method that receives SQL with the connection is trusted to use it, unless its body shows otherwise.
            boolean passed = !(local && ignoring.contains(call.name()))
                    && call.arguments().stream().anyMatch(each -> connections.contains(each) || isHandle(each));
            if (passed || derived.contains(call) || opensTransaction(call)) {
                fenced.add(call.span());
                // A nested call has a receiver of its own.
                call.arguments().stream()
                        .filter(each -> !(each instanceof Expression.Call))
                        .forEach(each -> fenced.add(each.span()));
            }
            if (passed && call.name().equals("execute")) {
                executed.add(Trees.root(call));
            }
            if (call.receiver().filter(possible::contains).isPresent() && commits(call)) {
                commits.add(call.span());
            }
        }
        for (Expression each : scopes.expressions()) {
            if (each instanceof Expression.Reference reference
                    && possible.contains(reference.target())
                    && ConnectionWrappers.commits(reference.name())) {
                commits.add(each.span());
            }
        }
        addStatementConstants(executed);
    }

    /** Whether the call or argument at this position is executed in a fenced transaction. */
    boolean isFenced(Span at) {
        return fenced.contains(at);
    }

    /** Returns the calls that may commit a fenced transaction before its claim is checked. */
    List<Span> commits() {
        return List.copyOf(commits);
    }

    /** Returns the names of the methods in the file of which no overload contains any of these calls. */
    private Set<String> methodsWithout(Stream<Expression.Call> calls) {
        NavigableSet<Integer> positions =
                calls.map(call -> call.span().start()).collect(Collectors.toCollection(TreeSet::new));
        Set<String> names = scopes.nodes(Method.class)
                .filter(method -> method.body().isPresent())
                .map(Method::name)
                .collect(Collectors.toCollection(HashSet::new));
        scopes.nodes(Method.class)
                .filter(method -> !positions
                        .subSet(method.span().start(), method.span().end())
                        .isEmpty())
                .forEach(method -> names.remove(method.name()));
        return names;
    }

    private static boolean commits(Expression.Call call) {
        return ConnectionWrappers.commits(call.name())
                || (call.name().equals("setAutoCommit")
                        && !call.arguments().stream().allMatch(each -> Trees.isLiteral(each, "false")));
    }

    private void connect(LocalVariable variable) {
        if (variable.declaration() instanceof Field) {
            alias(UNKNOWN, variable.declaration());
        }
        scopes.sources().assigned(variable).stream()
                .filter(value -> !Trees.isLiteral(value, "null"))
                .forEach(value -> alias(value, variable.declaration()));
        // The element that a loop visits is not among the expressions of the file.
        variable.initialValue()
                .filter(value -> scopes.container(value).isEmpty())
                .ifPresent(this::connect);
    }

    private void connect(Expression expression) {
        scopes.variable(expression).ifPresent(variable -> alias(variable.declaration(), expression));
        List<Expression> same = scopes.sources().operands(expression);
        if (!same.isEmpty()) {
            same.stream().filter(each -> !Trees.isLiteral(each, "null")).forEach(each -> alias(each, expression));
        } else if (expression instanceof Expression.Lambda lambda) {
            lambda.parameters().forEach(parameter -> alias(UNKNOWN, parameter));
        } else if (expression instanceof Expression.New created) {
            wrapped(created, "<init>", created.arguments()).ifPresent(from -> derivations.add(from, created));
        } else if (expression instanceof Expression.Call call) {
            reconfigured(call)
                    .or(() -> wrapped(call, call.name(), call.arguments()))
                    .or(() -> call.receiver().filter(each -> !Trees.isThis(each)))
                    .ifPresent(from -> derivations.add(from, call));
        }
    }

    private Optional<Expression> wrapped(Expression call, String method, List<Expression> arguments) {
        return arguments.stream().findFirst().filter(first -> ConnectionWrappers.wraps(owner(call), method));
    }

    /** A shared configuration that is changed in place may be changed again by another thread. */
    private Optional<Object> reconfigured(Expression.Call call) {
        return call.arguments().stream()
                .findFirst()
                .filter(first -> ConnectionWrappers.reconfigures(owner(call), call.name(), typeOfSetting(first)))
                .map(first ->
                        call.name().equals("derive") || Trees.root(call) instanceof Expression.New ? first : UNKNOWN);
    }

    /** Returns the type of an argument, also for a constant of an enum, or a chain of setters, that has no source. */
    private String typeOfSetting(Expression argument) {
        Expression root = Trees.root(argument);
        return types(argument)
                .flatMap(types -> types.of(argument)
                        .or(() -> root instanceof Expression.Select constant
                                ? types.named(constant.target())
                                : types.of(root).filter(any -> root instanceof Expression.New)))
                .orElse("");
    }

    /** Calls are matched by name and arity. That may add call sites, but never loses one. */
    private void connectParameters(List<Expression.Call> calls) {
        Map<String, List<Expression.Call>> byName =
                calls.stream().collect(Collectors.groupingBy(Expression.Call::name));
        Set<String> referenced = scopes.nodes(Expression.Reference.class)
                .map(Expression.Reference::name)
                .collect(Collectors.toSet());
        for (Method method : scopes.nodes(Method.class).toList()) {
            List<Parameter> parameters = method.parameters();
            if (!method.isPrivate() || method.name().equals("<init>") || referenced.contains(method.name())) {
                parameters.forEach(parameter -> alias(UNKNOWN, parameter));
            }
            boolean varargs = parameters.stream().anyMatch(Parameter::many);
            int fixed = parameters.size() - (varargs ? 1 : 0);
            for (Expression.Call call : byName.getOrDefault(method.name(), List.of())) {
                if (varargs
                        ? call.arguments().size() >= fixed
                        : call.arguments().size() == fixed) {
                    if (call.receiver().map(Trees::isThis).orElse(true)) {
                        connectResult(method, call);
                    }
                    for (int i = 0; i < fixed; i++) {
                        alias(call.arguments().get(i), parameters.get(i));
                    }
                }
            }
        }
    }

    /** The SQL of a {@code FencedStatement} is checked at its declaration, and is fenced if every use of it is. */
    private void addStatementConstants(Set<Object> executed) {
        IdentityHashMap<LocalVariable, Boolean> always = new IdentityHashMap<>();
        for (Expression use : scopes.expressions()) {
            scopes.variable(use)
                    .ifPresent(variable -> always.merge(variable, executed.contains(use), Boolean::logicalAnd));
        }
        Set<String> selected = scopes.expressions().stream()
                .filter(each -> each instanceof Expression.Select
                        && scopes.variable(each).isEmpty())
                .map(each -> ((Expression.Select) each).name())
                .collect(Collectors.toSet());
        always.forEach((variable, fencedUses) -> {
            boolean allUsesSeen = variable.declaration() instanceof Statement.Local
                    || (variable.declaration() instanceof Field field
                            && field.isPrivate()
                            && !selected.contains(field.name()));
            if (fencedUses
                    && allUsesSeen
                    && variable.initialValue().orElse(null) instanceof Expression.Call factory
                    && owner(factory).equals(FencingRuntime.STATEMENT)) {
                factory.arguments().forEach(each -> fenced.add(each.span()));
            }
        });
    }

    /** A method that is not private may be overridden, so its result is unknown. */
    private void connectResult(Method method, Expression.Call call) {
        if (!method.isPrivate()) {
            alias(UNKNOWN, call);
            return;
        }
        Trees.forEachStatement(method, statement -> {
            if (statement instanceof Statement.Return result) {
                result.value().ifPresent(value -> alias(value, call));
            }
        });
    }

    private void alias(Object from, Object to) {
        aliases.add(from, to);
        derivations.add(from, to);
    }

    private boolean isHandle(Expression value) {
        return types(value)
                .flatMap(types -> types.of(value))
                .filter(FencingRuntime.TRANSACTION::equals)
                .isPresent();
    }

    private boolean opensTransaction(Expression.Call call) {
        return types(call)
                .filter(types ->
                        types.callees().operations(call).contains(new Operation.Passes(FencingRuntime.TRANSACTION)))
                .isPresent();
    }

    private String owner(Expression call) {
        return types(call)
                .map(types -> types.callees().receiverType(types.syntax().asCall(call)))
                .orElse("");
    }

    private Optional<BodyTypes> types(Expression code) {
        return Optional.ofNullable(bodies.get(code));
    }
}
