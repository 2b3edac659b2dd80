package dev.fencing.java.syntax.scope;

import dev.fencing.java.libraries.Containers;
import dev.fencing.java.syntax.scope.NameBinder.Context;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.syntax.tree.TypeDeclaration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Indexes the syntax of a member. Method references and object creations are also presented as calls. */
public final class BodySyntax {
    /** The name under which a constructor is called. */
    public static final String CONSTRUCTOR = "<init>";

    final Predicate<Expression.Call> computesResult;

    private final NameBinder scopes;
    private final IdentityHashMap<LocalVariable, Expression> reassigned = new IdentityHashMap<>();
    private final List<Expression> expressions = new ArrayList<>();
    private final List<Expression.Call> calls = new ArrayList<>();
    private final Map<String, TypeDeclaration> localTypes = new HashMap<>();
    private final Map<String, Optional<Expression>> getters = new HashMap<>();
    private final IdentityHashMap<Expression, Expression.Call> asCall = new IdentityHashMap<>();
    private final IdentityHashMap<Object, List<Expression>> uses = new IdentityHashMap<>();
    private final IdentityHashMap<Object, List<Expression>> results = new IdentityHashMap<>();

    /** Indexes methods, fields or types. The fields among them count as variables. */
    public BodySyntax(List<?> roots) {
        this(roots, call -> false);
    }

    /** {@code computesResult} selects the calls whose source code shows that they do not just return an argument. */
    public BodySyntax(List<?> roots, Predicate<Expression.Call> computesResult) {
        this.computesResult = computesResult;
        scopes = new NameBinder(roots);
        for (Object node : scopes.nodes) {
            if (node instanceof Expression each) {
                expressions.add(each);
                Trees.changedBy(each).flatMap(this::variable).ifPresent(found -> reassigned.put(found, each));
                variable(each).ifPresent(found -> add(uses, found.declaration(), each));
                if (each instanceof Expression.Call
                        || each instanceof Expression.New
                        || each instanceof Expression.Reference) {
                    calls.add(asCall(each));
                }
            } else if (node instanceof Statement.Return exit) {
                exit.value().ifPresent(value -> add(results, function(exit).orElse(exit), value));
            } else if (node instanceof Statement.Yield exit) {
                Object owner = exit;
                while (!(owner instanceof Expression.Switch) && container(owner).isPresent()) {
                    owner = container(owner).get();
                }
                add(results, owner, exit.value());
            } else if (node instanceof Method method && method.parameters().isEmpty()) {
                // Two classes of a file may have a method of this name, and then neither counts.
                getters.merge(
                        method.name(),
                        Trees.onlyResult(method)
                                .filter(each -> variable(each)
                                        .filter(found -> found.declaration() instanceof Field)
                                        .isPresent()),
                        (one, other) -> Optional.empty());
            } else if (node instanceof Statement.Declare local) {
                localTypes.put(local.type().name(), local.type());
            }
        }
    }

    /** Returns all expressions in source order, each before its operands. */
    public List<Expression> expressions() {
        return expressions;
    }

    public List<Expression.Call> calls() {
        return calls;
    }

