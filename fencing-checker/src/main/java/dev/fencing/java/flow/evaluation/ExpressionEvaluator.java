package dev.fencing.java.flow.evaluation;

import dev.fencing.finding.Provenance;
import dev.fencing.finding.Rule;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.Models;
import dev.fencing.java.flow.models.jdk.StringListModel;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.program.heuristics.MessageLists;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.resolve.Member;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.BuiltStatement;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.BoundValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Evaluates expressions to abstract values. */
public final class ExpressionEvaluator implements Evaluator {

    static final Set<String> BUILDERS =
            Set.of("java.lang.StringBuilder", "java.lang.StringBuffer", "java.util.StringJoiner");
    private static final Set<String> LOSSY = Set.of("byte", "short", "char", "float");
    private static final int MAX_QUOTE = 60;

    private final MethodState body;
    private final FieldValues fields;
    private final List<LibraryModel> models;
    private final CallEvaluator calls;
    private final BodyEvaluator code;
    private final ClosureEvaluator closures;
    private final AssignedFields assignedFields;
    private final OperatorEvaluator operators;
    private final CallOrigins origins;

    public ExpressionEvaluator(MethodState body, FieldValues fields) {
        this.body = body;
        this.fields = fields;

        this.models = Models.create(body, this);
        this.calls = new CallEvaluator(body, this);
        this.code = new BodyEvaluator(body, this);
        this.closures = new ClosureEvaluator(body, this, code);

        this.assignedFields = new AssignedFields(body, this);
        this.operators = new OperatorEvaluator(body, this);
        this.origins = new CallOrigins(body, this);
    }

    @Override
    public MethodState body() {
        return body;
    }

    public FieldValues fields() {
        return fields;
    }

    public BodyEvaluator code() {
        return code;
    }

    CallOrigins origins() {
        return origins;
    }

    EpochObjects objects() {
        return new EpochObjects(body.module());
    }

    public AssignedFields assignedFields() {
        return assignedFields;
    }

    @Override
    public Value read(Expression expression) {
        Budget.spend(20);
        Value value = body.memory().within(expression.span(), () -> evaluate(expression));
        return expression instanceof Expression.Lambda ? value : origins.remember(expression, value);
    }

    private Value evaluate(Expression expression) {
        if (expression instanceof Expression.Text text) {
            TextExpression literal = new TextExpression.Literal(text.text());
            // Offsets in a callee's file mean nothing in the file being checked.
            Span seen = body.seen(text.span());
            return new Value.Text(
                    seen.equals(text.span()) ? literal : new TextExpression.Applied(literal, List.of(), seen.start()));
        } else if (expression instanceof Expression.Value value) {
            return Value.literal(value.asWritten());
        } else if (expression instanceof Expression.Name || expression instanceof Expression.Select) {
            return new NameEvaluator(body, this).read(expression);
        } else if (expression instanceof Expression.Call call) {
            return calls.read(call);
        } else if (expression instanceof Expression.New made) {
            return new ConstructorCalls(body, this).read(made);
        } else if (expression instanceof Expression.Array array) {
            return row(array.elements());
        } else if (expression instanceof Expression.Concatenation concatenation) {
            return operators.concatenation(concatenation);
        } else if (expression instanceof Expression.Conditional conditional) {
            return operators.either(conditional);
        } else if (expression instanceof Expression.Switch chosen) {
            return code.switched(chosen);
        } else if (expression instanceof Expression.Lambda lambda) {
            return supplied(lambda, closures.lambda(lambda, Optional.empty()));
        } else if (expression instanceof Expression.Reference reference) {
            return new MethodReferences(body, this).read(reference, Optional.empty());
        } else if (expression instanceof Expression.Assignment assignment) {
            return new AssignmentEvaluator(body, this).read(assignment);
        } else if (expression instanceof Expression.Element element) {
            return operators.element(element);
        } else if (expression instanceof Expression.Cast cast) {
            Value value = read(cast.value());
            return value.isClaim() && LOSSY.contains(cast.type()) ? opaque(cast) : value;
        } else if (expression instanceof Expression.Operation operation) {
            return operators.operation(operation);
        } else if (expression instanceof Expression.TypePattern pattern) {
            code.match(pattern, Value.other(pattern.name()));
        } else if (expression instanceof Expression.TooDeep) {
            body.report(
                    Rule.UnparsableSql,
                    expression.span(),
                    "This expression names a protected table but is nested too deeply to analyse.",
                    "Split it into local variables.");
        }
        return Value.other(written(expression.span()));
    }

    /** A supplier of a string is modelled as a list of one element, and a supplier of the epoch as a token. */
    private static Value supplied(Expression.Lambda lambda, Value given) {
        if (given.isClaim()) {
            return given;
        }
        return lambda.parameters().isEmpty() && given instanceof Value.Text text
                ? new Value.Row(List.of(new Value.DeclaredText(text.text())))
                : Value.unknown();
    }

    @Override
    public String written(Span span) {
        String source = body.file().text();
        StringBuilder text = new StringBuilder();
        for (int i = span.start(); i < Math.min(span.end(), source.length()) && text.length() <= MAX_QUOTE; i++) {
            if (source.charAt(i) > ' ') {
                text.append(source.charAt(i));
            } else if (i == span.start() || source.charAt(i - 1) > ' ') {
                text.append(' ');
            }
        }
        return text.length() <= MAX_QUOTE ? text.toString() : text.substring(0, MAX_QUOTE) + "…";
    }

