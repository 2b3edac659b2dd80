package dev.fencing.code;

import dev.fencing.code.LambdaParameters.Purpose;
import dev.fencing.code.Module.KnownField;
import dev.fencing.code.library.FencingRuntime;
import dev.fencing.code.library.Operation.Verb;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Span;
import dev.fencing.code.tree.WrittenType;
import dev.fencing.code.value.BuiltStatement;
import dev.fencing.code.value.Lattice;
import dev.fencing.code.value.ProseNames;
import dev.fencing.code.value.Sequences;
import dev.fencing.code.value.SqlUse;
import dev.fencing.code.value.Store;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Variable;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.rule.Rule;
import dev.fencing.sql.SqlText;
import dev.fencing.text.TextExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads expressions: what text they give, and whether a value is the claim's epoch. */
final class ExpressionReader {

    private static final Set<String> BUILDERS =
            Set.of("java.lang.StringBuilder", "java.lang.StringBuffer", "java.util.StringJoiner");
    private static final int LONGEST_QUOTE = 60;

    private final Body body;
    private final Fields fields;
    private final CallReader calls;
    private final CodeReader code;
    private final ElementTypes elementTypes;
    private final AssignedTexts assignedTexts;
    private final AssignmentReader assignments;
    private final ExpressionTypes types;

    ExpressionReader(Body body, Fields fields) {
        this.body = body;
        this.fields = fields;
        this.types = new ExpressionTypes(body, this);
        this.calls = new CallReader(body, this);
        this.code = new CodeReader(body, this);
        this.elementTypes = new ElementTypes(body, this);
        this.assignedTexts = new AssignedTexts(body, this);
        this.assignments = new AssignmentReader(body, this);
    }

    Body body() {
        return body;
    }

    Fields fields() {
        return fields;
    }

    CodeReader code() {
        return code;
    }

    ElementTypes elementTypes() {
        return elementTypes;
    }

    AssignedTexts assignedTexts() {
        return assignedTexts;
    }

    ExpressionTypes types() {
        return types;
    }

    CallReader calls() {
        return calls;
    }

    /** Reads what is kept in a variable or field of a type, as written. */
    Value readAs(WrittenType type, Expression expression) {

        if (expression instanceof Expression.Lambda lambda) {
            Value given = code.lent().lambda(lambda, Optional.empty(), new LambdaParameters(body, this).ofType(type));
            return supplied(lambda, given);
        }
        return read(expression);
    }

    Value read(Expression expression) {
        if (expression instanceof Expression.Text text) {
            TextExpression literal = new TextExpression.Literal(text.text());
            // Offsets in a callee's file mean nothing in the file being checked.
            Span seen = body.seen(text.span());
            return new Value.Text(
                    seen.equals(text.span()) ? literal : new TextExpression.Applied(literal, List.of(), seen.start()));
        } else if (expression instanceof Expression.Value value) {
            return new Value.Plain(
                    new Source.Other(value.asWritten()), Optional.of(value.asWritten()), Optional.empty());
        } else if (expression instanceof Expression.Name name) {
            return name(name);
        } else if (expression instanceof Expression.Select select) {
            return select(select);
        } else if (expression instanceof Expression.Call call) {
            return calls.read(call);
        } else if (expression instanceof Expression.New made) {
            return calls.made(made);
        } else if (expression instanceof Expression.Array array) {
            return row(array.elements());
        } else if (expression instanceof Expression.Concatenation concatenation) {
            return concatenation(concatenation);
        } else if (expression instanceof Expression.Conditional conditional) {
            read(conditional.condition());
            return either(conditional.whenTrue(), conditional.whenFalse());
        } else if (expression instanceof Expression.Switch chosen) {
            return code.switched(chosen);
        } else if (expression instanceof Expression.Lambda lambda) {
            return supplied(lambda, code.lent().lambda(lambda, Optional.empty(), Purpose.UNKNOWN));
        } else if (expression instanceof Expression.Reference reference) {
            return calls.reference(reference);
        } else if (expression instanceof Expression.Assignment assignment) {
            return assignments.read(assignment);
        } else if (expression instanceof Expression.Element element) {
            return element(element);
        } else if (expression instanceof Expression.Cast cast) {
            return readAs(new WrittenType(cast.type(), List.of()), cast.value());
        } else if (expression instanceof Expression.Operation operation) {
            return operation(operation);
        } else if (expression instanceof Expression.TypePattern pattern) {
            code.declare(pattern, Value.other(pattern.name()));
        } else if (expression instanceof Expression.TooDeep) {
            tooDeep(expression.span());
        }
        return Value.other(written(expression.span()));
    }