    public <T> Stream<T> nodes(Class<T> kind) {
        return scopes.nodes.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** Returns all variables, each after those on which its initializer depends. */
    public List<LocalVariable> variables() {
        return scopes.variables;
    }

    /** Returns the variable that {@code name} or {@code this.name} refers to. */
    public Optional<LocalVariable> variable(Expression name) {
        return name instanceof Expression.TypePattern
                ? Optional.empty()
                : Optional.ofNullable(scopes.bindings.get(name));
    }

    public LocalVariable declaredBy(Object declaration) {
        return Optional.ofNullable(scopes.bindings.get(declaration))
                .or(() -> LocalVariable.of(declaration, null))
                .orElseThrow();
    }

    public List<Expression> uses(Object declaration) {
        return uses.getOrDefault(declaration, List.of());
    }

    /** Returns all uses of the variable that an expression names, if it names one. */
    public Stream<Expression> usesOf(Expression name) {
        return variable(name).stream().flatMap(variable -> uses(variable.declaration()).stream());
    }

    /** Returns the call of which an expression is the receiver. */
    public Optional<Expression.Call> calledOn(Expression value) {
        return consumer(value).isEmpty() && parent(value).orElse(null) instanceof Expression.Call call
                ? Optional.of(call)
                : Optional.empty();
    }

    public Expression.Call lastOfChain(Expression.Call first) {
        Expression.Call last = first;
        while (consumer(last).isEmpty() && parent(last).orElse(null) instanceof Expression.Call next) {
            last = next;
        }
        return last;
    }

    /**
     * Returns the calls of a chain in their order, with those before a variable that only holds its unfinished
     * beginning.
     */
    public List<Expression.Call> steps(Expression.Call last) {
        List<Expression.Call> steps = new ArrayList<>(Trees.chain(last));
        Expression root = Trees.root(last);
        while (isOnlyUse(root)
                && initialValue(root).orElse(null) instanceof Expression.Call earlier
                && earlier.span().end() <= root.span().start()
                && !Containers.collects(earlier.name())) {
            steps.addAll(0, Trees.chain(earlier));
            root = Trees.root(earlier);
        }
        return steps;
    }

    /**
     * Returns the call that continues a chain at once: in the same expression, or through a variable at the start of
     * the next statement.
     */
    private Optional<Expression.Call> nextStep(Expression.Call step) {
        Statement.Local local =
                initialized(step).filter(each -> uses(each).size() == 1).orElse(null);
        if (local == null
                || Containers.collects(step.name())
                || !(container(local).orElse(null) instanceof Statement.Block block)) {
            return calledOn(step);
        }
        int next = position(block.statements(), local) + 1;
        return calledOn(uses(local).get(0))
                .filter(call -> container(lastOfChain(call))
                        .filter(user -> !(user instanceof Statement.Loop) && position(block.statements(), user) == next)
                        .isPresent());
    }

    /** Returns the calls that continue a chain without other code in between. */
    public Stream<Expression.Call> laterSteps(Expression.Call step) {
        return Stream.iterate(nextStep(step), Optional::isPresent, each -> each.flatMap(this::nextStep))
                .map(Optional::orElseThrow);
    }

    /** Whether an expression is no variable, or is the only use of one. */
    public boolean isOnlyUse(Expression name) {
        return variable(name)
                .filter(each -> uses(each.declaration()).size() > 1)
                .isEmpty();
    }

    /** Returns the assignment, increment or decrement that changes an expression. */
    public Optional<Expression> change(Expression target) {
        return container(target).orElse(null) instanceof Expression change
                        && position(Trees.changedBy(change).stream().toList(), target) == 0
                ? Optional.of(change)
                : Optional.empty();
    }

    /** Whether a declaration, or the variable that a name refers to, is assigned anywhere but in its initializer. */
    public boolean isReassigned(Object node) {
        return reassigned.containsKey(scopes.bindings.get(node));
    }

    /** Returns the node that directly contains another. */
    public Optional<Object> container(Object node) {
        return Optional.ofNullable(context(node).parent());
    }

    /**
     * Returns the call, field access, array access or cast that an expression is an operand of, or the assignment to
     * it.
     */
    public Optional<Expression> parent(Expression operand) {
        Object parent = context(operand).parent();
        boolean uses = parent instanceof Expression.Call
                || parent instanceof Expression.Cast
                || parent instanceof Expression.Select
                || ((parent instanceof Expression.Element || parent instanceof Expression.Assignment)
                        && position(Trees.children(parent), operand) == 0);
        return uses ? Optional.ofNullable((Expression) parent) : Optional.empty();
    }

    /** Returns the uses of the local variable to which a value is assigned. */
    public List<Expression> usesOfCopy(Expression value) {
        return context(value).parent() instanceof Expression.Assignment copy
                        && parent(value).isEmpty()
                ? variable(copy.target())
                        .map(alias -> uses(alias.declaration()))
                        .orElse(List.of())
                : List.of();
    }

    /** Returns the call to which an expression is passed. */
    public Optional<Expression.Call> consumer(Expression argument) {
        return context(argument).parent() instanceof Expression.Call call && position(call.arguments(), argument) >= 0
                ? Optional.of(call)
                : Optional.empty();
    }

    /** Whether an expression may stand before a dot or {@code ::}, where alone it can name a class. */
    public boolean isQualifier(Expression name) {
        Object parent = context(name).parent();
        return parent == null
                || parent instanceof Expression.Select
                || parent instanceof Expression.Reference
                || (parent instanceof Expression.Call && consumer(name).isEmpty());
    }

    /** Returns the local variable that an expression initializes. */
    public Optional<Statement.Local> initialized(Expression value) {
        return context(value).parent() instanceof Statement.Local local ? Optional.of(local) : Optional.empty();
    }

    /** Returns an expression, and then the uses of the local variable that it initializes. */
    public Stream<Expression> withUses(Expression value) {
        return Stream.concat(Stream.of(value), initialized(value).stream().flatMap(local -> uses(local).stream()));
    }

    /** Returns the outermost assignment to a field that contains an expression. */
    public Optional<Expression.Assignment> store(Expression value) {
        return Optional.ofNullable(context(value).store());
    }

    /** Returns the innermost method, lambda or method reference around a node. */
    public Optional<Object> function(Object node) {
        return Optional.ofNullable(context(node).function());
    }

    /** Returns the innermost lambda, method reference or class body around an expression. */
    public Optional<Expression> enclosingClosure(Expression expression) {
        if (context(expression).function() instanceof Expression closure) {
            return Optional.of(closure);
        }
        // The closure of a local class is a node that nothing uses, so its methods may run anywhere.
        return function(expression)
                .flatMap(this::container)
                .flatMap(this::container)
                .map(owner -> owner instanceof Expression created
                        ? created
                        : new Expression.ClassLiteral(expression.span(), ""));
    }

    /** Returns all closures around an expression, innermost first. */
    public Stream<Expression> enclosingClosures(Expression expression) {
        return Stream.iterate(
                        enclosingClosure(expression), Optional::isPresent, each -> each.flatMap(this::enclosingClosure))
                .map(Optional::orElseThrow);
    }

    public Optional<TypeDeclaration> localType(String name) {
        return Optional.ofNullable(localTypes.get(name));
    }

    public ValueSources sources() {
        return new ValueSources(this);
    }

    /** Returns the field that one of the indexed methods returns, if that is all that it does. */
    Optional<Expression> fieldOfGetter(String name) {
        return getters.getOrDefault(name, Optional.empty());
    }

    public boolean isReference(Expression.Call call) {
        return context(call).function() instanceof Expression.Reference;
    }

    /** Returns the lambda or method reference whose parameter an expression names. */
    public Optional<Expression> inputOf(Expression name) {
        if (name instanceof Expression.Name && context(name).function() instanceof Expression.Reference reference) {
            return Optional.of(reference);
        }
        return variable(name).flatMap(found -> container(found.declaration())).orElse(null)
                        instanceof Expression.Lambda lambda
                ? Optional.of(lambda)
                : Optional.empty();
    }

    public Optional<Expression> initialValue(Expression name) {
        return variable(name).flatMap(LocalVariable::initialValue);
    }

    /** Replaces a variable with its initial value if this is its only use, so that nothing can have changed it. */
    public Expression inlined(Expression value) {
        return usesOf(value).count() == 1 ? initialValue(value).orElse(value) : value;
    }

    /** Returns the expressions that a method, lambda, method reference, anonymous class or switch returns. */
    public List<Expression> results(Object code) {
        if (code instanceof Expression.New created && created.body().isPresent()) {
            return created.body().get().methods().stream()
                    .flatMap(method -> results(method).stream())
                    .toList();
        }
        return code instanceof Expression.Reference reference
                ? List.of(asCall(reference))
                : results.getOrDefault(code, List.of());
    }

    /** Returns an expression and the receivers, casts and initializers from which it is derived, nearest first. */
    public Stream<Expression> chain(Expression last) {
        // The fields of a local class can be defined by each other.
        return Stream.iterate(Optional.of(last), Optional::isPresent, each -> previous(each.orElseThrow()))
                .limit(2L * expressions.size() + 2)
                .map(Optional::orElseThrow);
    }

    /** Returns the parts of an expression, and of the initializers and streams that give its variables their values. */
    public Stream<Expression> ingredients(Expression value) {
        Set<Expression> found = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Deque<Expression> pending = new ArrayDeque<>(List.of(value)); !pending.isEmpty(); ) {
            Trees.forEachExpression(pending.pop(), each -> {
                if (found.add(each)) {
                    initialValue(each)
                            .or(() -> inputOf(each).flatMap(this::consumer).flatMap(Expression.Call::receiver))
                            .ifPresent(pending::add);
                }
            });
        }
        return found.stream();
    }

