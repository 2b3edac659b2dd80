package dev.fencing.java.flow.models.jdk;

import dev.fencing.java.flow.models.spi.Evaluator;
import dev.fencing.java.flow.models.spi.LibraryModel;
import dev.fencing.java.flow.state.MethodState;
import dev.fencing.java.libraries.Containers;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.syntax.scope.BodySyntax;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Statement;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.java.values.SqlUse;
import dev.fencing.java.values.Value;
import dev.fencing.java.values.Variable;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.Formats;
import dev.fencing.java.values.strings.TextExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Models strings that are collected and then joined. A marker stands in for the separator until it is known. */
public final class StringListModel implements LibraryModel {

    private static final String MARK = "\uE001";
    private static final Set<String> ASKING = Set.of("isEmpty", "size", "contains", "length", "indexOf");
    private static final Set<String> SAME = Set.of("stream", "toArray", "toList");

    private final MethodState body;
    private final Evaluator evaluator;
    private final Map<List<Variable>, List<SqlUse>> pieces = new HashMap<>();
    private final IdentityHashMap<TextExpression, List<SqlUse>> elements = new IdentityHashMap<>();

    public StringListModel(MethodState body, Evaluator evaluator) {
        this.body = body;
        this.evaluator = evaluator;
    }

    @Override
    public Optional<Value> onValue(Expression.Call call, Value receiver, Optional<String> owner) {
        return receiver instanceof Value.StringList list ? on(call, list) : Optional.empty();
    }

    /**
     * Evaluates the initializer of a {@code StringJoiner}, or of a list of strings that starts empty or is later
     * joined.
     */
    public Optional<Value> begun(Statement.Local local) {
        if (!(local.initializer().orElse(null) instanceof Expression.New made)
                || made.body().isPresent()) {
            return Optional.empty();
        }
        BodySyntax syntax = body.syntax();
        StaticType type = body.types().type(syntax.declaredBy(local));
        boolean list = type.name().startsWith("java.util.")
                && type.arguments().equals(List.of(StaticType.of("java.lang.String")));
        if (type.name().equals("java.util.StringJoiner")
                || (list && made.arguments().isEmpty())) {
            return Optional.of(new Value.StringList(literal("", made), List.of(), made.arguments()));
        }
        if (syntax.uses(local).stream()
                .flatMap(use -> syntax.consumer(use).stream())
                .noneMatch(call -> call.name().equals("join"))) {
            return Optional.empty();
        }
        Value initial = evaluator.read(made);
        if (!(initial instanceof Value.Row row)) {
            return Optional.of(initial);
        }
        Value empty = new Value.StringList(literal("", made), List.of(), List.of());
        Value tracked = empty.in(List.of(body.memory().allocate(empty, local.span())));
        for (Value each : row.elements()) {
            TextExpression text = evaluator.text(each, made.span());
            pieces.computeIfAbsent(tracked.cells(), key -> new ArrayList<>())
                    .addAll(elements.getOrDefault(text, List.of()));
            grow((Value.StringList) tracked.current(), text, made);
        }
        return Optional.of(tracked.current());
    }

    /** Evaluates a call on a tracked list, if the method is modelled. */
    public Optional<Value> on(Expression.Call call, Value.StringList listed) {
        List<Expression> arguments = call.arguments();
        if (ASKING.contains(call.name())) {
            return Optional.of(evaluator.skip(call));
        }
        if (call.name().equals("add") && arguments.size() == 1) {
            Expression argument = arguments.get(0);
            Value value = evaluator.read(argument);
            int first = body.uses().size();
            evaluator.consume(value, argument.span(), false);
            pieces.computeIfAbsent(listed.cells(), key -> new ArrayList<>()).addAll(body.usesSince(first));
            grow(listed, evaluator.text(value, argument.span()), call);
            return Optional.of(evaluator.opaque(call));
        }
        if (call.name().equals("toString") && !listed.around().isEmpty()) {
            return Optional.of(joined(listed, listed.around(), call));
        }
        Optional<Value> element = element(listed);
        if (call.name().startsWith("forEach") && element.isPresent()) {
            return new ValueListModel(body, evaluator).onRow(call, new Value.Row(List.of(element.get())));
        }
        if (SAME.contains(call.name())) {
            return Optional.of(listed);
        }
        Optional<Expression.Call> joining = joining(call);
        if (joining.isPresent()) {
            return Optional.of(joined(listed, joining.get().arguments(), call));
        }
        if (Containers.returnsView(call.name())) {
            listed.share();
        }
        boolean removes = Containers.mutates(call.name()) && !call.name().startsWith("add");
        grow(
                listed,
                TextExpression.hole(call.span().start())
                        .then(removes ? new TextExpression.Incomplete() : new TextExpression.Nothing()),
                call);
        return Optional.empty();
    }