    /** A supplier of a text keeps it as a list of one does. What supplies the epoch is asked for it as the token is. */
    private static Value supplied(Expression.Lambda lambda, Value given) {
        if (given.isClaim()) {
            return given;
        }
        return lambda.parameters().isEmpty() && given instanceof Value.Text text
                ? new Value.Row(List.of(new Value.Kept(text.text())))
                : Value.unknown();
    }

    private void tooDeep(Span at) {
        body.problems()
                .add(new Problem(
                        Rule.UnparsableSql,
                        at,
                        Optional.empty(),
                        "This expression nests too deeply to be read, and mentions a declared table.",
                        Optional.of("Break it up into variables.")));
    }

    /** What is written at a place, shortened to what fits in a sentence. */
    String written(Span span) {
        String text = body.file().written(span).replaceAll("\\s+", " ");
        return text.length() <= LONGEST_QUOTE ? text : text.substring(0, LONGEST_QUOTE) + "…";
    }

    /** A value as it is bound at a place; one that was passed to a helper is bound where it was passed. */
    SqlUse.Bound bound(Value value, Span at) {
        Optional<Span> passed = value instanceof Value.Plain plain ? plain.passed() : Optional.empty();
        return new SqlUse.Bound(value.origin(written(at)), passed.orElseGet(() -> body.seen(at)));
    }

    /** A value as part of a text. */
    TextExpression text(Value value, Span at) {
        if (value instanceof Value.Text text) {
            return text.text();
        }
        if (value instanceof Value.Kept kept) {
            return kept.text();
        }
        if (value instanceof Value.Listed list && !list.around().isEmpty()) {
            return text(calls.listed().joined(list, list.around(), list.around().get(0)), at);
        }
        if (value instanceof Value.Clauses given) {
            return given.clauses().text();
        }
        if (value instanceof Value.Plain plain) {
            return plain.literal()
                    .<TextExpression>map(literal -> new TextExpression.Literal(
                            SqlText.builder().appendAt(literal, at.start()).build()))
                    .orElseGet(() -> new TextExpression.Hole(at.start(), plain.parameter()));
        }
        return TextExpression.hole(at.start());
    }

    /** The use of a statement that is put together, which is one however often it is run. */
    SqlUse use(BuiltStatement statement) {
        return statement.use(body.uses()::add);
    }

    /** Text leaves what can be followed: it is judged as it is now. */
    void consume(Value value, Span at, boolean run) {
        if (value instanceof Value.Text text) {
            body.uses().add(new SqlUse(text.text(), at, run, Optional.empty()));
        } else if (value instanceof Value.Building building) {
            building.statements().forEach(this::use);
        } else if (value instanceof Value.Wrapped wrapped) {
            wrapped.statements(Verb.UPDATE, at).forEach(this::use);
        } else if (value instanceof Value.Clauses given) {
            body.uses().add(new SqlUse(given.clauses().text(), at, run, Optional.empty()));
        }
    }

    /** Text is put into something of this name, where nobody runs it if people read it there. */
    void consume(Value value, Span at, String into) {
        if (ProseNames.isOne(into)) {
            tell(value, at);
        } else {
            consume(value, at, false);
        }
    }