    private Optional<Expression> previous(Expression each) {
        List<Expression> same = sources().operands(each);
        return same.size() == 1
                ? Optional.of(same.get(0))
                : each instanceof Expression.Call call ? call.receiver() : initialValue(each);
    }

    /** Returns the calls of the stream or other chain that a call belongs to, even if variables hold parts of it. */
    public Stream<Expression.Call> pipeline(Expression.Call call) {
        Stream<Expression> later = Stream.iterate(
                        Optional.<Expression>of(call), Optional::isPresent, each -> next(each.orElseThrow()))
                .map(Optional::orElseThrow);
        return Stream.concat(chain(call).skip(1).takeWhile(each -> !Containers.collects(Trees.methodOf(each))), later)
                .filter(Expression.Call.class::isInstance)
                .map(Expression.Call.class::cast);
    }

    private Optional<Expression> next(Expression step) {
        return Containers.isTerminal(Trees.methodOf(step))
                ? Optional.empty()
                : calledOn(step)
                        .map(Expression.class::cast)
                        .or(() -> initialized(step)
                                .map(this::uses)
                                .filter(all -> all.size() == 1)
                                .map(all -> all.get(0)));
    }

    /**
     * Returns {@code Type.<init>(arguments)} for an object creation, and {@code target.name(input)} for a method
     * reference.
     */
    public Expression.Call asCall(Expression expression) {
        return expression instanceof Expression.Call call ? call : asCall.computeIfAbsent(expression, this::toCall);
    }

