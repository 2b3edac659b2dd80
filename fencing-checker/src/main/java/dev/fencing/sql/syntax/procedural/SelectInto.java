package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.SelectItem;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the values that {@code SELECT … INTO} assigns to its variables, in one pass over procedural code. */
final class SelectInto {

    private final TokenCursor code;

    /**
     * The latest SELECT at each nesting level, to which a following INTO belongs. Maps the index of the enclosing
     * bracket, or -1 at the top level, to the index of the SELECT.
     */
    private final Map<Integer, Integer> selects = new HashMap<>();

    SelectInto(TokenCursor code) {
        this.code = code;
    }

    /**
     * The select list of a {@code SELECT … INTO}, with one expression for each variable.
     *
     * @param isCertain whether the query always returns a row
     */
    record Row(List<Tokens> values, boolean isCertain) {
        static final Row UNKNOWN = new Row(List.of(), true);

        Row {
            values = List.copyOf(values);
        }

        Optional<Tokens> value(int index) {
            return index < values.size() ? Optional.of(values.get(index)) : Optional.empty();
        }
    }

    /** Records the token at index {@code i} if it starts or ends a SELECT. Must be called for each token in order. */
    void accept(int i) {
        if (code.is(i, "SELECT")) {
            selects.put(code.enclosing(i), i);
        } else if (!selects.isEmpty() && code.isAny(i, ";", "RETURNING", "UNION", "FETCH", "EXECUTE")) {
            selects.remove(code.enclosing(i));
        }
    }

    /**
     * Returns the select list that belongs to the INTO at index {@code into}, which must be the last token processed.
     */
    Row rowAt(int into) {
        Integer keyword = selects.remove(code.enclosing(into));
        if (keyword == null) {
            return Row.UNKNOWN;
        }
        Select select = Select.at(code, keyword);
        List<Tokens> values = select.items().stream().map(this::value).toList();
        return new Row(values, select.from().isEmpty() || values.stream().anyMatch(SelectInto::hasAggregate));
    }

    /**
     * Returns the expression of a select item. For {@code SELECT a = b INTO v}, that is the whole comparison {@code a =
     * b}. The query parser takes {@code a} for an alias, as SQL Server does, but SQL Server has no {@code SELECT … INTO
     * variable}.
     */
    private Tokens value(SelectItem item) {
        Range value = code.rangeOf(item.value());
        return code.is(value.from() - 1, "=") ? code.part(value.from() - 2, value.to()) : item.value();
    }

    /**
     * Returns whether the expression calls an aggregate such as COUNT. Its query then returns a row even if no rows
     * match.
     */
    private static boolean hasAggregate(Tokens value) {
        TokenCursor code = TokenCursor.of(value);
        for (int i = 0; i < code.size(); i++) {
            if (code.is(i + 1, "(")
                    && code.isAny(i, "COUNT", "MAX", "MIN", "SUM", "GROUP_CONCAT", "STRING_AGG", "LISTAGG")) {
                return true;
            }
        }
        return false;
    }
}
