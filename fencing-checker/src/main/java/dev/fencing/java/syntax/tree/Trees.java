package dev.fencing.java.syntax.tree;

import dev.fencing.java.budget.Budget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Walks over all expressions or statements below something, without recursion. */
public final class Trees {

    private Trees() {}

    public static void forEachExpression(SourceFile file, Consumer<Expression> consumer) {
        forEachExpression(file, body -> true, consumer);
    }

    /** The same, but skips the deferred method bodies that {@code needed} rejects. */
    public static void forEachExpression(
            SourceFile file, Predicate<DeferredStatements> needed, Consumer<Expression> consumer) {
        Deque<Object> rest = new ArrayDeque<>(file.packageAnnotations());
        rest.addAll(file.types());
        while (!rest.isEmpty()) {
            Object next = rest.pop();
            if (next instanceof Expression expression) {
                consumer.accept(expression);
                below(expression, rest);
            } else if (!(next instanceof Statement.Block block && block.statements() instanceof DeferredStatements body)
                    || needed.test(body)) {
                pushChildren(next, rest);
            }
        }
    }

    /** Visits every expression and statement in some fields, initializers or methods. */
    public static void forEach(List<?> members, Consumer<Expression> expressions, Consumer<Statement> statements) {
        walk(new ArrayDeque<>(members), expressions, statements);
    }

    public static void forEachExpression(Method method, Consumer<Expression> consumer) {
        forEach(List.of(method), consumer, any -> {});
    }

    public static void forEachExpression(Expression expression, Consumer<Expression> consumer) {
        forEach(List.of(expression), consumer, any -> {});
    }

    public static void forEachExpression(Statement statement, Consumer<Expression> consumer) {
        forEach(List.of(statement), consumer, any -> {});
    }

    /** Returns an expression and all expressions in it. */
    public static List<Expression> expressionsIn(Expression expression) {
        return find(expression, Expression.class).toList();
    }

    /**
     * Returns the expressions or statements of one kind in a declaration, statement or expression, each before those in
     * it.
     */
    public static <T> Stream<T> find(Object tree, Class<T> kind) {
        List<T> found = new ArrayList<>();
        Consumer<Object> collect = node -> {
            if (kind.isInstance(node)) {
                found.add(kind.cast(node));
            }
        };
        walk(new ArrayDeque<>(List.of(tree)), collect::accept, collect::accept);
        return found.stream();
    }

    /** Returns the name in {@code name} or {@code target.name}, and an empty string for any other expression. */
    public static String nameOf(Expression expression) {
        if (expression instanceof Expression.Select select) {
            return select.name();
        }
        return expression instanceof Expression.Name name ? name.name() : "";
    }

    /** Returns the name of the method that is called or referenced; {@code <init>} for a constructor. */
    public static String methodOf(Expression call) {
        if (call instanceof Expression.Reference reference) {
            return reference.name();
        }
        return call instanceof Expression.Call invoked ? invoked.name() : "<init>";
    }

    /** Returns the calls of {@code a.b().c()} in the order of execution. */
    public static List<Expression.Call> chain(Expression last) {
        Deque<Expression.Call> calls = new ArrayDeque<>();
        for (Expression at = last;
                at instanceof Expression.Call call;
                at = call.receiver().orElse(null)) {
            calls.push(call);
        }
        return List.copyOf(calls);
    }

    /** Returns {@code a} for {@code a.b().c()}, and {@code b()} for {@code b().c()}. */
    public static Expression root(Expression last) {
        List<Expression.Call> calls = chain(last);
        return calls.isEmpty() ? last : calls.get(0).receiver().orElse(calls.get(0));
    }

    /** Returns the elements of an array, or else the expression itself, as an annotation takes it. */
    public static List<Expression> elements(Expression value) {
        return value instanceof Expression.Array array ? array.elements() : List.of(value);
    }

