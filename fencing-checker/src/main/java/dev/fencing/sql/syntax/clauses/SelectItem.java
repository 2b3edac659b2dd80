package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One item of a select list or RETURNING list.
 *
 * @param value the expression, without its alias
 * @param alias in lower case
 */
public record SelectItem(Tokens value, Optional<String> alias) {

    /** Parses a select list or RETURNING list, such as {@code id, count(*) AS n}. */
    public static List<SelectItem> listOf(Tokens list) {
        TokenCursor code = TokenCursor.of(list);
        List<SelectItem> items = new ArrayList<>();
        for (Range range : code.ranges(0, code.size())) {
            items.add(parse(code, range.from(), range.to()));
        }
        return items;
    }

    static List<SelectItem> unnamed(List<Tokens> values) {
        return values.stream()
                .map(value -> new SelectItem(value, Optional.empty()))
                .toList();
    }

    private static SelectItem parse(TokenCursor code, int from, int to) {
        int last = to - 1;
        if (last - 1 > from && code.is(last - 1, "AS") && (code.isName(last) || code.isKind(last, TokenKind.STRING))) {
            return new SelectItem(code.part(from, last - 1), Optional.of(code.lowerCase(last)));
        }
        boolean suffix = code.isKind(last - 1, TokenKind.HOLE) && code.touches(last - 1, last);
        if (last > from
                && code.isName(last)
                && !code.is(last, "END")
                && Keywords.endsOperand(code, last - 1)
                && !suffix) {
            return new SelectItem(code.part(from, last), Optional.of(code.lowerCase(last)));
        }
        if (last > from + 1 && code.isName(from) && code.is(from + 1, "=") && aliasesMayPrecede(code.dialect())) {
            return new SelectItem(code.part(from + 2, to), Optional.of(code.lowerCase(from)));
        }
        return new SelectItem(code.part(from, to), Optional.empty());
    }

    /** In SQL Server {@code alias = expression} names a column. In other databases it is a comparison. */
    private static boolean aliasesMayPrecede(Dialect dialect) {
        return dialect.id().equals("sqlserver") || dialect.id().equals("auto");
    }

    /** Whether the item is {@code *} or {@code t.*}. */
    public boolean isStar() {
        int last = value.size() - 1;
        return value.is(last, "*") && (last == 0 || value.is(last - 1, "."));
    }

    /**
     * Returns the name of the result column in lower case: its alias, or else the selected column's name, such as
     * {@code sku} for {@code i.sku}.
     */
    public Optional<String> name() {
        int last = value.size() - 1;
        return alias.or(() -> last == 0 || value.is(last - 1, ".") ? nameAt(last) : Optional.empty());
    }

    /** Returns the column's name in lower case if the value is a plain or qualified column. */
    public Optional<String> column() {
        return isDottedName() ? nameAt(value.size() - 1) : Optional.empty();
    }

    /** Returns the qualifier of a column or star in lower case, such as {@code i} for {@code i.sku} or {@code i.*}. */
    public Optional<String> qualifier() {
        return isDottedName() ? nameAt(value.size() - 3) : Optional.empty();
    }

    private boolean isDottedName() {
        for (int i = 0; i + 1 < value.size(); i += 2) {
            if (!value.get(i).isName() || !value.is(i + 1, ".")) {
                return false;
            }
        }
        return value.size() % 2 == 1;
    }

    private Optional<String> nameAt(int i) {
        return i >= 0 && value.get(i).isName() ? Optional.of(value.nameOf(value.get(i))) : Optional.empty();
    }
}
