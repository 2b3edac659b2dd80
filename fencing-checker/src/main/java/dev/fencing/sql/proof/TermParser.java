package dev.fencing.sql.proof;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Query;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import net.sf.jsqlparser.expression.ArrayExpression;
import net.sf.jsqlparser.expression.CastExpression;
import net.sf.jsqlparser.expression.Expression;
import net.sf.jsqlparser.expression.Function;
import net.sf.jsqlparser.expression.JdbcNamedParameter;
import net.sf.jsqlparser.expression.JsonExpression;
import net.sf.jsqlparser.expression.JsonFunction;
import net.sf.jsqlparser.expression.LongValue;
import net.sf.jsqlparser.expression.NextValExpression;
import net.sf.jsqlparser.expression.NullValue;
import net.sf.jsqlparser.expression.SignedExpression;
import net.sf.jsqlparser.expression.StringValue;
import net.sf.jsqlparser.expression.TranscodingFunction;
import net.sf.jsqlparser.expression.operators.arithmetic.Addition;
import net.sf.jsqlparser.expression.operators.relational.ExpressionList;
import net.sf.jsqlparser.expression.operators.relational.ParenthesedExpressionList;
import net.sf.jsqlparser.parser.CCJSqlParser;
import net.sf.jsqlparser.parser.CCJSqlParserConstants;
import net.sf.jsqlparser.parser.CCJSqlParserUtil;
import net.sf.jsqlparser.parser.ParseException;
import net.sf.jsqlparser.parser.TokenMgrException;
import net.sf.jsqlparser.schema.Column;
import net.sf.jsqlparser.statement.create.table.ColDataType;
import org.jspecify.annotations.Nullable;

/**
 * Parses one side of a SQL comparison, or the value of an assignment, into a {@link Term}.
 *
 * <p>Names, parameters and literals are parsed here. Calls, casts, sums and row values go to the JSqlParser library,
 * which only this class uses. JSqlParser's running time grows exponentially with nesting, so it receives only short,
 * shallow text without subqueries, prepared by {@link SimplifiedExpression}. JSqlParser also silently ignores some
 * words, such as {@code PRIOR}, so its result is used only if printing it reproduces the input.
 *
 * <p>It gets no whole statement. Versions 5.3 and 5.4 drop the text after a first statement or two blank lines, miss
 * writes in routine bodies, {@code MERGE} branches and CTEs, and reject real SQL such as {@code UPDATE ONLY}, {@code DO
 * $$} and the placeholders of Flyway and MyBatis. Their timeout did not stop a parse of nine seconds.
 */
public final class TermParser {

    /**
     * SQL functions that extract a field or the array elements from a JSON document, or remove the quotes of a JSON
     * string.
     */
    private static final Set<String> MEMBERS = Set.of(
            "json_extract",
            "json_array_elements",
            "json_array_elements_text",
            "jsonb_array_elements",
            "jsonb_array_elements_text",
            "json_unquote",
            "json_extract_path",
            "json_extract_path_text",
            "jsonb_extract_path",
            "jsonb_extract_path_text");

    private TermParser() {}

    /** Parses an SQL expression. Returns {@link Term.Other} if it is unsupported or malformed. */
    public static Term parse(Tokens value) {
        Tokens inner = withoutVariable(withoutParentheses(value));
        Term simple = simple(inner);
        if (simple != null) {
            return simple;
        }
        SimplifiedExpression text = SimplifiedExpression.render(inner);
        if (text == null) {
            return new Term.Other();
        }
        // Put a JSON expression such as a ->> 'b' in parentheses. Without them, JSqlParser reads past its end.
        String whole = text.text().contains(">") ? "(" + text.text() + ")" : text.text();
        Expression expression = parse(whole);
        if (expression == null || !same(expression.toString(), whole)) {
            return new Term.Other();
        }
        return term(expression, text);
    }

    /**
     * Returns {@code value} for MySQL's assignment expression {@code @variable := value}, which evaluates to the
     * assigned value. Returns any other expression unchanged.
     */
    private static Tokens withoutVariable(Tokens value) {
        boolean keeps = value.size() > 2 && value.get(0).kind() == TokenKind.PARAMETER && value.is(1, ":=");
        return keeps ? withoutParentheses(value.part(2, value.size())) : value;
    }