    /** Returns the result of a method whose only statement is a {@code return}. */
    public static Optional<Expression> onlyResult(Method method) {
        List<Statement> statements =
                method.body().map(Statement.Block::statements).orElse(List.of());
        return statements.size() == 1 && statements.get(0) instanceof Statement.Return result
                ? result.value()
                : Optional.empty();
    }

    /** Whether an expression is the given number, boolean or {@code null}. */
    public static boolean isLiteral(Expression expression, String literal) {
        return expression instanceof Expression.Value value && value.asWritten().equals(literal);
    }

    /** All statements of a method, with those of the lambdas and classes in it. */
    public static void forEachStatement(Method method, Consumer<Statement> consumer) {
        forEach(List.of(method), any -> {}, consumer);
    }

    /** A statement with all of those in it, also in its lambdas and classes. */
    public static void forEachStatement(Statement statement, Consumer<Statement> consumer) {
        forEach(List.of(statement), any -> {}, consumer);
    }

    private static void walk(Deque<Object> rest, Consumer<Expression> consumer, Consumer<Statement> statements) {
        // An analysis may search a part of a body on each pass. Whole declarations are searched once, for an index.
        boolean isInBody = rest.peek() instanceof Statement || rest.peek() instanceof Expression;
        int nodes = 0;
        for (; !rest.isEmpty(); nodes++) {
            Object next = rest.pop();
            if (next instanceof Expression expression) {
                consumer.accept(expression);
            } else if (next instanceof Statement statement) {
                statements.accept(statement);
            }
            pushChildren(next, rest);
        }
        Budget.visit(isInBody ? nodes : 0);
    }

    /** Returns the nodes directly inside a node, in the order in which they come into scope. */
    public static List<Object> children(Object node) {
        Deque<Object> reversed = new ArrayDeque<>(4);
        pushChildren(node, reversed);
        List<Object> children = new ArrayList<>(reversed);
        Collections.reverse(children);
        return children;
    }

    private static void pushChildren(Object next, Deque<Object> rest) {
        if (next instanceof Expression expression) {
            below(expression, rest);
        } else if (next instanceof Statement statement) {
            below(statement, rest);
        } else if (next instanceof TypeDeclaration type) {
            pushAll(rest, type.annotations(), type.fields(), type.methods(), type.initializers(), type.types());
        } else if (next instanceof Field field) {
            pushAll(rest, field.annotations());
            push(rest, field.initializer());
        } else if (next instanceof Method method) {
            pushAll(rest, method.annotations(), method.parameters());
            push(rest, method.body());
        } else if (next instanceof Parameter parameter) {
            pushAll(rest, parameter.annotations());
        } else if (next instanceof Annotation annotation) {
            annotation.values().values().forEach(rest::push);
        } else if (next instanceof Statement.Case each) {
            pushAll(rest, each.labels(), each.body());
        } else if (next instanceof Statement.Catch each) {
            rest.push(each.body());
        }
    }

    private static void push(Deque<Object> rest, Optional<?> child) {
        if (child.isPresent()) {
            rest.push(child.get());
        }
    }

    private static void pushAll(Deque<Object> rest, List<?>... lists) {
        for (List<?> list : lists) {
            for (int i = 0; i < list.size(); i++) {
                rest.push(list.get(i));
            }
        }
    }