    private Expression.Call toCall(Expression each) {
        Context outer = context(each);
        Object function = each instanceof Expression.Reference ? each : outer.function();
        Expression.Call call;
        if (each instanceof Expression.New created) {
            Expression type = new Expression.Name(
                    each.span(), created.type(), created.body().isEmpty() ? each.facts() : CompilerFacts.NONE);
            call = new Expression.Call(
                    each.span(), Optional.of(type), CONSTRUCTOR, created.arguments(), CompilerFacts.NONE);
        } else {
            Expression.Reference reference = (Expression.Reference) each;
            String name = reference.name().equals("new") ? CONSTRUCTOR : reference.name();
            call = new Expression.Call(
                    each.span(),
                    Optional.of(reference.target()),
                    name,
                    List.of(new Expression.Name(each.span(), "", CompilerFacts.NONE)),
                    CompilerFacts.NONE);
        }
        scopes.contexts.put(call, new Context(each, function, outer.store()));
        scopes.contexts.put(call.receiver().orElseThrow(), new Context(call, outer.function(), outer.store()));
        call.arguments().forEach(argument -> scopes.contexts.put(argument, new Context(call, function, outer.store())));
        return call;
    }

    /** Returns the index of this very node, or -1. */
    @SuppressWarnings("ReferenceEquality")
    public static int position(List<?> nodes, Object node) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i) == node) {
                return i;
            }
        }
        return -1;
    }

    private Context context(Object node) {
        return scopes.contexts.getOrDefault(node, Context.ROOT);
    }

    private static void add(IdentityHashMap<Object, List<Expression>> index, Object key, Expression value) {
        index.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    /** Whether the value of an expression is used, rather than discarded by an expression statement. */
    public boolean isUsed(Expression expression) {
        return !(context(expression).parent() instanceof Statement.Run);
    }

    /** Whether the variable that a name refers to is assigned to or from another one. */
    public boolean isCopied(Expression name) {
        return initialValue(name).flatMap(this::variable).isPresent()
                || usesOf(name)
                        .anyMatch(use -> initialized(use).isPresent()
                                || (context(use).parent() instanceof Expression.Assignment assignment
                                        && variable(assignment.value()).isPresent()));
    }
}