    /**
     * Removes the parentheses around an expression, except those of a row value such as {@code (a, b)} or of a
     * subquery.
     */
    public static Tokens withoutParentheses(Tokens value) {
        if (!value.is(0, "(")) {
            return value;
        }
        TokenCursor cursor = TokenCursor.of(value);
        int from = 0;
        int to = value.size();
        while (cursor.isBalanced() && to - from > 2 && value.is(from, "(") && cursor.groupEnd(from) == to - 1) {
            boolean row = cursor.find(from + 1, to - 1, ",") < to - 1;
            if (row || Query.startsAt(cursor, from + 1)) {
                break;
            }
            from++;
            to--;
        }
        return value.part(from, to);
    }

    private static @Nullable Term simple(Tokens value) {
        if (value.isEmpty()) {
            return new Term.Other();
        }
        if (value.size() == 1) {
            Token token = value.get(0);
            return switch (token.kind()) {
                case PARAMETER -> new Term.Parameter(token);
                case HOLE -> new Term.Hole(token);
                case NUMBER -> new Term.Numeral(token.value());
                case STRING -> new Term.Text(token.value());
                case WORD, QUOTED_NAME -> name(token);
                case SYMBOL, UNTERMINATED -> new Term.Other();
            };
        }
        if (value.is(0, "(") && Query.startsAt(TokenCursor.of(value), 1)) {
            TokenCursor cursor = TokenCursor.of(value);
            return cursor.isBalanced() && cursor.groupEnd(0) == value.size() - 1 ? new Term.Query() : new Term.Other();
        }
        return dottedName(value);
    }

    private static Term name(Token token) {
        if (token.is("NULL")) {
            return new Term.Null();
        }
        if (token.is("DEFAULT")) {
            return new Term.Default();
        }
        return new Term.Column(List.of(), token.lowerCase());
    }

    private static @Nullable Term dottedName(Tokens value) {
        if (value.size() % 2 == 0) {
            return null;
        }
        List<String> names = new ArrayList<>();
        for (int i = 0; i < value.size(); i++) {
            if (i % 2 == 0 ? !value.get(i).isName() : !value.is(i, ".")) {
                return null;
            }
            if (i % 2 == 0) {
                names.add(value.get(i).lowerCase());
            }
        }
        int last = names.size() - 1;
        return names.get(last).equals("nextval") && value.get(value.size() - 1).kind() == TokenKind.WORD
                ? new Term.NextValue()
                : new Term.Column(names.subList(0, last), names.get(last));
    }

    private static @Nullable Expression parse(String text) {
        try {
            CCJSqlParser parser = CCJSqlParserUtil.newParser(text).withAllowComplexParsing(false);
            Expression expression = parser.Expression();
            return parser.getNextToken().kind == CCJSqlParserConstants.EOF ? expression : null;
        } catch (ParseException | TokenMgrException unreadable) {
            return null;
        }
    }

    /** Whether two strings are equal, ignoring white space and case. */
    private static boolean same(String one, String other) {
        return normalised(one).equals(normalised(other));
    }

