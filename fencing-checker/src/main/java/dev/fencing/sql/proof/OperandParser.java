package dev.fencing.sql.proof;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.ObjectName;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TableSource;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.clauses.ValueRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Parses SQL operands and determines which of them may be the claim's epoch. A column of a derived table is traced to
 * its value, so {@code p.epoch} qualifies in {@code FROM (SELECT :epoch AS epoch) p}.
 */
public record OperandParser(Scope scope) {

    /**
     * The maximum number of steps from a column to the value that supplies it. The longest chain in real SQL is in an
     * upsert: {@code EXCLUDED.epoch} comes from {@code v.epoch} of a derived table, which comes from {@code :epoch}.
     */
    private static final int MAX_DISTANCE = 3;

    public Operand parse(Tokens tokens) {
        return parse(tokens, 0);
    }

    /** Splits a row value such as {@code (epoch, seq)} into one operand for each member. */
    List<Operand> members(Tokens tokens, Term.Row row) {
        Tokens inner = TermParser.withoutParentheses(tokens);
        int open = inner.is(0, "ROW") ? 1 : 0;
        TokenCursor cursor = TokenCursor.of(inner);
        List<Operand> members = new ArrayList<>();
        if (inner.is(open, "(") && cursor.isBalanced()) {
            cursor.split(open + 1, inner.size() - 1).forEach(member -> members.add(parse(member)));
        }
        return members.size() == row.terms().size() ? members : List.of();
    }

    /**
     * Returns one column of an IN list as a single operand, if that column may be a claim's epoch in every row. The
     * list is a subquery or a list of rows, such as {@code ((:id1, :epoch1), (:id2, :epoch2))}.
     *
     * @param columns the number of values in each row
     */
    Optional<Operand> column(Tokens list, int column, int columns) {
        List<List<Tokens>> rows = new ArrayList<>();
        TokenCursor cursor = TokenCursor.of(list);
        if (!cursor.isBalanced() || !cursor.endsWithParentheses(0)) {
            return Optional.empty();
        }
        if (Query.startsAt(cursor, 1)) {
            Query.of(list).knownBranches().ifPresent(selects -> selects.forEach(select -> rows.add(select.values())));
        } else {
            rows.addAll(listedRows(cursor));
        }
        if (rows.isEmpty() || rows.stream().anyMatch(row -> row.size() != columns)) {
            return Optional.empty();
        }
        List<Tokens> values = rows.stream().map(row -> row.get(column)).toList();
        return derivedEpoch(Optional.of(values), "listed at " + list.start(), 0)
                .map(ref -> new Operand(list, new Term.Other(), Optional.of(ref)));
    }

    private static List<List<Tokens>> listedRows(TokenCursor list) {
        ValueRows values = ValueRows.at(list, 1, list.size() - 1);
        return values.end() == list.size() - 1 ? values.rows() : List.of();
    }

    private Operand parse(Tokens tokens, int distance) {
        Tokens inner = TermParser.withoutParentheses(tokens);
        Term term = TermParser.parse(inner);
        return new Operand(inner, term, epochIn(term, inner, distance));
    }

    private Optional<EpochRef> epochIn(Term term, Tokens tokens, int distance) {
        Optional<EpochRef> ref = scope.epochNames().epochIn(term, tokens);
        if (ref.isPresent() || distance == MAX_DISTANCE) {
            return ref;
        }
        if (term instanceof Term.Part part) {
            // An element of a JSON or array parameter, such as :claim ->> 'epoch', is treated like a parameter: it may
            // hold the claim's epoch.
            return epochIn(withoutCasts(part.whole()), tokens, distance)
                    .map(whole -> new EpochRef(whole.key() + " " + part.which(), whole.tokens()));
        }
        Optional<Term.Part> part = scope.epochNames().partOfParameter(term).filter(p -> !scope.isRow(term));
        if (part.isPresent()) {
            return epochIn(part.get(), tokens, distance);
        }
        if (term instanceof Term.Cast cast) {
            return EpochNames.keepsEpoch(cast.type()) ? epochIn(cast.value(), tokens, distance) : Optional.empty();
        }
        if (term instanceof Term.Incoming incoming) {
            return derivedEpoch(
                    scope.derivedValues(Scope.INCOMING, incoming.column()), "incoming " + incoming.column(), distance);
        }
        if (term instanceof Term.Column column && !scope.isEpoch(column)) {
            String name = column.qualifiers() + column.name();
            return derivedEpoch(scope.derivedValues(column), name, distance);
        }
        return term instanceof Term.Query ? selectedEpoch(tokens, distance) : Optional.empty();
    }

    /** Removes all casts, such as those to a JSON, array or text type. */
    private static Term withoutCasts(Term value) {
        return value.withoutCasts(type -> true);
    }

    /**
     * Traces a subquery such as {@code (SELECT epoch FROM params)} to the claim's epoch, if the statement defines
     * {@code params} as in {@code WITH params AS (SELECT :epoch AS epoch)}.
     */
    private Optional<EpochRef> selectedEpoch(Tokens query, int distance) {
        Optional<Select> select = Query.of(query)
                .onlyBranch()
                .filter(one -> one.values().size() == 1
                        && one.where().isEmpty()
                        && one.tail().isEmpty());
        Optional<TableSource> source = select.flatMap(one -> one.from().onlySource())
                .filter(only -> only.columns().isEmpty()
                        && only.table().flatMap(ObjectName::simple).isPresent());
        if (source.isEmpty() || !(TermParser.parse(select.get().values().get(0)) instanceof Term.Column column)) {
            return Optional.empty();
        }
        String row = source.get().table().orElseThrow().name();
        String alias = source.get().alias().orElse(row);
        boolean own = column.qualifiers().isEmpty() || column.qualifiers().equals(List.of(alias));
        return own
                ? derivedEpoch(scope.derivedValues(row, column.name()), row + column.name(), distance)
                : Optional.empty();
    }

    /**
     * Returns a reference to the claim's epoch for a column of a derived table, given the column's value in each row.
     * Returns empty unless every one of those values may be a claim's epoch.
     */
    private Optional<EpochRef> derivedEpoch(Optional<List<Tokens>> rows, String name, int distance) {
        if (rows.isEmpty() || rows.get().isEmpty()) {
            return Optional.empty();
        }
        List<EpochRef> refs = new ArrayList<>();
        for (Tokens row : rows.get()) {
            Optional<EpochRef> ref = parse(row, distance + 1).epoch();
            if (ref.isEmpty()) {
                return Optional.empty();
            }
            refs.add(ref.get());
        }
        String key = refs.get(0).key();
        boolean one = refs.stream().allMatch(ref -> ref.key().equals(key));
        return Optional.of(new EpochRef(
                one ? key : "row " + name,
                refs.stream().flatMap(ref -> ref.tokens().stream()).toList()));
    }
}
