package dev.fencing.java.flow.evaluation;

import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.flow.state.Receiver;
import dev.fencing.java.libraries.LibraryTypes;
import dev.fencing.java.program.heuristics.SqlValues;
import dev.fencing.java.program.resolve.MethodLookup;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.program.types.Usages;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Field;
import dev.fencing.java.syntax.tree.Method;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Value.Fragment;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.java.values.strings.TextExpression.Constant;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
                    .map(number -> Value.other(field.name(), Optional.of(number.toString())));
        }
        if (LibraryTypes.mayBeFragment(module.typeOf(known)) && cached(known).orElse(null) instanceof Fragment part) {
            return Optional.of(new Fragment(
                    atUse.apply(part.text()),
                    part.bound(),
                    part.qualifier(),
                    part.column().map(atUse),
                    part.loose()));
        }
        List<String> arguments = field.arguments();
        boolean holdsStrings = field.type().equals("String[]")
                || (!arguments.isEmpty() && arguments.get(arguments.size() - 1).equals("String"));
        return holdsStrings && !new Usages(module).changesContents(known)
                ? initial(known).flatMap(container -> elements(container, atUse))
                : Optional.empty();
    }

    /** Returns a list, array, map or supplier of strings, which are checked at its declaration. */
    private static Optional<Value> elements(Value container, UnaryOperator<TextExpression> atUse) {
        if (container instanceof Value.Named named && !named.entries().texts().isEmpty()) {
            named.change(entries -> entries.mapTexts(atUse));
            return Optional.of(named);
        }
        return container instanceof Value.Row row
                        && Value.DeclaredText.anyOf(row.elements()).isPresent()
                ? Optional.of(new Value.Row(row.elements().stream()
                        .flatMap(each -> Value.DeclaredText.textOf(each).stream())
                        .map(atUse)
                        .<Value>map(Value.DeclaredText::new)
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

    /** Returns a final string field of a constant object. A whole write is checked at the constant's declaration. */
    Optional<Value> component(KnownField constant, Known type, List<Expression> arguments, String field, int use) {
        return cached(
                        constant.qualifiedName() + "#" + field,
                        () -> Optional.of(constructed(
                                type,
                                arguments.stream()
                                        .map(evaluator(constant.in())::read)
                                        .toList(),
                                field,
                                false)))
                .flatMap(value -> atUse(value, constant.qualifiedName(), use));
    }

    /** Returns a final string field as the constructors of a subclass initialise it. */
    Optional<Value> inherited(Known subclass, String field, Span use) {
        return atUse(stored(subclass, field, false), subclass.type().qualifiedName() + "." + field, use.start());
    }

    /** The same for {@link NameSources}. A constructor may read the field of another object of its class. */
    Optional<Value> ofAnyObject(Known type, String field, Span use) {
        String name = type.type().qualifiedName();
        return cached(name + "?" + field, () -> Optional.of(stored(type, field, true)))
                .flatMap(value -> atUse(value, name + "." + field, use.start()));
    }

    private Value stored(Known subclass, String field, boolean seeksNames) {
        List<Method> constructors = constructors(subclass).toList();
        Stream<Integer> arities = constructors.isEmpty()
                ? Stream.of(0)
                : constructors.stream().map(each -> each.parameters().size());
        List<Value> values = arities.map(
                        count -> constructed(subclass, Collections.nCopies(count, Value.unknown()), field, seeksNames))
                .toList();
        return Lattice.joinAll(values, subclass.type().span());
    }

    private static Optional<Value> atUse(Value value, String name, int use) {
        return text(value)
                .map(text -> new Value.Text(new Constant(name, use, text, false)))
                .map(text -> SqlValues.isWrite(text) ? new Value.DeclaredText(text.text()) : text);
    }

    private static Stream<Method> constructors(Known type) {
        return type.type().methods().stream().filter(method -> method.name().equals("<init>"));
    }

    /** Evaluates the constructors that take these arguments, and returns what they store in a field. */
    Value constructed(Known type, List<Value> arguments, String field, boolean seeksNames) {
        List<Value> stored = new ArrayList<>();
        if (constructors(type).findAny().isEmpty() && !type.type().name().isEmpty()) {
            int index = MethodLookup.components(type.type(), arguments.size()).indexOf(field);
            if (index >= 0) {
                boolean changed = type.type().initializers().stream()
                        .flatMap(block -> Trees.find(block, Expression.Assignment.class))
                        .anyMatch(each -> Trees.nameOf(each.target()).equals(field));
                return changed ? Value.unknown() : arguments.get(index);
            }
            module.hierarchy(type).stream()
                    .skip(1)
                    .limit(1)
                    .forEach(parent -> stored.add(delegated(parent, List.of(), field, seeksNames)));
        }
        for (Method constructor : constructors(type)
                .filter(each -> each.parameters().size() == arguments.size())
                .toList()) {
            MethodState body = new MethodState(
                    module,
                    EnclosingMember.unchecked(type, Optional.of(constructor), Set.of()),
                    new Receiver(Optional.empty()),
                    seeksNames);
            EvaluatedBody.of(body, this, arguments);
            List<Value> values = body.assigned().stream()
                    .filter(each -> each.field().isPresent()
                            && Trees.nameOf(each.at().target()).equals(field))
                    .map(MethodState.Assigned::value)
                    .collect(Collectors.toCollection(ArrayList::new));
            if (values.isEmpty()) {
                body.delegations()
                        .forEach((next, passed) -> module.type(next.owner())
                                .ifPresent(owner -> values.add(delegated(owner, passed, field, seeksNames))));
            }
            stored.add(Lattice.joinAll(values, constructor.span()));
        }
        return Lattice.joinAll(stored, type.type().span());
    }

    private Value delegated(Known type, List<Value> arguments, String field, boolean seeksNames) {
        return guarded(
                        type.type().qualifiedName() + "/" + arguments.size(),
                        () -> Optional.of(constructed(type, arguments, field, seeksNames)))
                .orElseGet(Value::unknown);
    }

    /** Whether a field is a final string. */
    public static boolean isText(KnownField field) {
        return field.field().isFinal() && Names.isTextType(field.field().type());
    }

    /** Returns the string, or the strings of an array, that an annotation element holds. */
    public List<String> strings(Expression value, Known in) {
        if (value instanceof Expression.Text literal) {
            return List.of(literal.text().text());
        }
        return Budget.separately(() -> Trees.elements(value).stream()
                        .flatMap(each -> text(evaluator(in).read(each)).stream())
                        .flatMap(text -> Expansion.of(text).stream().limit(1))
                        .map(each -> each.atUse().text())
                        .toList())
                .orElse(List.of(String.valueOf(SqlText.HOLE)));
    }

    /** Returns an evaluator for the initializers of a type. */
    public ExpressionEvaluator evaluator(Known in) {
        return new ExpressionEvaluator(
                new MethodState(module, EnclosingMember.unchecked(in, Optional.empty(), Set.of())), this);
    }

    private Optional<Value> cached(KnownField field) {
        return cached(field.qualifiedName(), () -> evaluate(field));
    }

    private Optional<Value> cached(String name, Supplier<Optional<Value>> evaluate) {
        Map<String, Optional<Value>> cache =
                module.shared(Cache.class, "", () -> new Cache(new HashMap<>())).constants();
        Optional<Value> value = cache.getOrDefault(name, Optional.empty())
                .or(() -> Budget.separately(() -> guarded(name, evaluate)).orElse(Optional.of(Value.unknown())));
        cache.put(name, value);
        return value;
    }

    private Optional<Value> initial(KnownField field) {
        return guarded(field.qualifiedName(), () -> evaluate(field));
    }

    private Optional<Value> evaluate(KnownField field) {
        return field.field().initializer().map(evaluator(field.in())::read);
    }

    private Optional<Value> guarded(String name, Supplier<Optional<Value>> evaluate) {
        if (active.size() > MAX_DEPTH || !active.add(name)) {
            return Optional.empty();
        }
        try {
            return evaluate.get();
        } finally {
            active.remove(name);
        }
    }

    private static Optional<TextExpression> text(Value value) {
        return value instanceof Value.Text text ? Optional.of(text.text()) : Optional.empty();
    }
}
