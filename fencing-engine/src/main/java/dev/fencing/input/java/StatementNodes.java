package dev.fencing.input.java;

import com.github.javaparser.ast.NodeList;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.MarkerAnnotationExpr;
import com.github.javaparser.ast.expr.MemberValuePair;
import com.github.javaparser.ast.expr.NormalAnnotationExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.SingleMemberAnnotationExpr;
import com.github.javaparser.ast.expr.VariableDeclarationExpr;
import com.github.javaparser.ast.stmt.AssertStmt;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.BreakStmt;
import com.github.javaparser.ast.stmt.CatchClause;
import com.github.javaparser.ast.stmt.ContinueStmt;
import com.github.javaparser.ast.stmt.DoStmt;
import com.github.javaparser.ast.stmt.ExplicitConstructorInvocationStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ForEachStmt;
import com.github.javaparser.ast.stmt.ForStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.LabeledStmt;
import com.github.javaparser.ast.stmt.LocalClassDeclarationStmt;
import com.github.javaparser.ast.stmt.LocalRecordDeclarationStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.SwitchEntry;
import com.github.javaparser.ast.stmt.SwitchStmt;
import com.github.javaparser.ast.stmt.SynchronizedStmt;
import com.github.javaparser.ast.stmt.ThrowStmt;
import com.github.javaparser.ast.stmt.TryStmt;
import com.github.javaparser.ast.stmt.WhileStmt;
import com.github.javaparser.ast.stmt.YieldStmt;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;
import com.github.javaparser.ast.type.UnionType;
import com.github.javaparser.ast.type.WildcardType;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.TypeParameter;
import dev.fencing.java.syntax.tree.WrittenType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns JavaParser's statements into ours. */
final class StatementNodes {

    private final Offsets offsets;
    private final ExpressionNodes expressions;
    private final DeclarationNodes declarations;

    StatementNodes(Offsets offsets, DeclarationNodes declarations) {
        this.offsets = offsets;
        this.expressions = new ExpressionNodes(offsets, this, declarations);
        this.declarations = declarations;
    }

    Expression expression(com.github.javaparser.ast.expr.Expression node) {
        return expressions.expression(node);
    }

    List<Expression> expressions(NodeList<com.github.javaparser.ast.expr.Expression> nodes) {
        return expressions.expressions(nodes);
    }

    Statement.Block block(BlockStmt block) {
        List<Statement> statements = new ArrayList<>();
        block.getStatements().forEach(each -> add(each, statements));
        return new Statement.Block(offsets.span(block), statements);
    }

    Statement statement(com.github.javaparser.ast.stmt.Statement node) {
        if (node instanceof BlockStmt block) {
            return block(block);
        }
        List<Statement> read = new ArrayList<>();
        add(node, read);
        return read.size() == 1 ? read.get(0) : new Statement.Block(offsets.span(node), read);
    }

