package dev.fencing.java.flow.queries;

import dev.fencing.java.flow.evaluation.ExpressionEvaluator;
import dev.fencing.java.flow.evaluation.FieldValues;
import dev.fencing.java.flow.models.jdbc.NamedQueries;
import dev.fencing.java.flow.models.mybatis.MapperInterfaces;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.Problem;
import dev.fencing.java.libraries.Operation.Language;
import dev.fencing.java.libraries.SqlAnnotations;
import dev.fencing.java.libraries.SqlAnnotations.Runner;
import dev.fencing.java.libraries.SqlAnnotations.SqlElement;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.CompilerFacts;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Callee;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the SQL in annotations. */
public record AnnotationSql(ProgramIndex module, ExpressionEvaluator evaluator) {

    /** Returns the SQL in the annotations of a method, with each binding located at its parameter. */
    public static List<SqlUse> of(ProgramIndex module, Callee callee) {
        return module.type(callee.owner()).isPresent() ? ofSignature(module, callee) : List.of();
    }

    /** The same, also for a compiled method. */
    static List<SqlUse> ofSignature(ProgramIndex module, Callee callee) {
        Optional<Method> method = module.methods()
                .signature(callee)
                .map(Member::method)
                .filter(each -> each.body().isEmpty() && !each.annotations().isEmpty());
        if (method.isEmpty()) {
            return List.of();
        }
        Known in = module.signature(callee.owner()).orElseThrow();
        AnnotationSql sql = new AnnotationSql(module, new FieldValues(module).evaluator(in));
        List<SqlUse> uses = method.get().annotations().stream()
                .flatMap(each ->
                        each.value("value").stream().flatMap(value -> sql.uses(value, sql.holding(each)).stream()))
                .filter(SqlUse::isRun)
                .toList();
        uses.forEach(
                use -> new StatementParameters(use, module, in, Parameter::span).bind(callee.epochs(), method.get()));
        return uses;
    }

    /** Records the SQL that runs with the permissions of the annotated member. */
    public void read(List<Annotation> annotations, Optional<Method> method) {
        for (Annotation annotation : annotations) {
            String type = evaluator.body().qualified(annotation.type());
            Optional<SqlElement> holding = holding(annotation);
            boolean elsewhere =
                    holding.filter(each -> each.runner() != Runner.METHOD).isPresent();
            method.filter(declared -> MapperInterfaces.providesCountedWrite(type))
                    .ifPresent(declared -> provided(annotation, declared));
            if (SqlAnnotations.isFree(type) || elsewhere) {
                continue;
            }
            if (SqlAnnotations.isLocated(type)
                    && annotation.value("value").filter(this::isStatement).isEmpty()) {
                TextExpression anything = TextExpression.hole(annotation.span().start());
                evaluator.body().use(anything, annotation.span(), true);
                continue;
            }
            for (Map.Entry<String, Expression> value : annotation.values().entrySet()) {
                boolean message = holding.isEmpty()
                        && (MessageNames.isOne(Names.simple(type)) || MessageNames.isOne(value.getKey()));
                for (SqlUse use : uses(value.getValue(), holding)) {
                    if (message) {
                        use.mark(SqlUse.Trait.MESSAGE);
                    }
                    method.ifPresent(declared ->
                            StatementParameters.bind(use, module, place().in(), place().epochs(), declared));
                    if (holding.isPresent() && method.filter(Method::isVoid).isPresent()) {
                        use.discardCount(annotation.span());
                    }
                }
            }
        }
    }

    /** Whether a value is more than the one word by which a statement is found in a file. */
    private boolean isStatement(Expression value) {
        List<String> texts = module.strings(value, place().in());
        return texts.isEmpty() || texts.stream().anyMatch(text -> !text.strip().matches("\\S*"));
    }

    /** The SQL is checked in the provider method, but the mapper method must return the update count. */
    private void provided(Annotation annotation, Method method) {
        boolean writes = place().isFencedWrite();
        if (writes && method.isVoid()) {
            evaluator.body().problems().add(Problem.returnsNoCount(annotation.span(), method.name()));
        }
    }

    /** Records named queries and custom entity SQL, which run for any caller. */
    public void readElsewhere(List<Annotation> annotations) {
        for (Annotation annotation : annotations) {
            Optional<SqlElement> holding = holding(annotation);
            if (holding.filter(each -> each.runner() != Runner.METHOD).isPresent()) {
                for (Expression value : annotation.values().values()) {
                    List<SqlUse> uses = uses(value, holding);

                    if (holding.get().runner() == Runner.PROVIDER) {
                        uses.forEach(SqlUse.Trait.RUN_BY_PROVIDER::mark);
                    } else if (NamedQueries.of(module).isUsed(module.string(annotation, "name", place().in()))) {
                        uses.forEach(SqlUse.Trait.BOUND_ELSEWHERE::mark);
                    }
                }
            } else {
                Trees.find(annotation, Expression.Annotated.class)
                        .map(Expression.Annotated::annotation)
                        .filter(inner -> holding(inner).isPresent())
                        .forEach(inner -> readElsewhere(List.of(inner)));
            }
        }
    }

    Optional<SqlElement> holding(Annotation annotation) {
        boolean isNative = annotation
                .value("nativeQuery")
                .filter(value -> Trees.isLiteral(value, "true"))
                .isPresent();
        return SqlAnnotations.holding(evaluator.body().qualified(annotation.type()), isNative);
    }

    /** Records and returns the strings of an annotation element. */
    private List<SqlUse> uses(Expression value, Optional<SqlElement> holding) {
        List<Expression> parts =
                value instanceof Expression.Array array && holding.isEmpty() ? array.elements() : List.of(value);
        List<SqlUse> found = new ArrayList<>();
        for (Expression part : parts) {
            Value read = holding.isPresent() ? joined(part) : evaluator.read(part);
            if (read instanceof Value.Text text) {
                Language language = holding.map(SqlElement::language).orElse(Language.UNKNOWN);
                found.add(new SqlUse(text.text(), part.span(), holding.isPresent(), Optional.empty(), language));
            }
        }
        evaluator.body().uses().addAll(found);
        return found;
    }

    /** Joins an array of lines into one statement. */
    private Value joined(Expression value) {
        if (!(value instanceof Expression.Array array)) {
            return evaluator.read(value);
        }
        List<Expression> parts = new ArrayList<>();
        for (Expression line : array.elements()) {
            if (!parts.isEmpty()) {
                parts.add(new Expression.Value(line.span(), " "));
            }
            parts.add(line);
        }
        return evaluator.read(new Expression.Concatenation(array.span(), parts, CompilerFacts.NONE));
    }

    private EnclosingMember place() {
        return evaluator.body().place();
    }
}
