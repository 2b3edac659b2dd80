package dev.fencing.code.dataflow;

import dev.fencing.code.heuristics.SqlShapes;
import dev.fencing.code.library.Jooq;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.tree.SourceFile;
import dev.fencing.code.tree.Trees;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Value.Fragment;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import dev.fencing.text.TextExpression.Constant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Evaluates constant fields and annotation elements. */
public final class FieldValues {

    private static final int MAX_DEPTH = 16;

    private record Cache(Map<String, Optional<Value>> constants) {}

    private final ProgramIndex module;

    /** The fields being evaluated, which ends cyclic definitions. */
    private final Set<String> active = new HashSet<>();

    public FieldValues(ProgramIndex module) {
        this.module = module;
    }

    /**
     * Returns the value of a field that is read at an offset of a file, if the field is constant or all of its values
     * are known.
     */
    Optional<Value> value(KnownField known, int use, SourceFile file) {
        Field field = known.field();
        if (!field.isFinal() || field.initializer().isEmpty()) {
            return assignedStrings(known).map(Value.Text::new);
        }
        boolean here =
                isText(known) && field.isPrivate() && known.in().file().path().equals(file.path());
        UnaryOperator<TextExpression> atUse = text -> new Constant(known.qualifiedName(), use, text, here);
        if (isText(known)) {
            return cached(known).flatMap(FieldValues::text).map(atUse).map(Value.Text::new);
        }
        if (field.type().equals("int")) {
            // It may be a parameter index.
            return cached(known)
                    .flatMap(Value::number)
                    .map(number -> new Value.Plain(
                            new Source.Other(field.name()), Optional.of(number.toString()), Optional.empty()));
        }
        if (Jooq.isOwn(module.qualified(field.type(), known.in()))
                && cached(known).orElse(null) instanceof Fragment part) {
            return Optional.of(new Fragment(
                    atUse.apply(part.text()),
                    part.bound(),
                    part.qualifier(),
                    part.column().map(atUse)));
        }
        List<String> arguments = field.arguments();
        boolean holdsStrings = field.type().equals("String[]")
                || (!arguments.isEmpty() && arguments.get(arguments.size() - 1).equals("String"));
        return holdsStrings ? initial(known).flatMap(container -> elements(container, atUse)) : Optional.empty();
    }

    /** Returns a list, array, map or supplier of strings, which are checked at its declaration. */
    private static Optional<Value> elements(Value container, UnaryOperator<TextExpression> atUse) {
        if (container instanceof Value.Named named && !named.values().texts().isEmpty()) {
            named.values().texts().replaceAll((name, text) -> atUse.apply(text));
            return Optional.of(named);
        }
        return container instanceof Value.Row row
                        && Value.Kept.anyOf(row.elements()).isPresent()
                ? Optional.of(new Value.Row(row.elements().stream()
                        .flatMap(each -> Value.Kept.textOf(each).stream())
                        .map(atUse)
                        .<Value>map(Value.Kept::new)
                        .toList()))
                : Optional.empty();
    }

    /**
     * Returns every string that is assigned to a private field, if all are known. They are checked where the field is
     * used.
     */
    public Optional<TextExpression> assignedStrings(KnownField field) {
        SourceFile file = field.in().file();
        return PrivateFieldStrings.isTracked(field.field())
                ? module.shared(PrivateFieldStrings.class, file.path(), () -> new PrivateFieldStrings(module, file))
                        .text(field)
                : Optional.empty();
    }

    Optional<TextExpression> initialString(KnownField field) {
        return initial(field).flatMap(FieldValues::text);
    }

    /** Evaluates a constructor argument of a constant. If it is a whole write, it is checked at its declaration. */
    Optional<Value> argument(KnownField constant, Expression argument, int use) {
        return evaluate(constant, argument)
                .flatMap(FieldValues::text)
                .map(text -> new Value.Text(new Constant(constant.qualifiedName(), use, text, false)))
                .map(text -> SqlShapes.isWrite(text) ? new Value.Kept(text.text()) : text);
    }

    /** Whether a field is a final string. */
    public static boolean isText(KnownField field) {
        return field.field().isFinal() && Names.isTextType(field.field().type());
    }

    /** Returns the string, or the strings of an array, that an annotation element holds. */
    public List<String> strings(Expression value, Known in) {
        return Trees.elements(value).stream()
                .flatMap(each -> text(evaluator(in).read(each)).stream())
                .flatMap(text -> Expansion.of(text).stream().limit(1))
                .map(each -> each.atUse().text())
                .toList();
    }

    /** Returns an evaluator for the initializers of a type. */
    public ExpressionEvaluator evaluator(Known in) {
        return new ExpressionEvaluator(
                new MethodState(module, EnclosingMember.toRead(in, Optional.empty(), Set.of())), this);
    }

    private Optional<Value> cached(KnownField field) {
        Map<String, Optional<Value>> cache =
                module.shared(Cache.class, "", () -> new Cache(new HashMap<>())).constants();
        Optional<Value> value =
                cache.getOrDefault(field.qualifiedName(), Optional.empty()).or(() -> initial(field));
        cache.put(field.qualifiedName(), value);
        return value;
    }

    private Optional<Value> initial(KnownField field) {
        return field.field().initializer().flatMap(value -> evaluate(field, value));
    }

    private Optional<Value> evaluate(KnownField field, Expression expression) {
        if (active.size() > MAX_DEPTH || !active.add(field.qualifiedName())) {
            return Optional.empty();
        }
        Value value = evaluator(field.in()).read(expression);
        active.remove(field.qualifiedName());
        return Optional.of(value);
    }

    private static Optional<TextExpression> text(Value value) {
        return value instanceof Value.Text text ? Optional.of(text.text()) : Optional.empty();
    }
}