    private static void below(Expression expression, Deque<Object> rest) {
        if (expression instanceof Expression.Name) {
            // Names are frequent and have no children, so they skip the other tests.
            return;
        } else if (expression instanceof Expression.Annotated annotated) {
            rest.push(annotated.annotation());
        } else if (expression instanceof Expression.Select select) {
            rest.push(select.target());
        } else if (expression instanceof Expression.Call call) {
            push(rest, call.receiver());
            pushAll(rest, call.arguments());
        } else if (expression instanceof Expression.New made) {
            push(rest, made.outer());
            pushAll(rest, made.arguments());
            push(rest, made.body());
        } else if (expression instanceof Expression.Array array) {
            pushAll(rest, array.elements());
        } else if (expression instanceof Expression.Concatenation concatenation) {
            pushAll(rest, concatenation.parts());
        } else if (expression instanceof Expression.Conditional conditional) {
            pushAll(rest, List.of(conditional.condition(), conditional.whenTrue(), conditional.whenFalse()));
        } else if (expression instanceof Expression.Switch chosen) {
            rest.push(chosen.selector());
            pushAll(rest, chosen.cases());
        } else if (expression instanceof Expression.Lambda lambda) {
            pushAll(rest, lambda.parameters());
            rest.push(lambda.body());
        } else if (expression instanceof Expression.TypePattern pattern) {
            pushAll(rest, pattern.components());
        } else if (expression instanceof Expression.Reference reference) {
            rest.push(reference.target());
        } else if (expression instanceof Expression.Assignment assignment) {
            pushAll(rest, List.of(assignment.target(), assignment.value()));
        } else if (expression instanceof Expression.Element element) {
            pushAll(rest, List.of(element.array(), element.index()));
        } else if (expression instanceof Expression.Cast cast) {
            rest.push(cast.value());
        } else if (expression instanceof Expression.Operation operation) {
            pushAll(rest, operation.operands());
        }
    }

    private static void below(Statement statement, Deque<Object> rest) {
        if (statement instanceof Statement.Local local) {
            pushAll(rest, local.annotations());
            push(rest, local.initializer());
        } else if (statement instanceof Statement.Run run) {
            rest.push(run.expression());
        } else if (statement instanceof Statement.Return returned) {
            push(rest, returned.value());
        } else if (statement instanceof Statement.Throw thrown) {
            rest.push(thrown.value());
        } else if (statement instanceof Statement.Yield yielded) {
            rest.push(yielded.value());
        } else if (statement instanceof Statement.Block block) {
            pushAll(rest, block.statements());
        } else if (statement instanceof Statement.If branch) {
            pushAll(rest, List.of(branch.condition(), branch.then()));
            push(rest, branch.otherwise());
        } else if (statement instanceof Statement.Loop loop) {
            push(rest, loop.over());
            pushAll(rest, loop.before());
            push(rest, loop.condition());
            pushAll(rest, loop.after());
            rest.push(loop.body());
        } else if (statement instanceof Statement.Try attempt) {
            pushAll(rest, attempt.resources(), List.of(attempt.body()), attempt.catches());
            push(rest, attempt.last());
        } else if (statement instanceof Statement.Choose choose) {
            rest.push(choose.selector());
            pushAll(rest, choose.cases());
        } else if (statement instanceof Statement.Labeled labeled) {
            rest.push(labeled.body());
        } else if (statement instanceof Statement.Declare declare) {
            rest.push(declare.type());
        }
    }

    /** Whether an expression is {@code this} or {@code super}. */
    public static boolean isItself(Expression expression) {
        return isThis(expression)
                || (expression instanceof Expression.Name name && name.name().equals("super"));
    }

    public static boolean isThis(Expression expression) {
        if (expression instanceof Expression.Select select) {
            return select.name().equals("this");
        }
        return expression instanceof Expression.Name name && name.name().equals("this");
    }

    /** Returns what an assignment, increment or decrement changes. */
    public static Optional<Expression> changedBy(Expression expression) {
        if (expression instanceof Expression.Operation step
                && (step.operator().contains("++") || step.operator().contains("--"))) {
            return step.operands().stream().findFirst();
        }
        return expression instanceof Expression.Assignment assignment
                ? Optional.of(assignment.target())
                : Optional.empty();
    }

    /** Whether one of some annotations has this simple name. */
    public static boolean hasAnnotation(List<Annotation> annotations, String name) {
        for (Annotation each : annotations) {
            if (each.is(name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether an expression is a lambda or a method reference. */
    public static boolean isFunction(Expression code) {
        return code instanceof Expression.Lambda || code instanceof Expression.Reference;
    }

    /** Whether it calls a method or a constructor, or refers to one. */
    public static boolean isCall(Expression code) {
        return code instanceof Expression.Call
                || code instanceof Expression.New
                || code instanceof Expression.Reference;
    }
}