    private void add(com.github.javaparser.ast.stmt.Statement node, List<Statement> to) {
        Span span = offsets.span(node);
        if (node instanceof ExpressionStmt run && run.getExpression() instanceof VariableDeclarationExpr locals) {
            locals.getVariables().forEach(each -> to.add(local(each, locals)));
        } else if (node instanceof ExpressionStmt run) {
            to.add(new Statement.Run(span, expression(run.getExpression())));
        } else if (node instanceof ReturnStmt returned) {
            to.add(new Statement.Return(span, returned.getExpression().map(this::expression)));
        } else if (node instanceof IfStmt branch) {
            to.add(branch(branch));
        } else if (node instanceof BlockStmt block) {
            to.add(block(block));
        } else if (node instanceof TryStmt attempt) {
            to.add(attempt(attempt, span));
        } else if (node instanceof ForEachStmt loop) {
            to.add(new Statement.Loop(
                    span,
                    locals(loop.getVariable()),
                    Optional.of(expression(loop.getIterable())),
                    Optional.empty(),
                    List.of(),
                    statement(loop.getBody()),
                    true));
        } else if (node instanceof ForStmt loop) {
            to.add(new Statement.Loop(
                    span,
                    initialization(loop.getInitialization()),
                    Optional.empty(),
                    loop.getCompare().map(this::expression),
                    expressions(loop.getUpdate()),
                    statement(loop.getBody()),
                    true));
        } else if (node instanceof WhileStmt loop) {
            to.add(loop(span, loop.getCondition(), loop.getBody(), true));
        } else if (node instanceof DoStmt loop) {
            to.add(loop(span, loop.getCondition(), loop.getBody(), false));
        } else if (node instanceof SwitchStmt choose) {
            to.add(new Statement.Choose(span, expression(choose.getSelector()), cases(choose.getEntries(), false)));
        } else if (node instanceof ThrowStmt thrown) {
            to.add(new Statement.Throw(span, expression(thrown.getExpression())));
        } else if (node instanceof YieldStmt yielded) {
            to.add(new Statement.Yield(span, expression(yielded.getExpression())));
        } else if (node instanceof BreakStmt jump) {
            to.add(new Statement.Leave(
                    span, false, jump.getLabel().map(Object::toString).orElse("")));
        } else if (node instanceof ContinueStmt jump) {
            to.add(new Statement.Leave(
                    span, true, jump.getLabel().map(Object::toString).orElse("")));
        } else if (node instanceof SynchronizedStmt guarded) {
            to.add(new Statement.Run(span, expression(guarded.getExpression())));
            to.add(block(guarded.getBody()));
        } else if (node instanceof LabeledStmt labeled) {
            to.add(new Statement.Labeled(span, labeled.getLabel().asString(), statement(labeled.getStatement())));
        } else if (node instanceof AssertStmt check) {
            // What is asserted is looked at by nobody, unless somebody asks for it when the program is started.
            to.add(new Statement.Run(span, expression(check.getCheck())));
        } else if (node instanceof LocalClassDeclarationStmt local) {
            to.add(new Statement.Declare(span, declarations.type(local.getClassDeclaration(), "")));
        } else if (node instanceof LocalRecordDeclarationStmt local) {
            to.add(new Statement.Declare(span, declarations.type(local.getRecordDeclaration(), "")));
        } else if (node instanceof ExplicitConstructorInvocationStmt call) {
            String name = call.isThis() ? "this" : "super";
            Expression called = new Expression.Call(
                    span, Optional.empty(), name, expressions(call.getArguments()), CompilerFacts.NONE);
            to.add(new Statement.Run(span, called));
        }
    }

    private List<Statement> initialization(List<com.github.javaparser.ast.expr.Expression> parts) {
        List<Statement> before = new ArrayList<>();
        for (com.github.javaparser.ast.expr.Expression each : parts) {
            if (each instanceof VariableDeclarationExpr locals) {
                before.addAll(locals(locals));
            } else {
                before.add(new Statement.Run(offsets.span(each), expression(each)));
            }
        }
        return before;
    }

    private Statement loop(
            Span span,
            com.github.javaparser.ast.expr.Expression condition,
            com.github.javaparser.ast.stmt.Statement body,
            boolean conditionFirst) {
        return new Statement.Loop(
                span,
                List.of(),
                Optional.empty(),
                Optional.of(expression(condition)),
                List.of(),
                statement(body),
                conditionFirst);
    }

    /** A chain of {@code else if} is walked from its end, however long it is. */
    private Statement branch(IfStmt first) {
        Deque<IfStmt> chain = new ArrayDeque<>();
        Optional<com.github.javaparser.ast.stmt.Statement> at = Optional.of(first);
        while (at.isPresent() && at.get() instanceof IfStmt next) {
            chain.push(next);
            at = next.getElseStmt();
        }
        Optional<Statement> otherwise = at.map(this::statement);
        for (IfStmt each : chain) {
            otherwise = Optional.of(new Statement.If(
                    offsets.span(each), expression(each.getCondition()), statement(each.getThenStmt()), otherwise));
        }
        return otherwise.orElseThrow();
    }

    private Statement attempt(TryStmt attempt, Span span) {
        List<Statement> resources = initialization(attempt.getResources());
        List<Statement.Catch> catches = new ArrayList<>();
        for (CatchClause each : attempt.getCatchClauses()) {
            Type type = each.getParameter().getType();
            List<String> types = type instanceof UnionType union
                    ? union.getElements().stream().map(StatementNodes::written).toList()
                    : List.of(written(type));
            catches.add(new Statement.Catch(
                    offsets.span(each), types, each.getParameter().getNameAsString(), block(each.getBody())));
        }
        return new Statement.Try(
                span,
                resources,
                block(attempt.getTryBlock()),
                catches,
                attempt.getFinallyBlock().map(this::block));
    }

