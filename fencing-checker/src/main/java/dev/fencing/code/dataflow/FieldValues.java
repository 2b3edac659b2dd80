package dev.fencing.code.dataflow;

import dev.fencing.code.heuristics.SqlShapes;
import dev.fencing.code.library.Jooq;
import dev.fencing.code.resolve.Names;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.state.MethodState;
import dev.fencing.code.tree.Expression;
import dev.fencing.code.tree.Field;
import dev.fencing.code.value.Value;
import dev.fencing.code.value.Value.Fragment;
import dev.fencing.rule.Bindings.Source;
import dev.fencing.sql.SqlText;
import dev.fencing.text.Alternative;
import dev.fencing.text.Expansion;
import dev.fencing.text.TextExpression;
import dev.fencing.text.TextExpression.Constant;
import dev.fencing.text.TextExpression.Literal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Evaluates constant fields and annotation elements. */
public final class FieldValues {

    private static final int DEEP = 16;

    private final ProgramIndex module;
    private final Set<String> open;

    public FieldValues(ProgramIndex module) {
        this(module, new HashSet<>());
    }

    private FieldValues(ProgramIndex module, Set<String> open) {
        this.module = module;
        this.open = open;
    }

    /**
     * The text of a field as used at {@code use} in the file {@code path}, if the field keeps one text for ever, or if
     * all that it is given is known.
     */
    public Optional<TextExpression> text(KnownField field, int use, String path) {
        Optional<TextExpression> given = given(field);
        if (given.isPresent()) {
            return given;
        }
        boolean here = field.field().isPrivate() && field.in().file().path().equals(path);
        return value(field).map(text -> new Constant(field.qualifiedName(), use, text, here));
    }

    private Optional<TextExpression> value(KnownField field) {
        String name = field.qualifiedName();
        Optional<TextExpression> known = cache().constants().get(name);
        if (known != null) {
            return known;
        }
        if (!isText(field) || field.field().initializer().isEmpty() || open.size() > DEEP || !open.add(name)) {
            return Optional.empty();
        }
        Value value = evaluator(field.in()).read(field.field().initializer().get());
        open.remove(name);
        Optional<TextExpression> text =
                value instanceof Value.Text found ? Optional.of(found.text()) : Optional.empty();
        cache().constants().put(name, text);
        return text;
    }

    /**
     * The text that a private field is given, if all is known: judged for those that use it, placed where it stands.
     */
    public Optional<TextExpression> given(KnownField field) {
        return isGivenText(field)
                ? module.shared(
                                PrivateFieldStrings.class,
                                field.in().file().path(),
                                () -> new PrivateFieldStrings(module, field.in().file()))
                        .text(field)
                : Optional.empty();
    }

    /** The text that a field is begun with, whatever it is given later. */
    Optional<TextExpression> initial(KnownField field) {
        if (field.field().initializer().isEmpty() || open.size() > DEEP || !open.add(field.qualifiedName())) {
            return Optional.empty();
        }
        Value value = evaluator(field.in()).read(field.field().initializer().get());
        open.remove(field.qualifiedName());
        return value instanceof Value.Text text ? Optional.of(text.text()) : Optional.empty();
    }

    /** What a constant object was made with, as used at {@code use}; a write stands for itself where it is written. */
    Optional<Value> argument(KnownField constant, Expression argument, int use) {
        if (open.size() > DEEP || !open.add(constant.qualifiedName())) {
            return Optional.empty();
        }
        Value value = evaluator(constant.in()).read(argument);
        open.remove(constant.qualifiedName());
        if (!(value instanceof Value.Text text)) {
            return Optional.empty();
        }
        TextExpression used = new Constant(constant.qualifiedName(), use, text.text(), false);
        return Optional.of(SqlShapes.isWrite(value) ? new Value.Kept(used) : new Value.Text(used));
    }

    /** The texts that a constant list, array, map or supplier keeps, as used at {@code use}. */
    public Optional<Value> texts(KnownField field, int use) {
        boolean maybe = field.field().isFinal() && keepsTexts(field.field());
        if (!maybe || open.size() > DEEP || !open.add(field.qualifiedName())) {
            return Optional.empty();
        }
        Value value = evaluator(field.in()).read(field.field().initializer().get());
        open.remove(field.qualifiedName());
        UnaryOperator<TextExpression> used = text -> new Constant(field.qualifiedName(), use, text, false);
        if (value instanceof Value.Named named && !named.values().texts().isEmpty()) {
            named.values().texts().replaceAll((name, text) -> used.apply(text));
            return Optional.of(named);
        }
        if (!(value instanceof Value.Row row) || row.elements().isEmpty()) {
            return Optional.empty();
        }
        List<Value> kept = row.elements().stream()
                .flatMap(element -> Value.Kept.textOf(element).stream())
                .<Value>map(text -> new Value.Kept(used.apply(text)))
                .toList();
        return kept.size() == row.elements().size() ? Optional.of(new Value.Row(kept)) : Optional.empty();
    }

