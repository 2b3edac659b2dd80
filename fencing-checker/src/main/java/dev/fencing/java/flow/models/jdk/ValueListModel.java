package dev.fencing.java.flow.models.jdk;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Callbacks;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Lattice;
import dev.fencing.java.values.Mutable;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Models lists, arrays and tuples of bind values. */
public record ValueListModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    private static final Set<String> CONVERSIONS = Set.of("toList", "toArray", "collect", "stream", "iterator");
    private static final Set<String> SELECTIONS = Set.of("filter", "limit", "skip", "sorted", "distinct", "subList");
    private static final Set<String> ONE = Set.of("get", "getFirst", "getLast", "next");
    private static final Set<String> MAPPING = Set.of("map", "mapToObj", "mapToLong");
    private static final Set<String> LISTS =
            Set.of("java.util.List", "java.util.ArrayList", "java.util.LinkedList", "java.util.Collection");
    private static final Set<String> MAKING =
            Set.of("java.util.List.of", "java.util.Set.of", "java.util.stream.Stream.of", "java.util.Arrays.asList");

    /** Methods that return a view or copy of their argument. */
    private static final Pattern SAME = Pattern.compile(
            "java\\.util\\.(Collections\\.(unmodifiable|synchronized).*|(Map|List|Set)\\.copyOf|Arrays\\.stream)");

    private static final Pattern MUTATING =
            Pattern.compile("add|addAll|addFirst|set|clear|sort|replaceAll|retainAll|remove.*");
    private static final Pattern TUPLE_ADDING = Pattern.compile("add(?!All)\\p{Lu}.*");

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return mutate(call, receiver)
                .or(() -> receiver instanceof Value.Row row ? onRow(call, row) : converted(call, receiver, owner));
    }

    /** Whether a class holds values in order. */
    public static boolean isList(String type) {
        return LISTS.contains(type);
    }

    /** {@code new ArrayList<>()}, {@code new ArrayList<>(others)} */
    Value made(List<Expression> arguments) {
        Value others = arguments.isEmpty() ? Value.unknown() : evaluator.read(arguments.get(0));
        return arguments.isEmpty() || isCapacity(arguments.get(0)) ? new Value.Row(List.of()) : others.in(List.of());
    }

    /** Whether the argument of a collection's constructor is a number rather than its contents. */
    boolean isCapacity(Expression argument) {
        return argument instanceof Expression.Value
                || argument instanceof Expression.Concatenation
                || argument instanceof Expression.Operation
                || Trees.methodOf(argument).equals("size")
                || body.types().of(argument).equals(Optional.of("int"));
    }

    /** Evaluates a call that creates or extends a list. */
    Optional<Value> call(Expression.Call call, String owner) {
        String method = owner + "." + call.name();
        if (call.arguments().size() == 1 && SAME.matcher(method).matches()) {
            Value same = evaluator.read(call.arguments().get(0));
            return Optional.of(call.name().equals("copyOf") && Sequences.isRow(same) ? same.copy() : same);
        }
        if (method.equals("java.util.Collections.addAll") && call.arguments().size() > 1) {
            Value list = evaluator.read(call.arguments().get(0));
            Value.Row added = (Value.Row)
                    evaluator.row(call.arguments().subList(1, call.arguments().size()));
            boolean array = Sequences.isList(added.elements().get(0))
                    || body.types().hasType(call.arguments().get(1), type -> type.endsWith("[]"));
            if (list instanceof Value.StringList texts) {
                evaluator.model(StringListModel.class).open(texts, call);
            } else {
                list.update(Sequences.concat(list, array ? added.elements().get(0) : added));
            }
            return Optional.of(Value.unknown());
        }
        if (method.equals("java.util.stream.Stream.concat")) {
            return call.arguments().stream().map(evaluator::read).reduce(Sequences::concat);
        }
        if (!MAKING.contains(method)) {
            return added(call, owner);
        }
        Value.Row row = (Value.Row) evaluator.row(call.arguments());
        if (call.name().equals("asList")
                && row.elements().size() == 1
                && !row.elements().get(0).cells().isEmpty()
                && body.types().type(call.arguments().get(0)).name().endsWith("[]")) {
            return Optional.of(row.elements().get(0));
        }
        return Optional.of(
                owner.endsWith("Set") && row.elements().stream().anyMatch(Value::isClaim)
                        ? Sequences.shuffled(row)
                        : row);
    }

    /** Appends an element: {@code arguments.add(sku)}. */
    private Optional<Value> added(Expression.Call call, String owner) {
        boolean adds = owner.startsWith("java.util.")
                && call.name().equals("add")
                && call.arguments().size() == 1;
        Optional<Variable> list = call.receiver().flatMap(body.variables()::find);
        if (!adds || list.isEmpty()) {
            return Optional.empty();
        }
        Expression argument = call.arguments().get(0);
        Value value = evaluator.read(argument);
        evaluator.consume(value, argument.span(), false);
        Value element = Sequences.asElement(value, body.memory(), argument.span());
        if (Mutable.in(element).isEmpty()) {
            element = new Value.Plain(evaluator.origin(value, argument));
        }
        Value before = list.get().value();
        list.get().set(before.update(Sequences.concat(before, new Value.Row(List.of(element)))));
        return Optional.of(evaluator.opaque(call));
    }

    /** Evaluates {@code stream.map(sku -> new Object[] {…})}. */
    public Optional<Value> mapped(Expression.Call call, List<Value> values) {
        if (call.name().equals("flatMap")
                && values.size() == 1
                && values.get(0) instanceof Value.Row rows
                && Sequences.isBatch(rows)) {
            return Optional.of(rows.copy());
        }
        boolean maps = MAPPING.contains(call.name())
                || (Callbacks.flow(call.name()) == Callbacks.Flow.MAP
                        && !body.callees().hasSource(call)
                        && values.stream().allMatch(Value::isClaim)
                        && call.arguments().stream().allMatch(Expression.Lambda.class::isInstance));
        if (!maps || values.size() != 1) {
            return Optional.empty();
        }
        return values.get(0).isClaim()
                ? Optional.of(Value.claim())
                : Optional.of(values.get(0))
                        .filter(Sequences::isRow)
                        .map(row -> Sequences.batchOf(row, body.memory(), call.span()));
    }

    /** Evaluates a call on a list or stream whose elements are known. */
    Optional<Value> onRow(Expression.Call call, Value.Row row) {
        Optional<Value> any = Value.DeclaredText.anyOf(row.elements());
        if (any.isPresent()) {
            return onTexts(call, row, any.get());
        }
        if (call.name().equals("flatMap")
                && call.arguments().get(0) instanceof Expression.Reference flatten
                && flatten.name().equals("stream")) {
            return row.elements().stream().map(Value::current).reduce(Sequences::concat);
        }
        if (isTupleAdding(call)) {
            Expression argument = call.arguments().get(0);
            Value added = new Value.Plain(evaluator.read(argument).origin(evaluator.written(argument.span())));
            return Optional.of(row.update(Sequences.concat(row, new Value.Row(List.of(added)))));
        }
        if (call.name().equals("get")
                && call.arguments().size() == 1
                && !row.elements().isEmpty()) {
            Optional<Integer> index = evaluator
                    .read(call.arguments().get(0))
                    .number()
                    .filter(at -> at < row.elements().size() && !Sequences.isBatch(row));
            return Optional.of(index.map(row.elements()::get)
                    .orElseGet(() -> Sequences.isBatch(row)
                            ? Lattice.joinAll(row.elements(), call.span())
                            : new Value.Plain(Sequences.withoutObjects(row).any()))
                    .current());
        }
        if (!CONVERSIONS.contains(call.name())
                && !(SELECTIONS.contains(call.name())
                        && Sequences.isBatch(row)
                        && !row.elements().isEmpty())) {
            return Optional.empty();
        }
        for (Expression argument : call.arguments()) {
            if (argument instanceof Expression.Lambda lambda && SELECTIONS.contains(call.name())) {
                evaluator.closures().lambda(lambda, Sequences.element(row, call.span()));
            } else {
                evaluator.read(argument);
            }
        }
        return Optional.of(row.in(List.of()));
    }

    /** Recognises {@code tuple.addLong(epoch)}. */
    private static boolean isTupleAdding(Expression.Call call) {
        return call.arguments().size() == 1 && TUPLE_ADDING.matcher(call.name()).matches();
    }

    /** Converting a list of unknown contents keeps their origin. */
    Optional<Value> converted(Expression.Call call, Value receiver, Optional<String> owner) {
        boolean same = CONVERSIONS.contains(call.name())
                && call.arguments().isEmpty()
                && (receiver instanceof Value.Plain || receiver instanceof Value.Sequence)
                && owner.filter(type -> !isList(type) && !type.equals("java.util.stream.Stream"))
                        .isEmpty();
        return same ? Optional.of(receiver.in(List.of())) : Optional.empty();
    }

    private Optional<Value> onTexts(Expression.Call call, Value.Row row, Value any) {
        List<Expression> arguments = call.arguments();
        Optional<Expression.Call> joining = StringListModel.joining(call);
        if (joining.isPresent()) {
            return joining.map(Expression.Call::arguments)
                    .map(around -> evaluator.model(StringListModel.class).joined(row, around, call));
        }
        // The function in toArray(String[]::new) gets a length, and no element.
        boolean passesElements = arguments.size() == 1 && !call.name().equals("toArray");
        if (passesElements && arguments.get(0) instanceof Expression.Lambda lambda) {
            evaluator.closures().lambda(lambda, Optional.of(any));
            return Optional.of(Value.unknown());
        }
        if (passesElements && arguments.get(0) instanceof Expression.Reference reference) {
            evaluator.closures().reference(reference, Optional.of(any));
            return Optional.of(Value.unknown());
        }
        arguments.forEach(evaluator::read);
        if (CONVERSIONS.contains(call.name())) {
            return Optional.of(row.in(List.of()));
        }
        return ONE.contains(call.name()) ? Optional.of(any) : Optional.empty();
    }

    /** Applies a change to a tracked list, other than appending one element. */
    Optional<Value> mutate(Expression.Call call, Value list) {
        if (!Sequences.isList(list)
                || !MUTATING.matcher(call.name()).matches()
                || (call.name().equals("add") && call.arguments().size() == 1)) {
            return Optional.empty();
        }
        Value.Row arguments = (Value.Row) evaluator.row(call.arguments());
        if (call.name().equals("clear")) {
            list.update(arguments);
        } else if (call.name().equals("addAll") && arguments.elements().size() == 1) {
            list.update(Sequences.concat(list, arguments.elements().get(0)));
        } else if (!(list instanceof Value.Row rows
                && Sequences.isBatch(rows)
                && call.name().equals("sort"))) {
            list.update(Sequences.shuffled(Sequences.concat(list, arguments)));
        }
        return Optional.of(Value.unknown());
    }
}
