package dev.fencing.java.values;

import dev.fencing.java.libraries.Operation.Clause;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The immutable state of a builder that takes clauses as strings.
 *
 * @param texts each clause, with a separator after every part so that any part can be optional
 * @param pairs the columns and values of an insert, by column name
 */
public record Clauses(Span at, Map<Clause, TextExpression> texts, Map<String, Pair> pairs) {

    /** A column and its value. {@code always} is whether every path adds it. */
    record Pair(TextExpression column, TextExpression value, boolean always) {

        Pair or(Pair other) {
            return new Pair(column, TextExpression.either(value, other.value), always && other.always);
        }

        Pair sometimes() {
            return new Pair(column, value, false);
        }
    }

    private static final List<Clause> VERBS = List.of(Clause.UPDATE, Clause.DELETE, Clause.INSERT, Clause.SELECT);

    public Clauses(Span at) {
        this(at, Map.of(), Map.of());
    }

    public Clauses {
        texts = Map.copyOf(texts);
    }

    /** Adds parts to a clause. The write is located at the clause that names its table. */
    public Clauses with(Clause clause, List<TextExpression> parts, Span where) {
        if (clause == Clause.VALUES) {
            return parts.size() == 2 ? pair(parts.get(0), parts.get(1)) : unknown();
        }
        TextExpression all = texts.getOrDefault(target(clause), begin(clause, where));
        for (TextExpression part : parts) {
            all = clause.isJoin() ? all.then(glue(clause.word(), where)).then(part) : all.then(part);
            if (isList(clause)) {
                all = all.then(glue(clause.word(), where));
            }
        }
        return with(target(clause), all);
    }

    private TextExpression begin(Clause clause, Span where) {
        if (clause == Clause.WHERE) {
            return glue("(", at);
        }
        return VERBS.contains(clause) ? glue(clause.word(), where) : new TextExpression.Nothing();
    }

    private static Clause target(Clause clause) {
        return clause.isJoin() ? Clause.JOIN : clause;
    }

    private static boolean isList(Clause clause) {
        return switch (clause) {
            case SET, WHERE, COLUMNS, ROW, VALUES, FROM -> true;
            case UPDATE, DELETE, INSERT, SELECT, JOIN, INNER_JOIN, OUTER_JOIN, LEFT_OUTER_JOIN, RIGHT_OUTER_JOIN ->
                false;
        };
    }

    private Clauses with(Clause clause, TextExpression text) {
        Map<Clause, TextExpression> next = new EnumMap<>(Clause.class);
        next.putAll(texts);
        next.put(clause, text);
        return new Clauses(at, next, pairs);
    }

    private Clauses pair(TextExpression column, TextExpression value) {
        Map<String, Pair> next = new LinkedHashMap<>(pairs);
        String name = Expansion.only(column).orElseGet(() -> "#" + pairs.size());
        next.put(name, new Pair(column, value, true));
        return new Clauses(at, texts, next);
    }

    /** Ends a group of conditions: {@code (a AND b) OR (c)}. */
    public Clauses group(String joiner) {
        TextExpression before = texts.get(Clause.WHERE);
        return before == null
                ? this
                : with(Clause.WHERE, closed(before, Clause.WHERE).then(glue(") " + joiner + " (", at)));
    }

    /** Starts another row of an insert. */
    public Clauses nextRow() {
        TextExpression before = texts.get(Clause.ROW);
        return before == null
                ? this
                : with(Clause.ROW, closed(before, Clause.ROW).then(glue("), (", at)));
    }

    /** Accounts for an unknown operation, which may select any rows. */
    public Clauses unknown() {
        TextExpression hole = TextExpression.hole(at.start()).then(glue(Clause.WHERE.word(), at));
        TextExpression open = glue("(", at);
        return texts.containsKey(Clause.WHERE)
                ? group("OR").with(Clause.WHERE, List.of(TextExpression.hole(at.start())), at)
                : with(Clause.WHERE, open.then(hole));
    }