    private static boolean keepsTexts(Field field) {
        boolean strings = field.type().equals("String[]")
                || (field.arguments().contains("String")
                        && field.arguments().get(field.arguments().size() - 1).equals("String"));
        return strings && field.initializer().isPresent();
    }

    /** The table, column or condition of a statement that a constant field keeps, as used at {@code use}. */
    Optional<Fragment> part(KnownField field, int use) {
        UnaryOperator<TextExpression> used = text -> new Constant(field.qualifiedName(), use, text, false);
        return part(field)
                .map(kept -> new Fragment(
                        used.apply(kept.text()),
                        kept.bound(),
                        kept.qualifier(),
                        kept.column().map(used)));
    }

    private Optional<Fragment> part(KnownField field) {
        String name = field.qualifiedName();
        Optional<Fragment> known = cache().parts().get(name);
        if (known != null) {
            return known;
        }
        String type = module.qualified(field.field().type(), field.in());
        boolean maybe = field.field().isFinal() && Jooq.isOwn(type);
        if (!maybe || field.field().initializer().isEmpty() || open.size() > DEEP || !open.add(name)) {
            return Optional.empty();
        }
        Value value = evaluator(field.in()).read(field.field().initializer().get());
        open.remove(name);
        Optional<Fragment> part = value instanceof Fragment found ? Optional.of(found) : Optional.empty();
        cache().parts().put(name, part);
        return part;
    }

    /** Whether a field is a constant that holds text. */
    public static boolean isText(KnownField field) {
        return field.field().isFinal() && holdsText(field);
    }

    /** Whether a private field is given its text, or another text, by the code of its class. */
    static boolean isGivenText(KnownField field) {
        boolean constant =
                field.field().isFinal() && field.field().initializer().isPresent();
        boolean injected =
                !field.field().isFinal() && !field.field().annotations().isEmpty();
        return field.field().isPrivate() && !constant && !injected && holdsText(field);
    }

    private static boolean holdsText(KnownField field) {
        return Names.isTextType(field.field().type());
    }

    /** The constant that a class outside the sources holds. */
    Optional<TextExpression> outside(String type, String name, int use) {
        return module.outside().constant(type, name).map(value -> constant(type + "." + name, value, use));
    }

    static TextExpression constant(String name, String value, int use) {
        return new Constant(
                name, use, new Literal(SqlText.builder().appendAt(value, use).build()), false);
    }

    /** The texts of an annotation's value: one, or the elements of an array. */
    public List<String> strings(Expression value, ProgramIndex.Known in) {
        if (value instanceof Expression.Array array) {
            return array.elements().stream()
                    .flatMap(each -> strings(each, in).stream())
                    .toList();
        }
        if (evaluator(in).read(value) instanceof Value.Text text) {
            List<Alternative> all = Expansion.of(text.text());
            return all.stream().map(each -> each.atUse().text()).limit(1).toList();
        }
        return List.of();
    }

    ExpressionEvaluator evaluator(ProgramIndex.Known in) {
        EnclosingMember nowhere = EnclosingMember.toRead(in, Optional.empty(), Set.of());
        return new ExpressionEvaluator(new MethodState(module, nowhere), new FieldValues(module, open));
    }

    /** Returns the value of an {@code int} constant, which may be a parameter index. */
    Optional<Value> number(KnownField field) {
        if (!field.field().isFinal()
                || !field.field().type().equals("int")
                || open.size() > DEEP
                || !open.add(field.qualifiedName())) {
            return Optional.empty();
        }
        Optional<Integer> number =
                field.field().initializer().map(evaluator(field.in())::read).flatMap(Value::number);
        open.remove(field.qualifiedName());
        return number.map(value -> new Value.Plain(
                new Source.Other(field.field().name()), Optional.of(value.toString()), Optional.empty()));
    }

    private record Cache(Map<String, Optional<TextExpression>> constants, Map<String, Optional<Fragment>> parts) {}

    private Cache cache() {
        return module.shared(Cache.class, "", () -> new Cache(new HashMap<>(), new HashMap<>()));
    }
}