    private static String normalised(String text) {
        StringBuilder normalised = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > ' ') {
                normalised.append(Character.toLowerCase(text.charAt(i)));
            }
        }
        return normalised.toString();
    }

    private static Term term(@Nullable Expression expression, SimplifiedExpression text) {
        if (expression instanceof JdbcNamedParameter parameter) {
            return text.term(parameter.getName());
        }
        if (expression instanceof Column column) {
            return column(column);
        }
        if (expression instanceof LongValue number) {
            return new Term.Numeral(number.getStringValue());
        }
        if (expression instanceof StringValue string) {
            return new Term.Text(string.getValue());
        }
        if (expression instanceof NullValue) {
            return new Term.Null();
        }
        if (expression instanceof SignedExpression signed) {
            return signed.getSign() == '-' && signed.getExpression() instanceof LongValue number
                    ? new Term.Numeral("-" + number.getStringValue())
                    : new Term.Other();
        }
        if (expression instanceof CastExpression cast) {
            boolean plain = cast.keyword == null || cast.keyword.equalsIgnoreCase("CAST");
            return plain && cast.getFormat() == null
                    ? cast(cast.getLeftExpression(), cast.getColDataType(), text)
                    : new Term.Other();
        }
        if (expression instanceof TranscodingFunction convert) {
            return convert.getTranscodingName() == null
                    ? cast(convert.getExpression(), convert.getColDataType(), text)
                    : new Term.Other();
        }
        if (expression instanceof Addition sum) {
            return new Term.Sum(term(sum.getLeftExpression(), text), term(sum.getRightExpression(), text));
        }
        if (expression instanceof ParenthesedExpressionList<?> list) {
            return list.size() == 1 ? term(list.get(0), text) : new Term.Row(terms(list, text));
        }
        if (expression instanceof Function function) {
            return call(function, text);
        }
        if (expression instanceof JsonExpression member) {
            return new Term.Part(term(member.getExpression(), text), String.valueOf(member.getIdentList()));
        }
        if (expression instanceof ArrayExpression element) {
            return new Term.Part(term(element.getObjExpression(), text), String.valueOf(element.getIndexExpression()));
        }
        if (expression instanceof JsonFunction function) {
            return function.getInputExpression() == null
                    ? new Term.Other()
                    : new Term.Part(
                            term(function.getInputExpression().getExpression(), text),
                            "[" + function.getJsonPathExpression() + "]");
        }
        return expression instanceof NextValExpression ? new Term.NextValue() : new Term.Other();
    }

    private static Term column(Column column) {
        if (column.getArrayConstructor() != null) {
            String subscript = column.getArrayConstructor().toString();
            Column array = new Column(column.getTable(), column.getColumnName());
            return new Term.Part(column(array), subscript);
        }
        // JSqlParser prints Oracle's outer join mark (+) as part of the column, so a parenthesis is rejected below.
        List<String> names = new ArrayList<>();
        for (String name : column.toString().split("\\.", -1)) {
            names.add(unquoted(name));
        }
        int last = names.size() - 1;
        return names.get(last).contains("(") || names.stream().anyMatch(String::isEmpty)
                ? new Term.Other()
                : new Term.Column(names.subList(0, last), names.get(last));
    }

    private static String unquoted(String name) {
        boolean quoted = name.length() > 1 && name.startsWith("\"") && name.endsWith("\"");
        return (quoted ? name.substring(1, name.length() - 1).replace("\"\"", "\"") : name).toLowerCase(Locale.ROOT);
    }

    private static Term cast(@Nullable Expression value, @Nullable ColDataType type, SimplifiedExpression text) {
        if (type == null) {
            return new Term.Other();
        }
        String name = type.toString().toLowerCase(Locale.ROOT).replaceAll("\\s+", " ");
        return new Term.Cast(term(value, text), name.replaceAll(" ?\\[ ?\\]", "[]"));
    }

    private static Term call(Function function, SimplifiedExpression text) {
        ExpressionList<?> parameters = function.getParameters();
        String plain = function.getName() + "(" + (parameters == null ? "" : parameters) + ")";
        String attribute = function.getAttribute() == null ? "" : "." + function.getAttribute();
        if (!same(function.toString(), plain + attribute)) {
            // The call has extra syntax, such as DISTINCT or ORDER BY.
            return new Term.Other();
        }
        Term result = result(function, parameters, text);
        return attribute.isEmpty() ? result : new Term.Part(result, attribute);
    }

    private static Term result(Function function, @Nullable ExpressionList<?> parameters, SimplifiedExpression text) {
        List<Term> arguments = parameters == null ? List.of() : terms(parameters, text);
        String name = function.getName().toLowerCase(Locale.ROOT);
        if (name.equals("row")) {
            return new Term.Row(arguments);
        }
        if (MEMBERS.contains(name) && !arguments.isEmpty()) {
            List<? extends Expression> path = parameters == null ? List.of() : parameters.subList(1, parameters.size());
            return path.isEmpty() ? arguments.get(0) : new Term.Part(arguments.get(0), path.toString());
        }
        return name.equals("nextval")
                ? new Term.NextValue()
                : new Term.Call(name.substring(name.lastIndexOf('.') + 1), arguments);
    }

    private static List<Term> terms(ExpressionList<?> list, SimplifiedExpression text) {
        List<Term> terms = new ArrayList<>();
        for (Expression expression : list) {
            terms.add(term(expression, text));
        }
        return terms;
    }
}
