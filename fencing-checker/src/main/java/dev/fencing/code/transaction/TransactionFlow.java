package dev.fencing.code.transaction;

import dev.fencing.code.library.ConnectionWrappers;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.transaction.FileScopes.Variable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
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
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the calls in a file that execute on the connection of a {@code FencedTransaction}.
 *
 * <p>The analysis is flow-insensitive: a local variable, or a parameter of a private method, holds that connection only
 * if every value assigned or passed to it does. A field never does.
 */
public final class TransactionFlow {

    private static final Object UNKNOWN = new Object();

    private final FileScopes scopes;
    private final Function<Expression, List<String>> owners;

    /** Edges that preserve a value. */
    private final FlowGraph aliases = new FlowGraph();

    /** The same, plus edges from a connection to the statements and wrappers that are created from it. */
    private final FlowGraph derivations = new FlowGraph();

    private final Set<Span> fenced = new HashSet<>();
    private final List<Span> commits = new ArrayList<>();

    /**
     * Analyses a file.
     *
     * @param owners returns the types that may declare the method or constructor that an expression calls
     * @param qualify returns the qualified name of a type as it is written in the file
     */
    public TransactionFlow(SourceFile file, Function<Expression, List<String>> owners, UnaryOperator<String> qualify) {
        this.scopes = new FileScopes(file);
        this.owners = owners;
        Handles handles = new Handles(scopes, qualify);
        List<Expression.Call> calls = scopes.expressions().stream()
                .filter(Expression.Call.class::isInstance)
                .map(Expression.Call.class::cast)
                .toList();
        scopes.variables().forEach(this::connect);
        scopes.expressions().forEach(this::connect);
        connectParameters(calls);

        List<Expression.Call> sources = calls.stream()
                .filter(call -> call.name().equals("connection")
                        && call.receiver().filter(handles::isHandle).isPresent())
                .toList();
        Set<Object> connections = aliases.mustComeFrom(sources);
        Set<Object> derived = derivations.mustComeFrom(sources);
        Set<Object> possible = derivations.mayComeFrom(sources);
        Set<String> ignoring = methodsWithout(calls.stream()
                .filter(call -> call.receiver().filter(possible::contains).isPresent()
                        || call.arguments().stream()
                                .anyMatch(each -> possible.contains(each) || handles.isHandle(each))));
        Set<Object> executed = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Expression.Call call : calls) {
            boolean local = call.receiver().stream()
                    .allMatch(each ->
                            each instanceof Expression.Name name && name.name().equals("this"));
            // A method that receives SQL with the connection is trusted to use it, unless its body shows otherwise.
            boolean passed = !(local && ignoring.contains(call.name()))
                    && call.arguments().stream().anyMatch(each -> connections.contains(each) || handles.isHandle(each));
            if (passed || derived.contains(call) || handles.opensTransaction(call)) {
                fenced.add(call.span());
                // A nested call has a receiver of its own.
                call.arguments().stream()
                        .filter(each -> !(each instanceof Expression.Call))
                        .forEach(each -> fenced.add(each.span()));
            }
            if (passed && call.name().equals("execute")) {
                executed.add(root(call));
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
    public boolean isFenced(Span at) {
        return fenced.contains(at);
    }

    /** Returns the calls that may commit a fenced transaction before its claim is checked. */
    public List<Span> commits() {
        return List.copyOf(commits);
    }

    /** Returns the names of the methods in the file of which no overload contains any of these calls. */
    private Set<String> methodsWithout(Stream<Expression.Call> calls) {
        NavigableSet<Integer> positions =
                calls.map(call -> call.span().start()).collect(Collectors.toCollection(TreeSet::new));
        Set<String> names = scopes.methods().stream()
                .filter(method -> method.body().isPresent())
                .map(Method::name)
                .collect(Collectors.toCollection(HashSet::new));
        scopes.methods().stream()
                .filter(method -> !positions
                        .subSet(method.span().start(), method.span().end())
                        .isEmpty())
                .forEach(method -> names.remove(method.name()));
        return names;
    }

    private static boolean commits(Expression.Call call) {
        return ConnectionWrappers.commits(call.name())
                || (call.name().equals("setAutoCommit")
                        && !call.arguments().stream().allMatch(each -> isLiteral(each, "false")));
    }

    private void connect(Variable variable) {
        if (variable.declaration() instanceof Field) {
            alias(UNKNOWN, variable.declaration());
        }
        variable.initializer().ifPresent(value -> assign(value, variable));
    }

    private void connect(Expression expression) {
        scopes.variable(expression).ifPresent(variable -> alias(variable.declaration(), expression));
        if (expression instanceof Expression.Assignment assignment) {
            scopes.variable(assignment.target()).ifPresent(variable -> assign(assignment.value(), variable));
        } else if (expression instanceof Expression.Cast cast) {
            alias(cast.value(), cast);
        } else if (expression instanceof Expression.Conditional conditional) {
            alias(conditional.whenTrue(), conditional);
            alias(conditional.whenFalse(), conditional);
        } else if (expression instanceof Expression.Lambda lambda) {
            lambda.parameters().forEach(parameter -> alias(UNKNOWN, parameter));
        } else if (expression instanceof Expression.New created) {
            wrapped(created, "<init>", created.arguments()).ifPresent(from -> derivations.add(from, created));
        } else if (expression instanceof Expression.Call call) {
            wrapped(call, call.name(), call.arguments())
                    .or(call::receiver)
                    .ifPresent(from -> derivations.add(from, call));
        }
    }

    private Optional<Expression> wrapped(Expression call, String method, List<Expression> arguments) {
        return arguments.stream()
                .findFirst()
                .filter(first -> owners.apply(call).stream().anyMatch(type -> ConnectionWrappers.wraps(type, method)));
    }

    /** Calls are matched by name and arity. That may add call sites, but never loses one. */
    private void connectParameters(List<Expression.Call> calls) {
        Map<String, List<Expression.Call>> byName =
                calls.stream().collect(Collectors.groupingBy(Expression.Call::name));
        Set<String> referenced = scopes.expressions().stream()
                .filter(Expression.Reference.class::isInstance)
                .map(each -> ((Expression.Reference) each).name())
                .collect(Collectors.toSet());
        for (Method method : scopes.methods()) {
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
                    if (call.receiver().isEmpty()) {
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
        IdentityHashMap<Variable, Boolean> always = new IdentityHashMap<>();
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
                    && variable.initializer().orElse(null) instanceof Expression.Call factory
                    && owners.apply(factory).contains(FencingRuntime.STATEMENT)) {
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

    private static Expression root(Expression.Call chain) {
        Expression root = chain;
        while (root instanceof Expression.Call call && call.receiver().isPresent()) {
            root = call.receiver().get();
        }
        return root;
    }

    private void assign(Expression value, Variable variable) {
        if (!isLiteral(value, "null")) {
            alias(value, variable.declaration());
        }
    }

    private void alias(Object from, Object to) {
        aliases.add(from, to);
        derivations.add(from, to);
    }

    private static boolean isLiteral(Expression expression, String literal) {
        return expression instanceof Expression.Value value && value.asWritten().equals(literal);
    }
}
