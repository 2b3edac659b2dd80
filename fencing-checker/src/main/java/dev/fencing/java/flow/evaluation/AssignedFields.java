package dev.fencing.java.flow.evaluation;

import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks the strings that one member assigns or appends to fields. */
public final class AssignedFields {

    private record Given(Expression.Assignment at, Value value) {

        private boolean grows() {
            return at.operator().equals("+=");
        }
    }

    /**
     * The state of one field.
     *
     * @param now its value on the current path
     * @param given the assignments that may still be visible, latest first
     */
    private record Held(KnownField field, Variable now, Deque<Given> given) {}

    private final MethodState body;
    private final ExpressionEvaluator evaluator;
    private final Map<String, Held> fields = new LinkedHashMap<>();
    private final Map<String, Variable> builders = new LinkedHashMap<>();

    AssignedFields(MethodState body, ExpressionEvaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
    }

    void assign(Expression.Assignment assignment, KnownField field, Value value) {
        Held held = fields.computeIfAbsent(field.qualifiedName(), name -> begin(field, assignment));

        Value now = value;
        if (assignment.operator().equals("+=")) {
            TextExpression before =
                    evaluator.text(held.now().value(), assignment.target().span());
            now = new Value.Text(
                    before.then(evaluator.text(value, assignment.value().span())));
            dropPrefixes(held);
        }
        held.now().set(now);
        held.given().push(new Given(assignment, now));
    }

    private Held begin(KnownField field, Expression.Assignment assignment) {
        Value first = evaluator
                .fields()
                .initialString(field)
                .<Value>map(Value.Text::new)
                .orElse(assignment.operator().equals("=") ? Value.nothing() : Value.unknown());
        Variable now = body.memory().preexisting(field.field().name(), first, assignment.span());
        return new Held(field, now, new ArrayDeque<>());
    }

    /** Returns a builder field. Other methods may have changed its initial contents. */
    Value builder(KnownField field, Expression use) {
        Variable cell = builders.computeIfAbsent(field.qualifiedName(), name -> {
            TextExpression any = TextExpression.hole(use.span().start());
            TextExpression first = evaluator.fields().initialString(field).orElse(any);
            TextExpression now = switch (BuilderFields.changes(body.module(), field)) {
                case NONE -> first;
                case APPENDS -> new TextExpression.Choice(first, first.then(any));
                case ANY -> new TextExpression.Choice(first, any);
            };
            return body.memory().preexisting(field.field().name(), new Value.Text(now), use.span());
        });
        return cell.value().in(List.of(cell));
    }

    /** Drops the prefixes of the string that is being extended. */
    private void dropPrefixes(Held held) {
        boolean begun = false;
        while (!begun && !held.given().isEmpty()) {
            Given before = held.given().pop();
            add(held, before, Value.nothing());
            begun = !before.grows()
                    && before.value() instanceof Value.Text start
                    && held.now().value() instanceof Value.Text now
                    && TextExpression.growth(start.text(), now.text()).isPresent();
        }
    }

    /** Records the final values, and checks those that are not checked where the field is used. */
    public void end() {
        for (Held held : fields.values()) {
            boolean last = true;
            for (Given each : held.given()) {
                Value value = last && each.grows() ? held.now().value() : each.value();
                last = false;
                add(held, each, value);
                if (evaluator.fields().assignedStrings(held.field()).isEmpty()) {
                    evaluator.consume(
                            value,
                            each.at().value().span(),
                            held.field().field().name());
                }
            }
        }
        fields.clear();
        builders.values().forEach(builder -> evaluator.consume(builder.value(), builder.declared(), builder.name()));
        builders.clear();
    }

    private void add(Held held, Given given, Value value) {
        body.assigned().add(new MethodState.Assigned(given.at(), Optional.of(held.field()), value));
    }

    /** Accounts for a call of another method, which may change the builder fields. */
    void escape() {
        builders.values().forEach(Variable::escape);
    }
}
