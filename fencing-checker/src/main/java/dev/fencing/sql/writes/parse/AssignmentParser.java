package dev.fencing.sql.writes.parse;

import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.Select;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.writes.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the assignments of a SET clause. */
final class AssignmentParser {

    private AssignmentParser() {}

    /** Parses the assignments in a range. An assignment that cannot be parsed has the column name {@code ""}. */
    static List<Assignment> parse(TokenCursor code, int from, int to) {
        List<Assignment> assignments = new ArrayList<>();
        for (Range range : code.ranges(from, to)) {
            parseAssignment(code, range.from(), range.to(), assignments);
        }
        return assignments;
    }

    private static void parseAssignment(TokenCursor code, int from, int to, List<Assignment> into) {
        int equals = equalsSign(code, from, to);
        if (equals < 0) {
            int write = code.findFirst(from, to, i -> isPartialWrite(code, i));
            if (write < to) {
                boolean qualified = write - 4 >= from && code.is(write - 3, ".");
                Optional<String> qualifier = qualified ? Optional.of(code.lowerCase(write - 4)) : Optional.empty();
                into.add(new Assignment(qualifier, code.lowerCase(write - 2), code.part(to, to)));
            } else if (to > from) {
                into.add(new Assignment(Optional.empty(), "", code.part(to, to)));
            }
            return;
        }
        int close = code.closing(from);
        if (close > from && close < equals) {
            parseRowAssignment(code, from, close, equals + 1, to, into);
            return;
        }
        int name = from;
        int value = equals + 1;
        boolean variable = code.isKind(from, TokenKind.PARAMETER) && code.firstCharacter(from) == '@';
        if (variable) {
            // SQL Server can assign a variable and a column at once: SET @variable = column = value.
            int second = equalsSign(code, equals + 1, to);
            if (second < 0) {
                return;
            }
            name = equals + 1;
            value = second + 1;
        } else if (code.isKind(value, TokenKind.PARAMETER)
                && code.firstCharacter(value) == '@'
                && code.is(value + 1, "=")) {
            // SQL Server's chained form with the column first: SET column = @variable = value.
            value += 2;
        }
        parseColumn(code, name, value, to, equals, into);
    }

    /** Whether the token at {@code i} is the WRITE of SQL Server's partial update {@code SET column.WRITE(…)}. */
    static boolean isPartialWrite(TokenCursor code, int i) {
        return code.is(i, "WRITE") && code.is(i + 1, "(") && code.is(i - 1, ".") && code.isName(i - 2);
    }

    private static void parseColumn(TokenCursor code, int name, int value, int to, int equals, List<Assignment> into) {
        Optional<String> qualifier = Optional.empty();
        int column = name;
        while (code.is(column + 1, ".") && code.isName(column + 2)) {
            qualifier = Optional.of(code.lowerCase(column));
            column += 2;
        }
        boolean hasName = code.isName(column) || code.isKind(column, TokenKind.STRING);
        // In SET tags[1] = x or SET quantity += x, the column's new value is not simply x, so leave it unknown.
        boolean replacesColumn =
                !isCompoundOperator(code, equals) && (code.is(column + 1, "=") || code.is(column + 1, ":="));
        Optional<Tokens> added = code.is(equals, "+=") ? Optional.of(code.part(value, to)) : Optional.empty();
        into.add(new Assignment(
                qualifier, hasName ? code.lowerCase(column) : "", code.part(replacesColumn ? value : to, to), added));
    }

    /** Parses {@code (a, b) = (x, y)}, {@code (a, b) = ROW (x, y)} or {@code (a, b) = (SELECT …)}. */
    private static void parseRowAssignment(
            TokenCursor code, int open, int close, int value, int to, List<Assignment> into) {
        int row = code.is(value, "ROW") ? value + 1 : value;
        int rowClose = code.closing(row);
        List<Tokens> values =
                rowClose > row && rowClose == to - 1 ? rowValues(code, new Range(row + 1, rowClose)) : List.of();
        List<Range> columns = code.ranges(open + 1, close);
        for (int i = 0; i < columns.size(); i++) {
            Range column = columns.get(i);
            boolean dotted = column.to() - column.from() > 2 && code.is(column.from() + 1, ".");
            boolean plain = column.to() - column.from() == 1 || dotted;
            boolean known = plain && values.size() == columns.size();
            int name = dotted ? column.from() + 2 : column.from();
            into.add(new Assignment(
                    dotted ? Optional.of(code.lowerCase(column.from())) : Optional.empty(),
                    code.isName(name) ? code.lowerCase(name) : "",
                    known ? values.get(i) : code.part(to, to)));
        }
    }

    /**
     * Returns the values on the right of {@code (a, b) = (x, y)} or {@code (a, b) = (SELECT x, y …)}; an empty list if
     * they are unknown.
     */
    private static List<Tokens> rowValues(TokenCursor code, Range row) {
        return Query.startsAt(code, row.from())
                ? Query.of(code.part(row)).plainSelect().map(Select::values).orElse(List.of())
                : code.split(row.from(), row.to());
    }

    private static int equalsSign(TokenCursor code, int from, int to) {
        int sign = code.findFirst(from, to, i -> code.is(i, "=") || code.is(i, ":=") || isCompoundOperator(code, i));
        return sign < to ? sign : -1;
    }

    private static boolean isCompoundOperator(TokenCursor code, int i) {
        return code.isAny(i, "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=");
    }
}
