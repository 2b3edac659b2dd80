package dev.fencing.code.transaction;

import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.Method;
import dev.fencing.code.tree.Parameter;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.Statement;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.tree.TypeDeclaration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Resolves the variable names of one file to their declarations. */
public final class FileScopes {

    /**
     * A field, parameter or local variable.
     *
     * @param declaration its tree node
     * @param type as written
     */
    public record Variable(
            Object declaration, String name, String type, Span scope, Optional<Expression> initializer) {}

    private final List<Expression> expressions = new ArrayList<>();
    private final List<Variable> variables = new ArrayList<>();
    private final List<Method> methods = new ArrayList<>();
    private final IdentityHashMap<Expression, Variable> resolved = new IdentityHashMap<>();

    FileScopes(SourceFile file) {
        file.types().forEach(this::declareMembers);
        Trees.forEach(file, this::visit, this::visit);
        sortAndResolve();
    }

    /** Resolves the names of one method only. */
    FileScopes(TypeDeclaration type, Method method) {
        declareMembers(type);
        Trees.forEachExpression(method, this::visit);
        Trees.forEachStatement(method, this::visit);
        sortAndResolve();
    }

    /** Resolves the parameters and local variables of one method. */
    public FileScopes(Method method) {
        declareParameters(method.parameters(), method.span());
        Trees.forEachExpression(method, this::visit);
        Trees.forEachStatement(method, this::visit);
        sortAndResolve();
    }

    private void sortAndResolve() {
        expressions.sort(Comparator.comparingInt(expression -> expression.span().start()));
        variables.sort(Comparator.comparingInt(variable -> variable.scope().start()));
        resolveAll();
    }

    public List<Expression> expressions() {
        return expressions;
    }

    List<Variable> variables() {
        return variables;
    }

    List<Method> methods() {
        return methods;
    }

    /** Returns the variable that {@code name} or {@code this.name} refers to. */
    public Optional<Variable> variable(Expression expression) {
        return Optional.ofNullable(resolved.get(expression));
    }

    /** One sweep in source order, with a stack of open scopes for each name. */
    private void resolveAll() {
        Map<String, Deque<Variable>> open = new HashMap<>();
        int next = 0;
        for (Expression expression : expressions) {
            int at = expression.span().start();
            while (next < variables.size() && variables.get(next).scope().start() <= at) {
                Variable variable = variables.get(next++);
                open.computeIfAbsent(variable.name(), name -> new ArrayDeque<>())
                        .push(variable);
                if (variable.declaration() instanceof Field) {
                    open.computeIfAbsent("this." + variable.name(), name -> new ArrayDeque<>())
                            .push(variable);
                }
            }
            Deque<Variable> candidates = open.get(nameOf(expression));
            while (candidates != null && !candidates.isEmpty()) {
                if (candidates.element().scope().end() > at) {
                    resolved.put(expression, candidates.element());
                    break;
                }
                candidates.pop();
            }
        }
    }

    private static String nameOf(Expression expression) {
        if (expression instanceof Expression.Select select && select.target() instanceof Expression.Name target) {
            return target.name() + "." + select.name();
        }
        return expression instanceof Expression.Name name ? name.name() : "";
    }

    private void visit(Expression expression) {
        expressions.add(expression);
        if (expression instanceof Expression.Lambda lambda) {
            declareParameters(lambda.parameters(), lambda.span());
        } else if (expression instanceof Expression.New created) {
            created.body().ifPresent(this::declareMembers);
        } else if (expression instanceof Expression.Switch choice) {
            choice.cases().forEach(each -> declareLocals(each.body(), choice.span(), each.arrow()));
        }
    }

    private void visit(Statement statement) {
        if (statement instanceof Statement.Block block) {
            declareLocals(block.statements(), block.span(), false);
        } else if (statement instanceof Statement.Try attempt) {
            declareLocals(attempt.resources(), attempt.body().span(), false);
        } else if (statement instanceof Statement.Loop loop) {
            loop.before().forEach(each -> declareLocal(each, loop.span(), loop.over()));
        } else if (statement instanceof Statement.Choose choice) {
            choice.cases().forEach(each -> declareLocals(each.body(), choice.span(), each.arrow()));
        } else if (statement instanceof Statement.Declare local) {
            declareMembers(local.type());
        }
    }

    private void declareMembers(TypeDeclaration type) {
        type.fields()
                .forEach(field -> variables.add(
                        new Variable(field, field.name(), field.type(), type.span(), field.initializer())));
        type.methods().forEach(method -> declareParameters(method.parameters(), method.span()));
        methods.addAll(type.methods());
        type.types().forEach(this::declareMembers);
    }

    private void declareParameters(List<Parameter> parameters, Span scope) {
        parameters.forEach(
                each -> variables.add(new Variable(each, each.name(), each.type(), scope, Optional.empty())));
    }

    private void declareLocals(List<Statement> statements, Span enclosing, boolean ownScope) {
        for (Statement each : statements) {
            declareLocal(each, ownScope ? statements.get(statements.size() - 1).span() : enclosing, Optional.empty());
        }
    }

    private void declareLocal(Statement statement, Span enclosing, Optional<Expression> iterated) {
        if (statement instanceof Statement.Local local) {
            variables.add(new Variable(
                    local,
                    local.name(),
                    local.type(),
                    new Span(local.span().start(), enclosing.end()),
                    local.initializer().or(() -> iterated)));
        }
    }
}