    @Override
    public SqlUse.Bound bound(Value value, Span at) {
        Optional<Span> passed =
                value instanceof Value.Plain plain ? plain.passed().map(Value.Argument::at) : Optional.empty();
        return new SqlUse.Bound(
                value instanceof Value.Bean
                        ? objects().foreign(value).orElseGet(() -> value.origin(written(at)))
                        : value.origin(written(at)),
                passed.orElseGet(() -> body.seen(at)),
                true,
                constant(value));
    }

    private static Optional<BoundValue.Constant> constant(Value value) {
        return value instanceof Value.Plain plain
                ? plain.literal().flatMap(BoundValue.Constant::ofLiteral)
                : value.string().map(BoundValue.Constant::string);
    }

    @Override
    public TextExpression text(Value value, Span at) {
        if (value instanceof Value.Text text) {
            return text.text();
        }
        if (value instanceof Value.DeclaredText kept) {
            return kept.text();
        }
        if (value instanceof Value.StringList list && !list.around().isEmpty()) {
            return text(
                    model(StringListModel.class)
                            .joined(list, list.around(), list.around().get(0)),
                    at);
        }
        if (value instanceof Value.Clauses given) {
            return given.clauses().text();
        }
        if (value instanceof Value.Plain plain) {
            return plain.literal()
                    .<TextExpression>map(literal -> TextExpression.literal(literal, at.start()))
                    .orElseGet(() -> new TextExpression.Hole(at.start(), plain.parameter()));
        }
        return TextExpression.hole(at.start());
    }

    @Override
    public SqlUse use(BuiltStatement statement) {
        SqlUse use = statement.use();
        Budget.spend(body.uses().size());
        if (body.uses().lastIndexOf(use) < 0) {
            body.uses().add(use);
        }
        return use;
    }

    @Override
    public void consume(Value value, Span at, boolean run) {
        if (value instanceof Value.Text text) {
            body.use(text.text(), at, run);
        } else if (value instanceof Value.StringList joiner && joiner.around().size() > 1) {
            body.use(text(joiner, at), at, run);
        } else if (value instanceof Value.Building building) {
            building.statements().forEach(this::use);
        } else if (value instanceof Value.Wrapped wrapped) {
            wrapped.statements(Verb.UPDATE, at).forEach(this::use);
        } else if (value instanceof Value.Clauses given) {
            body.use(given.clauses().text(), at, run);
        }
    }

    /** Records that SQL is stored under a name, which may show that it is only a message. */
    public void consume(Value value, Span at, String into) {
        if (MessageNames.isOne(into)) {
            markMessage(value, at);
        } else {
            consume(value, at, false);
        }
    }

    @Override
    public void markMessage(Value value, Span at) {
        int first = body.uses().size();
        consume(value, at, false);
        body.usesSince(first).forEach(SqlUse.Trait.MESSAGE::mark);
        MessageLists.markMessage(value, body.uses());
    }

    @Override
    public Value row(List<Expression> elements) {
        List<Value> values = new ArrayList<>();
        for (Expression element : elements) {
            Value value = read(element);
            int before = body.uses().size();
            consume(value, element.span(), false);
            model(StringListModel.class).element(value, body.usesSince(before));
            values.add(Sequences.asElement(value, body.memory(), element.span()));
        }
        Value row = new Value.Row(values);
        if (MessageLists.areMessages(elements, body.module().sql())) {
            MessageLists.markMessage(row, body.uses());
        }
        return row;
    }

    @Override
    public Value kept(Value value, Variable variable) {
        boolean mutable = value instanceof Value.Text
                ? BUILDERS.contains(variable.type())
                : value instanceof Value.Clauses || value instanceof Value.StringList || Sequences.isList(value);
        return mutable && value.cells().isEmpty()
                ? value.in(List.of(body.memory().allocate(value, variable.declared())))
                : value;
    }

    @Override
    public ExpressionEvaluator in(ProgramIndex.Known type) {
        return fields.evaluator(type);
    }

    @Override
    public boolean isLogging() {
        return calls.isLogging();
    }

    @Override
    public ClosureEvaluator closures() {
        return closures;
    }

    @Override
    public void invoke(ProgramIndex.Known in, Method method, List<Value> arguments, Span call) {
        new InvocationEvaluator(body, this).evaluate(new Member(in, method), arguments, Optional.of(call));
    }

    @Override
    public Value orElse(Value value, Expression fallback) {
        return new ClaimCalls(body, this).orElse(value, fallback);
    }

    @Override
    public Optional<Provenance> property(String type, String path, String written) {
        return new BeanProperties(body.module()).get(type, path, written);
    }

    @Override
    public boolean holdsEpoch(String type) {
        return EpochFields.of(body.module()).hasClaimField(type);
    }

    @Override
    public <T extends LibraryModel> T model(Class<T> type) {
        return firstModel(model -> type.isInstance(model) ? Optional.of(type.cast(model)) : Optional.empty())
                .orElseThrow();
    }

    <T> Optional<T> firstModel(Function<LibraryModel, Optional<T>> question) {
        for (LibraryModel model : models) {
            Optional<T> answer = question.apply(model);
            if (answer.isPresent()) {
                return answer;
            }
        }
        return Optional.empty();
    }
}