    /** @param valued whether an expression behind an arrow is the value of the switch */
    List<Statement.Case> cases(NodeList<SwitchEntry> entries, boolean valued) {
        List<Statement.Case> all = new ArrayList<>();
        for (SwitchEntry entry : entries) {
            List<Statement> body = new ArrayList<>();
            if (entry.getType() == SwitchEntry.Type.EXPRESSION
                    && valued
                    && entry.getStatements().size() == 1
                    && entry.getStatements().get(0) instanceof ExpressionStmt value) {
                body.add(new Statement.Yield(offsets.span(value), expression(value.getExpression())));
            } else {
                entry.getStatements().forEach(each -> add(each, body));
            }
            boolean arrow = entry.getType() != SwitchEntry.Type.STATEMENT_GROUP;
            List<Expression> labels = new ArrayList<>(expressions(entry.getLabels()));
            entry.getGuard().map(this::expression).ifPresent(labels::add);
            all.add(new Statement.Case(entry.isDefault() ? List.of() : labels, arrow, body));
        }
        return all;
    }

    private List<Statement> locals(VariableDeclarationExpr locals) {
        List<Statement> all = new ArrayList<>();
        locals.getVariables().forEach(each -> all.add(local(each, locals)));
        return all;
    }

    private Statement.Local local(VariableDeclarator variable, VariableDeclarationExpr locals) {
        Type type = declared(variable);
        return new Statement.Local(
                offsets.span(locals.getVariables().size() == 1 ? locals : variable),
                local(type),
                arguments(type),
                variable.getNameAsString(),
                variable.getInitializer().map(this::expression),
                annotations(locals.getAnnotations()));
    }

    /** {@code var skus = new ArrayList<String>()} is of the type that it is made of. */
    private static Type declared(VariableDeclarator variable) {
        return variable.getInitializer()
                .filter(ObjectCreationExpr.class::isInstance)
                .map(made -> ((ObjectCreationExpr) made).getType())
                .filter(type -> local(variable.getType()).equals("var")
                        && !arguments(type).isEmpty())
                .<Type>map(type -> type)
                .orElse(variable.getType());
    }

    /** Lombok's {@code val} is {@code final var}. */
    private static String local(Type type) {
        String written = written(type);
        return written.equals("val") || written.equals("lombok.val") ? "var" : written;
    }

    Parameter parameter(com.github.javaparser.ast.body.Parameter parameter) {
        String type = parameter.getType().isUnknownType() ? "var" : written(parameter.getType());
        return new Parameter(
                offsets.span(parameter),
                parameter.isVarArgs() ? type + "[]" : type,
                arguments(parameter.getType()),
                parameter.getNameAsString(),
                parameter.isVarArgs(),
                annotations(parameter.getAnnotations()));
    }

    List<Annotation> annotations(NodeList<AnnotationExpr> annotations) {
        return annotations.stream().map(this::annotation).toList();
    }

    Annotation annotation(AnnotationExpr annotation) {
        Map<String, Expression> values = new LinkedHashMap<>();
        if (annotation instanceof SingleMemberAnnotationExpr single) {
            values.put("value", expression(single.getMemberValue()));
        } else if (annotation instanceof NormalAnnotationExpr normal) {
            for (MemberValuePair pair : normal.getPairs()) {
                values.put(pair.getNameAsString(), expression(pair.getValue()));
            }
        } else if (!(annotation instanceof MarkerAnnotationExpr)) {
            throw new IllegalStateException("unknown kind of annotation: " + annotation.getClass());
        }
        return new Annotation(offsets.span(annotation), annotation.getNameAsString(), values);
    }

    static List<TypeParameter> variables(NodeList<com.github.javaparser.ast.type.TypeParameter> parameters) {
        return parameters.stream()
                .map(each -> new TypeParameter(
                        each.getNameAsString(),
                        each.getTypeBound().stream().map(StatementNodes::type).toList()))
                .toList();
    }

    static WrittenType type(Type type) {
        return new WrittenType(written(type), arguments(type));
    }

    /** The type arguments of a type, as they are written; of a wildcard, its bound. */
    static List<String> arguments(Type type) {
        return type instanceof ClassOrInterfaceType named
                ? named.getTypeArguments()
                        .map(all -> all.stream().map(StatementNodes::argument).toList())
                        .orElse(List.of())
                : List.of();
    }

    private static String argument(Type type) {
        return type instanceof WildcardType wildcard
                ? wildcard.getExtendedType()
                        .or(wildcard::getSuperType)
                        .map(StatementNodes::written)
                        .orElse(WrittenType.ANY)
                : written(type);
    }

    /** A type as it is written, without its type arguments and annotations. */
    static String written(Type type) {
        if (type instanceof ClassOrInterfaceType named) {
            return named.getNameWithScope();
        }
        return type.isArrayType() ? written(type.asArrayType().getComponentType()) + "[]" : type.asString();
    }
}
