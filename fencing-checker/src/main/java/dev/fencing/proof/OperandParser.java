package dev.fencing.proof;

import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads values and finds out which of them are tokens, also by way of a row that the statement itself makes up. */
public final class OperandParser {

    /** An upsert's incoming row may come from a derived table; nothing is farther away than that. */
    private static final int FARTHEST = 3;

    private final Scope scope;

    public OperandParser(Scope scope) {
        this.scope = scope;
    }

    public Operand read(Tokens tokens) {
        return read(tokens, 0);
    }

    /** The members of a row value, each with its own text. */
    List<Operand> members(Tokens tokens, Term.Row row) {
        Tokens inner = TermParser.withoutParentheses(tokens);
        int open = inner.is(0, "ROW") ? 1 : 0;
        Groups groups = Groups.of(inner);
        List<Operand> members = new ArrayList<>();
        if (inner.is(open, "(") && groups.balanced()) {
            groups.list(open + 1, inner.size() - 1).forEach(member -> members.add(read(member)));
        }
        return members.size() == row.terms().size() ? members : List.of();
    }

    /**
     * The token that a list of rows gives in one column, {@code ((:a, :x), (:b, :y))} or a query that makes them up.
     *
     * @param columns how many values each row has
     */
    Optional<Operand> column(Tokens list, int column, int columns) {
        List<List<Tokens>> rows = new ArrayList<>();
        Groups groups = Groups.of(list);
        if (!list.is(0, "(") || !groups.balanced() || groups.closeOf(0) != list.size() - 1) {
            return Optional.empty();
        }
        if (Placeholder.isQuery(list, 1)) {
            Select.branches(list).ifPresent(selects -> selects.forEach(select -> rows.add(select.items())));
        } else {
            for (int i = 1; i < list.size() - 1; i = groups.after(i)) {
                if (list.is(i, "(")) {
                    rows.add(groups.list(i + 1, groups.closeOf(i)));
                }
            }
        }
        if (rows.isEmpty() || rows.stream().anyMatch(row -> row.size() != columns)) {
            return Optional.empty();
        }
        List<Tokens> values = rows.stream().map(row -> row.get(column)).toList();
        return made(Optional.of(values), "listed at " + list.start(), 0)
                .map(token -> new Operand(list, new Term.Other(), Optional.of(token)));
    }

    private Operand read(Tokens tokens, int distance) {
        Tokens inner = TermParser.withoutParentheses(tokens);
        Term term = TermParser.read(inner);
        return new Operand(inner, term, token(term, inner, distance));
    }

    private Optional<EpochRef> token(Term term, Tokens tokens, int distance) {
        Optional<EpochRef> token = scope.tokens().token(term, tokens);
        if (token.isPresent() || distance == FARTHEST) {
            return token;
        }
        if (term instanceof Term.Part part) {
            // Whoever binds a document or an array binds what is in it.
            return token(withoutCasts(part.whole()), tokens, distance)
                    .map(whole -> new EpochRef(whole.key() + " " + part.which(), whole.tokens()));
        }
        Optional<Term.Part> part = scope.tokens().partOfParameter(term).filter(p -> !scope.isRow(term));
        if (part.isPresent()) {
            return token(part.get(), tokens, distance);
        }
        if (term instanceof Term.Cast cast) {
            return EpochNames.keepsEpoch(cast.type()) ? token(cast.value(), tokens, distance) : Optional.empty();
        }
        if (term instanceof Term.Incoming incoming) {
            return made(
                    scope.derivedValues(Scope.INCOMING, incoming.column()), "incoming " + incoming.column(), distance);
        }
        if (term instanceof Term.Column column && !scope.isEpoch(column)) {
            String name = column.qualifiers() + column.name();
            return made(scope.derivedValues(column), name, distance);
        }
        return term instanceof Term.Query ? selected(tokens, distance) : Optional.empty();
    }

    /** The value before it became a document, an array or a text. */
    private static Term withoutCasts(Term value) {
        Term term = value;
        while (term instanceof Term.Cast cast) {
            term = cast.value();
        }
        return term;
    }

    /** {@code (SELECT epoch FROM params)}, where the statement itself makes up the one row of {@code params}. */
    private Optional<EpochRef> selected(Tokens query, int distance) {
        Optional<Select> select = Select.branches(query)
                .filter(branches -> branches.size() == 1)
                .map(branches -> branches.get(0))
                .filter(one -> one.items().size() == 1
                        && isOneTable(one.from())
                        && one.where().isEmpty()
                        && one.tail().isEmpty());
        if (select.isEmpty() || !(TermParser.read(select.get().items().get(0)) instanceof Term.Column column)) {
            return Optional.empty();
        }
        Tokens from = select.get().from();
        String row = from.get(0).value().toLowerCase(Locale.ROOT);
        String called = from.get(from.size() - 1).value().toLowerCase(Locale.ROOT);
        boolean own = column.qualifiers().isEmpty() || column.qualifiers().equals(List.of(called));
        return own ? made(scope.derivedValues(row, column.name()), row + column.name(), distance) : Optional.empty();
    }

    /** A name, perhaps with an alias. */
    private static boolean isOneTable(Tokens from) {
        return from.size() == 1 || from.size() == 2 || (from.size() == 3 && from.is(1, "AS"));
    }

    /** The token that a column of a made-up row is: its value in every row must be one. */
    private Optional<EpochRef> made(Optional<List<Tokens>> rows, String name, int distance) {
        if (rows.isEmpty() || rows.get().isEmpty()) {
            return Optional.empty();
        }
        List<EpochRef> tokens = new ArrayList<>();
        for (Tokens row : rows.get()) {
            Optional<EpochRef> token = read(row, distance + 1).token();
            if (token.isEmpty()) {
                return Optional.empty();
            }
            tokens.add(token.get());
        }
        String key = tokens.get(0).key();
        boolean one = tokens.stream().allMatch(token -> token.key().equals(key));
        return Optional.of(new EpochRef(
                one ? key : "row " + name,
                tokens.stream().flatMap(token -> token.tokens().stream()).toList()));
    }
}
