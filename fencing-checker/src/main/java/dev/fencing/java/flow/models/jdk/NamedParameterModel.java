package dev.fencing.java.flow.models.jdk;

import dev.fencing.finding.Provenance;
import dev.fencing.java.budget.Budget;
import dev.fencing.java.flow.models.generated.BuilderNames;
import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.libraries.KotlinLibrary;
import dev.fencing.java.libraries.Libraries;
import dev.fencing.java.libraries.Operation;
import dev.fencing.java.program.heuristics.MessageNames;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Parameter;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.Entries;
import dev.fencing.java.values.Sequences;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Models maps, parameter sources and records of bind values. */
public record NamedParameterModel(MethodState body, Evaluator evaluator) implements LibraryModel {

    private static final Set<String> MAPS = Set.of(
            "java.util.HashMap",
            "java.util.LinkedHashMap",
            "java.util.TreeMap",
            "java.util.concurrent.ConcurrentHashMap",
            "org.springframework.jdbc.core.namedparam.MapSqlParameterSource");

    private static final Set<String> FACTORIES = Set.of(
            "java.util.Map.of", "java.util.Map.entry", "java.util.Map.ofEntries", "java.util.Collections.singletonMap");
    private static final Set<String> COPYING = Set.of("setParameter", "param", "addValue", "put");
    private static final Set<String> PUTTING = Set.of("addValue", "put", "putIfAbsent", "replace");