    /** Joins the states of two paths. */
    public Clauses or(Clauses other) {
        Map<Clause, TextExpression> either = new EnumMap<>(Clause.class);
        for (Clause clause : Clause.values()) {
            Optional<TextExpression> left = Optional.ofNullable(texts.get(clause));
            Optional<TextExpression> right = Optional.ofNullable(other.texts.get(clause));
            left.or(() -> right)
                    .map(there -> TextExpression.either(
                            left.orElseGet(() -> absent(clause, there)), right.orElseGet(() -> absent(clause, there))))
                    .ifPresent(text -> either.put(clause, text));
        }
        Map<String, Pair> both = new LinkedHashMap<>();
        pairs.forEach((name, pair) -> both.put(name, other.pairs.containsKey(name) ? pair : pair.sometimes()));
        other.pairs.forEach(
                (name, pair) -> both.merge(name, pairs.containsKey(name) ? pair : pair.sometimes(), Pair::or));
        return new Clauses(at, either, both);
    }

    /** Returns the neutral value for a path that lacks a clause. */
    private TextExpression absent(Clause clause, TextExpression there) {
        if (clause == Clause.WHERE) {
            return glue("(1 = 1 AND ", at);
        }
        return VERBS.contains(clause) ? there : new TextExpression.Nothing();
    }

    /** Renders the statement. */
    public TextExpression text() {
        return VERBS.stream()
                .filter(texts::containsKey)
                .map(this::text)
                .reduce(TextExpression::either)
                .orElseGet(() -> TextExpression.hole(at.start()));
    }

    private TextExpression text(Clause verb) {
        TextExpression nothing = new TextExpression.Nothing();
        TextExpression begin = texts.getOrDefault(verb, nothing).then(texts.getOrDefault(Clause.JOIN, nothing));
        TextExpression where = Optional.ofNullable(texts.get(Clause.WHERE))
                .map(all -> glue(" WHERE ", at).then(closed(all, Clause.WHERE)).then(glue(")", at)))
                .orElseGet(TextExpression.Nothing::new);
        if (verb == Clause.UPDATE) {
            return begin.then(glue(" SET ", at)).then(list(Clause.SET)).then(where);
        } else if (verb == Clause.INSERT) {
            return begin.then(inserted());
        } else if (verb == Clause.SELECT) {
            return begin.then(glue(" FROM ", at)).then(list(Clause.FROM)).then(where);
        }
        return begin.then(where);
    }

    private TextExpression inserted() {
        TextExpression rows = texts.containsKey(Clause.ROW) || pairs.isEmpty()
                ? row(list(Clause.COLUMNS), list(Clause.ROW))
                : pairs(pairs.values().stream());
        boolean each = pairs.values().stream().allMatch(Pair::always);
        return each
                ? rows
                : new TextExpression.Choice(rows, pairs(pairs.values().stream().filter(Pair::always)));
    }

    private TextExpression pairs(Stream<Pair> some) {
        TextExpression columns = new TextExpression.Nothing();
        TextExpression values = new TextExpression.Nothing();
        for (Pair each : some.toList()) {
            columns = columns.then(each.column()).then(glue(", ", at));
            values = values.then(each.value()).then(glue(", ", at));
        }
        return row(closed(columns, Clause.COLUMNS), closed(values, Clause.ROW));
    }

    private TextExpression row(TextExpression columns, TextExpression values) {
        return glue(" (", at)
                .then(columns)
                .then(glue(") VALUES (", at))
                .then(values)
                .then(glue(")", at));
    }

    private TextExpression list(Clause clause) {
        TextExpression all = texts.get(clause);
        return all == null ? TextExpression.hole(at.start()) : closed(all, clause);
    }

    /** Removes the trailing separator. */
    private static TextExpression closed(TextExpression list, Clause clause) {
        return new TextExpression.Shortened(list, clause.word().length());
    }

    private static TextExpression glue(String text, Span where) {
        return TextExpression.literal(text, where.start());
    }
}