    /** {@code Collectors.joining(" ")} in {@code collect(…)} */
    static Optional<Expression.Call> joining(Expression.Call collect) {
        return collect.name().equals("collect")
                        && collect.arguments().size() == 1
                        && collect.arguments().get(0) instanceof Expression.Call joining
                        && joining.name().equals("joining")
                ? Optional.of(joining)
                : Optional.empty();
    }

    /** Remembers the uses of a string in a list or array literal. */
    public void element(Value element, List<SqlUse> uses) {
        Value.DeclaredText.textOf(element).ifPresent(text -> elements.put(text, List.copyOf(uses)));
    }

    /** Returns a placeholder for an element if all are known, because each is checked where it was added. */
    public static Optional<Value> element(Value.StringList listed) {
        Expansion.Values all = Expansion.all(listed.text());
        return !all.complete()
                        || all.alternatives().stream()
                                .anyMatch(each ->
                                        each.atUse().hasHoles() || each.atUse().length() == 0)
                ? Optional.empty()
                : Optional.of(new Value.DeclaredText(new TextExpression.Nothing()));
    }

    /** Notes that unknown elements may have been added. */
    public void open(Value.StringList listed, Expression at) {
        grow(listed, TextExpression.hole(at.span().start()), at);
    }

    private void grow(Value.StringList listed, TextExpression text, Expression at) {
        TextExpression grown = listed.text().then(text).then(literal(MARK, at));
        listed.update(new Value.StringList(grown, listed.cells(), listed.around()));
    }

    /** Joins the strings. {@code around} is the separator, optionally followed by a prefix and a suffix. */
    public Value joined(Value.StringList listed, List<Expression> around, Expression at) {
        if (!evaluator.isLogging() && !isIterated(Trees.root(at))) {
            // The parts are checked as a whole, unless they are only joined for logging, or may also run one by one.
            pieces.getOrDefault(listed.cells(), List.of()).forEach(SqlUse.Trait.CHECKED_ELSEWHERE::mark);
        }
        List<TextExpression> given = texts(around);
        TextExpression between = given.isEmpty() ? literal("", at) : given.get(0);
        int length = Expansion.only(between).map(String::length).orElse(1);
        TextExpression all =
                Formats.replace(listed.text(), MARK, between, at.span().start());
        TextExpression joined = new TextExpression.Shortened(all, length);
        return within(given, joined);
    }

    /** The same for a list or an array whose elements are known. */
    public Value joined(Value.Row row, List<Expression> around, Expression at) {
        List<TextExpression> given = texts(around);
        TextExpression joined = new TextExpression.Nothing();
        for (int i = 0; i < row.elements().size(); i++) {
            TextExpression text = evaluator.text(row.elements().get(i), at.span());
            if (!evaluator.isLogging()) {
                elements.getOrDefault(text, List.of()).forEach(SqlUse.Trait.CHECKED_ELSEWHERE::mark);
            }
            joined = i == 0 || given.isEmpty()
                    ? joined.then(text)
                    : joined.then(given.get(0)).then(text);
        }
        return within(given, joined);
    }

    private boolean isIterated(Expression list) {
        BodySyntax syntax = body.syntax();
        return syntax.usesOf(list)
                .flatMap(use -> syntax.container(use).stream())
                .anyMatch(user -> user instanceof Statement.Loop
                        || (user instanceof Expression.Call call && call.name().equals("forEach")));
    }

    private List<TextExpression> texts(List<Expression> around) {
        return around.stream().map(each -> evaluator.text(each)).toList();
    }

    private static Value within(List<TextExpression> around, TextExpression joined) {
        return new Value.Text(around.size() == 3 ? around.get(1).then(joined).then(around.get(2)) : joined);
    }

    private static TextExpression literal(String text, Expression at) {
        return TextExpression.literal(text, at.span().start());
    }
}
