package dev.fencing.code.calls;

import dev.fencing.code.resolve.Names;
import dev.fencing.code.transaction.FileScopes;
import dev.fencing.code.transaction.FileScopes.Variable;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Facts;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Indexes the expressions of a member. Method references and object creations are presented as calls. */
public final class BodySyntax {

    /** A parameter of a lambda or method reference. {@code isLast} distinguishes the value of a map from its key. */
    public record Input(Expression closure, boolean isLast) {}

    private final FileScopes scopes;
    private final Map<String, Field> localFields = new HashMap<>();
    private final List<Expression.Call> calls = new ArrayList<>();
    private final IdentityHashMap<Expression, Expression.Call> asCall = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Expression> parents = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Expression> closures = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Input> inputs = new IdentityHashMap<>();
    private final IdentityHashMap<Object, List<Expression>> uses = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Statement.Local> initialized = new IdentityHashMap<>();
    private final IdentityHashMap<Object, Expression> iterated = new IdentityHashMap<>();
    private final IdentityHashMap<Expression, Expression> patterns = new IdentityHashMap<>();
    private final IdentityHashMap<Object, List<Expression>> results = new IdentityHashMap<>();

    BodySyntax(Method method) {
        scopes = new FileScopes(method);
        method.body().ifPresent(this::encloseLocalClasses);
        Map<String, Expression> bound = new HashMap<>();
        for (Expression each : scopes.expressions()) {
            index(each);
            if (each instanceof Expression.Operation test && test.operator().equals("instanceof")) {
                test.operands().forEach(operand -> bind(operand, test.operands().get(0), bound));
            } else if (each instanceof Expression.TypePattern && !parents.containsKey(each)) {
                bind(each, each, bound);
            } else if (each instanceof Expression.Name name
                    && variable(each).isEmpty()
                    && bound.containsKey(name.name())) {
                patterns.put(each, bound.get(name.name()));
            }
        }
        Trees.forEachStatement(method, each -> {
            if (each instanceof Statement.Local local) {
                local.initializer().ifPresent(value -> initialized.put(value, local));
            } else if (each instanceof Statement.Loop loop) {
                loop.over()
                        .ifPresent(over ->
                                iterated.put(loop.before().get(0), new Expression.Element(over.span(), over, over)));
            } else if (each instanceof Statement.Return exit) {
                exit.value()
                        .ifPresent(value -> results.computeIfAbsent(
                                        closures.containsKey(value) ? closures.get(value) : method,
                                        key -> new ArrayList<>())
                                .add(value));
            }
        });
    }

    public List<Expression> expressions() {
        return scopes.expressions();
    }

    public List<Expression.Call> calls() {
        return calls;
    }

    public Optional<Variable> variable(Expression name) {
        return scopes.variable(name);
    }

    public List<Expression> uses(Object declaration) {
        return uses.getOrDefault(declaration, List.of());
    }

    /** Returns the call, field access, assignment or cast of which an expression is an operand. */
    public Optional<Expression> parent(Expression operand) {
        return Optional.ofNullable(parents.get(operand));
    }

    /** Returns the call to which an expression is passed. */
    public Optional<Expression.Call> consumer(Expression argument) {
        return parents.get(argument) instanceof Expression.Call call && position(call.arguments(), argument) >= 0
                ? Optional.of(call)
                : Optional.empty();
    }

    /** Returns the innermost lambda, method reference or class body around an expression. */
    public Optional<Expression> enclosingClosure(Expression expression) {
        return Optional.ofNullable(closures.get(expression));
    }

    /** Returns a component of a record that the member declares. */
    Optional<Field> localField(String type, String name) {
        return Optional.ofNullable(localFields.get(type + "." + name));
    }

    public boolean isReference(Expression.Call call) {
        return closures.get(call) instanceof Expression.Reference;
    }

    public Optional<Input> input(Expression name) {
        return Optional.ofNullable(
                inputs.get(variable(name).map(Variable::declaration).orElse(name)));
    }

    /** Returns the local variable that an expression initializes. */
    public Optional<Statement.Local> initialized(Expression value) {
        return Optional.ofNullable(initialized.get(value));
    }

    /**
     * Returns the first value of a variable: its initializer, an element of its loop, or the operand of its pattern.
     */
    public Optional<Expression> initialValue(Expression name) {
        return variable(name)
                .flatMap(found ->
                        Optional.ofNullable(iterated.get(found.declaration())).or(found::initializer))
                .or(() -> Optional.ofNullable(patterns.get(name)));
    }

    /** Returns the expressions that a method, lambda or method reference returns. */
    public List<Expression> results(Object code) {
        return code instanceof Expression.Reference reference && asCall.containsKey(reference)
                ? List.of(asCall.get(reference))
                : results.getOrDefault(code, List.of());
    }