    /** A value with its SQL type before it. */
    private static final String TYPED = "org.springframework.jdbc.core.SqlParameterValue";

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return (receiver instanceof Value.Named named ? Optional.of(named) : filled(call, receiver, owner))
                .map(values -> onNamed(call, values));
    }

    /** Whether a class holds values by name. */
    public static boolean isMap(String type) {
        return type.equals("java.util.Map") || MAPS.contains(type);
    }

    /** Returns the entries of a map, or the properties of any other object. */
    public Value.Keyed named(Expression object, Value value) {
        if (value instanceof Value.Keyed keyed) {
            return keyed;
        }
        if (value instanceof Value.Row rows) {
            List<Variable> cells = rows.elements().stream()
                    .filter(row -> !(row instanceof Value.Row))
                    .flatMap(row -> named(object, row).cells().stream())
                    .toList();
            return cells.isEmpty() ? create(Entries.NONE) : new Value.Named(cells);
        }
        Span at = evaluator.bound(value, object.span()).at();
        // The input of a method reference has no name in the source.
        String written = object instanceof Expression.Name input && input.name().isEmpty()
                ? "item"
                : evaluator.written(object.span());
        Provenance itself = value.origin(written);
        String type = (value instanceof Value.Plain plain
                        ? plain.passed().flatMap(Value.Argument::type)
                        : Optional.<String>empty())
                .or(() -> body.types().elements(object).stream()
                        .reduce((first, last) -> last)
                        .filter(held -> body.module().type(held).isPresent())
                        .filter(any -> body.types()
                                .of(object)
                                .flatMap(body.module()::type)
                                .isEmpty()))
                .or(() -> body.types().of(object))
                .orElse("");
        // A loop may have stored the epoch in each element of a collection.
        Set<String> stamped = body.calls().entrySet().stream()
                .filter(call ->
                        call.getValue().passesClaim() && call.getValue().owner().equals(type))
                .map(call -> Names.property(Trees.methodOf(call.getKey())))
                .collect(Collectors.toSet());
        if (!(itself instanceof Provenance.Other)) {
            return create(Entries.NONE.withOthers(name -> Optional.of(new SqlUse.Bound(
                    evaluator
                            .property(type, name, written)
                            .filter(Provenance.Claim.class::isInstance)
                            .orElse(itself),
                    at))));
        }
        return create(Entries.NONE.withOthers(name -> evaluator
                .property(type, name, written + "." + name)
                .map(source -> source instanceof Provenance.Claim && itself.isForeign() ? itself : source)
                .map(source -> source instanceof Provenance.Other && stamped.contains(name)
                        ? new Provenance.Unknown()
                        : source)
                .map(source -> new SqlUse.Bound(source, at))));
    }

    private Value.Named create(Entries entries) {
        return new Value.Named(body.memory().allocate(entries, ""));
    }

    /** A call on a map or parameter source. */
    Value onNamed(Expression.Call call, Value.Named named) {
        List<Expression> arguments = call.arguments();
        if (puts(call)) {
            int first = body.uses().size();
            Runnable put = () -> put(
                    named, arguments.get(0), arguments.get(call.name().equals("replace") ? arguments.size() - 1 : 1));
            if (call.name().equals("putIfAbsent") || call.name().equals("replace")) {
                body.memory().optionally(put);
            } else {
                put.run();
            }
            if (MessageNames.isOne(call.receiver())) {
                body.usesSince(first).forEach(SqlUse.Trait.MESSAGE::mark);
            }
            return named;
        }
        Optional<Value> text = text(call, named.entries());
        if (text.isPresent()) {
            return text.get();
        }
        Optional<SqlUse.Bound> asked = asked(call, named.entries());
        if (asked.isPresent()) {
            return new Value.Plain(asked.get().source());
        }
        if (call.name().startsWith("add") || call.name().equals("putAll")) {
            arguments.forEach(argument -> take(named, argument));
            return named;
        }
        if (call.name().equals("getValues")) {
            return named;
        }
        if (call.name().equals("forEach") && arguments.size() == 1 && copies(named, arguments.get(0))) {
            return Value.unknown();
        }
        List<Value> values = arguments.stream().map(evaluator::read).toList();
        values.forEach(Value::share);
        if (call.name().equals("entrySet")) {
            named.share();
        } else if (call.name().equals("clear") || call.name().equals("remove")) {
            named.change(entries -> entries.join(Entries.NONE));
        } else if (Containers.mutates(call.name()) && !values.isEmpty()) {
            values.get(0)
                    .string()
                    .ifPresentOrElse(
                            name -> named.change(
                                    entries -> entries.merge(name, evaluator.bound(Value.unknown(), call.span()))),
                            named::escape);
        }
        return call.name().equals("values") ? Value.unknown() : evaluator.opaque(call);
    }

    /**
     * Evaluates {@code forEach(query::setParameter)}, or the same as a lambda, and returns whether the action has that
     * form.
     */
    private boolean copies(Value.Named source, Expression action) {
        BodySyntax syntax = body.syntax();
        Expression step = action instanceof Expression.Lambda lambda
                        && lambda.expression()
                        && syntax.results(lambda).get(0) instanceof Expression.Call call
                        && call.arguments().stream()
                                .map(each -> syntax.inputOf(each).isPresent() ? Trees.nameOf(each) : "")
                                .toList()
                                .equals(lambda.parameters().stream()
                                        .map(Parameter::name)
                                        .toList())
                ? call
                : action;
        if (!COPYING.contains(Trees.methodOf(step))) {
            return false;
        }
        Value target =
                syntax.asCall(step).receiver().map(body.variables()::valueOf).orElseGet(Value::unknown);
        if (target instanceof Value.Prepared statement) {
            statement.uses().forEach(use -> use.bindAll((Value.Named) source.copy()));
        } else if (target instanceof Value.Named map) {
            map.change(entries -> entries.putAll(source.entries()));
        }
        return target instanceof Value.Prepared || target instanceof Value.Named;
    }

    private static boolean puts(Expression.Call call) {
        return PUTTING.contains(call.name()) && call.arguments().size() >= 2;
    }

    /** Starts tracking a map of unknown origin at the first {@code put}. */
    Optional<Value.Named> filled(Expression.Call call, Value receiver, Optional<String> owner) {
        boolean map = owner.filter(NamedParameterModel::isMap).isPresent();
        if (!map || !puts(call) || call.receiver().isEmpty() || !(receiver instanceof Value.Plain)) {
            return Optional.empty();
        }
        Expression given = call.receiver().get();
        Value.Named named = new Value.Named(named(given, receiver).cells());
        if (body.syntax().isCopied(given)) {
            named.share();
        }
        body.variables().find(given).ifPresent(variable -> variable.set(named));
        return Optional.of(named);
    }

    /** Returns the string under a key, or any string if the key is unknown. It is checked where it was put. */
    private Optional<Value> text(Expression.Call call, Entries values) {
        List<Expression> arguments = call.arguments();
        if (!call.name().equals("get")
                || arguments.size() != 1
                || values.texts().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> name = evaluator.read(arguments.get(0)).string();
        if (name.isPresent()) {
            return name.map(values.texts()::get).map(Value.DeclaredText::new);
        }
        boolean all = !values.isOpen()
                && values.texts().keySet().containsAll(values.all().keySet());
        return all
                ? values.texts().values().stream()
                        .reduce(TextExpression::either)
                        .map(Value.DeclaredText::new)
                : Optional.empty();
    }

    /** The value that is asked for by its name: {@code values.get("epoch")}, or {@code change.epoch()} of a record. */
    private Optional<SqlUse.Bound> asked(Expression.Call call, Entries values) {
        List<Expression> arguments = call.arguments();

        if (!Set.of("get", "getValue").contains(call.name()) || arguments.size() != 1) {
            return Optional.empty();
        }
        Optional<String> name = evaluator.read(arguments.get(0)).string();
        return name.isEmpty() && values.isOfClaims()
                ? Optional.of(new SqlUse.Bound(new Provenance.Claim(), call.span()))
                : name.flatMap(values::get);
    }

    private void put(Value.Named values, Expression key, Expression value) {
        Value what = evaluator.read(value);
        Value keyValue = evaluator.read(key);
        Optional<String> name = name(key, keyValue);
        if (name.filter(MessageNames::isKey).isPresent()) {
            evaluator.markMessage(what, value.span());
        } else {
            evaluator.consume(what, value.span(), false);
        }
        SqlUse.Bound bound =
                evaluator.bound(what, new Span(key.span().start(), value.span().end()));
        what.share();
        Predicate<String> names = mayEqual(evaluator.text(keyValue, key.span()));
        values.change(entries -> name.map(each -> what.current() instanceof Value.Text text
                        ? entries.put(each, bound).withText(each, text.text())
                        : entries.put(each, bound))
                .orElseGet(() -> entries.mayReplace(names).put(names, bound)));
    }

    /** Evaluates the factory methods of maps and lists. */
    public Optional<Value> call(Expression.Call call, String owner) {
        List<Expression> arguments = call.arguments();
        if (KotlinLibrary.joinsMaps(owner, call.name())) {
            return Optional.of(joined(arguments));
        } else if (!FACTORIES.contains(owner + "." + call.name())) {
            return new ValueListModel(body, evaluator).call(call, owner);
        }
        Value.Named values = create(Entries.NONE);
        if (call.name().equals("ofEntries")) {
            arguments.forEach(entry -> take(values, entry));
        } else {
            for (int i = 0; i + 1 < arguments.size(); i += 2) {
                put(values, arguments.get(i), arguments.get(i + 1));
            }
        }
        values.change(entries -> entries.freeze(any -> true));
        return Optional.of(values);
    }

    /** Each part is a map, a pair, or an array or list of pairs. */
    private Value joined(List<Expression> parts) {
        Value.Named values = create(Entries.NONE);
        for (Expression part : parts) {
            Value value = evaluator.read(part).current();
            if (value instanceof Value.Row row) {
                // A list may lack any of its rows, so each value of a key can be the last.
                List<Entries> pairs = row.elements().stream()
                        .map(each -> named(part, each).entries())
                        .toList();
                List<Entries> candidates = Stream.concat(Stream.of(values.entries()), pairs.stream())
                        .toList();
                Entries all = candidates.stream().reduce(Entries.NONE, Entries::putAll);
                values.change(entries -> candidates.stream().map(all::putAll).reduce(all, Entries::join));
            } else {
                Entries added = named(part, value).entries();
                values.change(entries -> entries.putAll(added));
            }
        }
        return values;
    }

    private void take(Value.Named values, Expression other) {
        Entries added = named(other, evaluator.read(other)).entries();
        values.change(entries -> entries.putAll(added));
    }

    /** Returns a constant key, which is a string or a builder's column. */
    private Optional<String> name(Expression key, Value read) {
        return read.string()
                .or(() -> new BuilderNames(body, evaluator)
                        .column(key)
                        .or(() -> BuilderNames.part(read))
                        .flatMap(column -> Expansion.only(column.unqualified().text())));
    }

    /** {@code new HashMap<>()}, {@code new MapSqlParameterSource("sku", sku)}, a record with its components. */
    @Override
    public Optional<Value> onNew(Expression.New made, String type, List<Operation> operations) {
        List<Expression> arguments = made.arguments();
        if (made.body().isPresent()) {
            return Optional.empty();
        }
        if (Libraries.ALL.operations(type, "<init>").stream().anyMatch(Operation.WrapsValues.class::isInstance)
                && !arguments.isEmpty()) {
            return Optional.of(unwrap(arguments.get(0)));
        }
        if (type.equals(TYPED) && arguments.size() >= 2) {
            return Optional.of(evaluator.read(arguments.get(arguments.size() - 1)));
        }
        if (ValueListModel.isList(type)) {
            return Optional.of(new ValueListModel(body, evaluator).made(arguments));
        }
        if (!MAPS.contains(type) && !KotlinLibrary.isPair(type)) {
            return Optional.empty();
        }
        Value.Named values = create(Entries.NONE);
        if (arguments.size() == 2) {
            put(values, arguments.get(0), arguments.get(1));
        } else if (arguments.size() == 1 && !new ValueListModel(body, evaluator).isCapacity(arguments.get(0))) {
            take(values, arguments.get(0));
        }
        return Optional.of(values);
    }

    /** Evaluates the argument of a wrapper such as {@code new BeanPropertySqlParameterSource(change)}. */
    public Value unwrap(Expression argument) {
        Value value = evaluator.read(argument);
        boolean inOrder =
                value instanceof Value.Row row && row.elements().stream().noneMatch(Sequences::isRow);
        return inOrder ? value : new Value.Named(named(argument, value).cells());
    }

    /** Returns a test for the names that a computed key may have, going by its known prefix. */
    public static Predicate<String> mayEqual(TextExpression key) {
        return new ComputedKey(Expansion.allStrings(key).orElse(Set.of(String.valueOf(SqlText.HOLE))));
    }

    /** Compared by value, so that each pass through a loop computes the same key. */
    private record ComputedKey(Set<String> texts) implements Predicate<String> {
        @Override
        public boolean test(String name) {
            Budget.spend(texts.size());
            return texts.stream()
                    .anyMatch(text -> text.indexOf(SqlText.HOLE) < 0
                            ? name.equals(text)
                            : name.startsWith(text.substring(0, text.indexOf(SqlText.HOLE))));
        }
    }
}