    /** Text is put where people read it. */
    void tell(Value value, Span at) {
        int first = body.uses().size();
        consume(value, at, false);
        body.uses().subList(first, body.uses().size()).forEach(SqlUse::tell);
        Neighbours.tell(value, body.uses());
    }

    Value row(List<Expression> elements) {
        List<Value> values = new ArrayList<>();
        for (Expression element : elements) {
            Value value = read(element);
            int before = body.uses().size();
            consume(value, element.span(), false);
            calls.listed()
                    .element(value, body.uses().subList(before, body.uses().size()));
            values.add(value);
        }
        Value row = new Value.Row(values);
        if (Neighbours.areWords(elements)) {
            Neighbours.tell(row, body.uses());
        }
        return row;
    }

    private Value either(Expression one, Expression other) {
        Store before = body.memory().store();
        Value left = read(one);
        Store afterLeft = body.memory().store();
        body.memory().restore(before);
        Value right = read(other);
        body.memory().restore(afterLeft.join(body.memory().store()));
        if ((left instanceof Value.Text || right instanceof Value.Text)
                && left.cells().isEmpty()
                && right.cells().isEmpty()) {
            return new Value.Text(TextExpression.either(text(left, one.span()), text(right, other.span())));
        }
        return Lattice.join(left, right, other.span());
    }

    private Value concatenation(Expression.Concatenation concatenation) {
        TextExpression joined = new TextExpression.Nothing();
        boolean isText = false;
        Optional<Integer> sum = Optional.of(0);
        ConstantObjects constants = new ConstantObjects(body, this);
        for (Expression part : concatenation.parts()) {
            Value value = constants.inText(part).orElseGet(() -> read(part));
            sum = sum.flatMap(before -> value.number().map(next -> before + next));
            isText |= value instanceof Value.Text
                    || value instanceof Value.Kept
                    || types.of(part).filter("java.lang.String"::equals).isPresent();
            joined = joined.then(text(value, part.span()));
        }
        return isText
                ? new Value.Text(joined)
                : new Value.Plain(
                        new Source.Other(written(concatenation.span())), sum.map(String::valueOf), Optional.empty());
    }

    private Value operation(Expression.Operation operation) {
        Optional<Value> counted = assignments.counted(operation);
        if (counted.isPresent()) {
            return counted.get();
        }
        // Whether the second condition is looked at is for the first to decide.
        boolean decides =
                operation.operator().equals("&&") || operation.operator().equals("||");
        List<Expression> operands = operation.operands();
        Value first = operands.isEmpty() ? Value.unknown() : read(operands.get(0));
        for (Expression operand : operands.subList(Math.min(1, operands.size()), operands.size())) {
            if (operand instanceof Expression.TypePattern pattern) {
                code.declare(pattern, first);
            } else if (decides) {
                body.memory().optionally(() -> read(operand));
            } else {
                read(operand);
            }
        }
        if (operation.operator().startsWith("++")
                || operation.operator().endsWith("++")
                || operation.operator().contains("--")) {
            assignments.store(operands.get(0), Value.other(written(operation.span())));
        }
        return Value.other(written(operation.span()));
    }

    private Value element(Expression.Element element) {
        Value array = read(element.array());
        Value index = read(element.index());
        if (array instanceof Value.Row row
                && index.number().filter(at -> at < row.elements().size()).isPresent()) {
            return row.elements().get(index.number().get());
        }
        if (array instanceof Value.Row row && Value.Kept.anyOf(row.elements()).isPresent()) {
            return Value.Kept.anyOf(row.elements()).orElseThrow();
        }
        boolean any = !(Sequences.of(array).any() instanceof Source.Other);
        return any ? Value.unknown() : Value.other(written(element.span()));
    }