    /** Returns an expression and the receivers, casts and initializers from which it is derived, nearest first. */
    public Stream<Expression> chain(Expression last) {
        return Stream.iterate(Optional.of(last), Optional::isPresent, each -> previous(each.orElseThrow()))
                .limit(2L * expressions().size() + 2)
                .map(Optional::orElseThrow);
    }

    private Optional<Expression> previous(Expression each) {
        return each instanceof Expression.Call call
                ? call.receiver()
                : each instanceof Expression.Cast cast ? Optional.of(cast.value()) : initialValue(each);
    }

    /** Returns the index of this very node, or -1. */
    public static int position(List<?> nodes, Object node) {
        return IntStream.range(0, nodes.size())
                .filter(i -> nodes.get(i) == node)
                .findFirst()
                .orElse(-1);
    }

    /** Whether an expression names a type, going by Java's naming conventions. */
    public static boolean isTypeName(Expression expression) {
        String name = expression instanceof Expression.Name simple
                ? Names.simple(simple.name())
                : expression instanceof Expression.Select select ? select.name() : "";
        return !name.isEmpty()
                && Character.isUpperCase(name.charAt(0))
                && (name.length() == 1 || name.chars().anyMatch(Character::isLowerCase));
    }

    static Optional<String> calledName(Expression expression) {
        if (expression instanceof Expression.Reference reference) {
            return Optional.of(reference.name().equals("new") ? Member.CONSTRUCTOR : reference.name());
        }
        return expression instanceof Expression.Call call
                ? Optional.of(call.name())
                : expression instanceof Expression.New ? Optional.of(Member.CONSTRUCTOR) : Optional.empty();
    }

    private void index(Expression each) {
        variable(each)
                .ifPresent(found -> uses.computeIfAbsent(found.declaration(), key -> new ArrayList<>())
                        .add(each));
        if (each instanceof Expression.Call call) {
            add(call);
        } else if (each instanceof Expression.New created) {
            Expression type = new Expression.Name(
                    each.span(), created.type(), created.body().isEmpty() ? each.facts() : Facts.NONE);
            Expression.Call call = new Expression.Call(
                    each.span(), Optional.of(type), Member.CONSTRUCTOR, created.arguments(), Facts.NONE);
            add(call);
            enclosingClosure(each).ifPresent(closure -> closures.put(call, closure));
            created.body().ifPresent(body -> enclose(body, each));
        } else if (each instanceof Expression.Reference reference) {
            Expression element = new Expression.Name(each.span(), "", Facts.NONE);
            Expression.Call call = new Expression.Call(
                    each.span(),
                    Optional.of(reference.target()),
                    calledName(each).orElseThrow(),
                    List.of(element),
                    Facts.NONE);
            add(call);
            asCall.put(each, call);
            inputs.put(element, new Input(each, true));
            closures.put(call, each);
        } else if (each instanceof Expression.Lambda lambda) {
            Trees.forEachExpression(lambda.body(), inner -> closures.put(inner, each));
            encloseLocalClasses(lambda.body());
            for (int i = 0; i < lambda.parameters().size(); i++) {
                inputs.put(
                        lambda.parameters().get(i),
                        new Input(each, i == lambda.parameters().size() - 1));
            }
        } else if (each instanceof Expression.Cast cast) {
            parents.put(cast.value(), each);
        } else if (each instanceof Expression.Select select) {
            parents.put(select.target(), each);
        } else if (each instanceof Expression.Element element) {
            parents.put(element.array(), each);
        } else if (each instanceof Expression.Assignment assignment) {
            parents.put(assignment.target(), each);
        }
    }

    /** The closure of a local class is a node that nothing uses, so its methods may run anywhere. */
    private void encloseLocalClasses(Statement code) {
        Trees.forEachStatement(code, each -> {
            if (each instanceof Statement.Declare local) {
                local.type()
                        .fields()
                        .forEach(field -> localFields.put(local.type().name() + "." + field.name(), field));
                enclose(
                        local.type(),
                        new Expression.ClassLiteral(each.span(), local.type().name()));
            }
        });
    }

    private void enclose(TypeDeclaration type, Expression closure) {
        type.methods().forEach(method -> Trees.forEachExpression(method, inner -> closures.put(inner, closure)));
    }

    private void add(Expression.Call call) {
        calls.add(call);
        call.receiver().ifPresent(receiver -> parents.put(receiver, call));
        call.arguments().forEach(argument -> parents.put(argument, call));
    }

    private void bind(Expression candidate, Expression value, Map<String, Expression> bound) {
        if (candidate instanceof Expression.TypePattern pattern) {
            Expression cast = new Expression.Cast(pattern.span(), pattern.type().name(), value);
            parents.put(pattern, cast);
            bound.put(pattern.name(), cast);
            pattern.components().forEach(component -> bind(component, component, bound));
        }
    }
}