    /** Returns a value as a variable holds it: a mutable object gets a heap cell when it is first stored. */
    Value kept(Value value, Variable variable) {
        boolean mutable = value instanceof Value.Text
                ? BUILDERS.contains(variable.type())
                : value instanceof Value.Clauses || value instanceof Value.Listed || Sequences.isList(value);
        return mutable && value.cells().isEmpty()
                ? value.in(List.of(body.memory().allocate(value, variable.declared())))
                : value;
    }

    private Value name(Expression.Name name) {
        Optional<Variable> variable = body.variables().find(name.name());
        if (variable.isPresent()) {
            variable.get().read();
            code.lent().used(variable.get());
            return variable.get().value();
        }
        Optional<KnownField> field = types.field(name.name());
        if (field.isPresent()) {
            return own(field.get(), name);
        }
        for (String owner : body.names().staticOwners(name.name())) {
            Optional<Value> imported = constant(owner, name.name(), name);
            if (imported.isPresent()) {
                return imported.get();
            }
        }
        return otherwise(name, name.name());
    }

    private Value select(Expression.Select select) {
        if (isThis(select.target())) {
            return types.field(select.name())
                    .map(found -> own(found, select))
                    .orElseGet(() -> otherwise(select, written(select.span())));
        }
        Optional<Value> ofConstant = new ConstantObjects(body, this).asked(select);
        if (ofConstant.isPresent()) {
            return ofConstant.get();
        }
        Optional<String> type = types.named(select.target());
        if (type.isPresent()) {
            return constant(type.get(), select.name(), select)
                    .orElseGet(() -> otherwise(select, written(select.span())));
        }
        read(select.target());
        return types.of(select.target())
                .flatMap(owner -> body.module().field(owner, select.name()))
                .map(found -> value(found, select))
                .orElseGet(() -> otherwise(select, written(select.span())));
    }

    private Optional<Value> constant(String type, String name, Expression use) {
        Optional<KnownField> known = body.module().field(type, name);
        if (known.isPresent()) {
            return Optional.of(value(known.get(), use));
        }
        return fields.outside(type, name, use.span().start()).map(Value.Text::new);
    }

    /** The value of a field of the object itself. */
    private Value own(KnownField field, Expression use) {
        return BUILDERS.contains(types.of(field))
                ? assignedTexts.built(field, use)
                : new Overrides(body, this).ofReceiver(field, use.span()).orElseGet(() -> value(field, use));
    }

    private Value value(KnownField field, Expression use) {
        return fields.text(field, use.span().start(), body.file().path())
                .<Value>map(Value.Text::new)
                .or(() -> fields.number(field))
                .or(() -> fields.part(field, use.span().start()))
                .or(() -> fields.texts(field, use.span().start()))
                .or(() -> Optional.of(field)
                        .filter(body.module().keptEpochs()::isKept)
                        .map(kept -> Value.claim()))
                .orElseGet(() -> otherwise(use, written(use.span())));
    }

    private Value otherwise(Expression expression, String written) {
        Optional<String> constant = expression.facts().constant();
        if (constant.isPresent()) {
            return new Value.Text(
                    Fields.constant(written, constant.get(), expression.span().start()));
        }
        return types.of(expression).filter(ExpressionReader::isToken).isPresent()
                ? Value.claim()
                : Value.other(written);
    }

    static boolean isToken(String type) {
        return type.equals(FencingRuntime.TOKEN) || type.equals("FencingToken");
    }

    static boolean isThis(Expression expression) {
        if (expression instanceof Expression.Select select) {
            return select.name().equals("this");
        }
        return expression instanceof Expression.Name name && name.name().equals("this");
    }

    /** Whether an expression is the object itself, as it is or as what it extends. */
    static boolean isItself(Expression expression) {
        return isThis(expression)
                || (expression instanceof Expression.Name name && name.name().equals("super"));
    }

    /** Returns an evaluator for the field initializers of another class. */
    ExpressionReader in(Module.Known type) {
        return fields.reader(type);
    }
}
