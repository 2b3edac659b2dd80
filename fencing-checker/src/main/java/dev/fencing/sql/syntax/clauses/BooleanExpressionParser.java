package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.BooleanExpression.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parses OR, AND, NOT and parentheses down to single comparisons, in linear time. */
record BooleanExpressionParser(TokenCursor tokens, boolean pipesMayBeOr) {

    /**
     * The deepest nesting of parentheses that is parsed. A deeper condition becomes {@link BooleanExpression.Opaque}.
     */
    private static final int MAX_DEPTH = 64;

    private static final Set<String> OPERATORS = Set.of("+", "-", "*", "/", "%", "||", ".", "::");
    private static final Set<String> OPERATOR_WORDS = Set.of("LIKE", "ILIKE", "IN", "IS", "BETWEEN", "RLIKE", "REGEXP");

    BooleanExpression parse() {
        return tokens.isBalanced()
                ? or(0, tokens.size(), 0)
                : new BooleanExpression.Opaque(tokens.tokens(), Optional.of(SyntaxFault.UNMATCHED_PARENTHESES));
    }

    List<Tokens> conjuncts() {
        return tokens.isBalanced()
                ? conjuncts(new Range(0, tokens.size()), 0).stream()
                        .map(tokens::part)
                        .toList()
                : List.of(tokens.tokens());
    }

    /** A part keeps its parentheses unless they enclose a further conjunction. */
    private List<Range> conjuncts(Range whole, int depth) {
        Range inner = tokens.withoutParentheses(whole);
        int from = inner.from();
        int to = inner.to();
        // The AND of a subquery or of one value in a row belongs to that part alone.
        if (depth == MAX_DEPTH
                || mayInjectOr(from, to)
                || tokens.find(from, to, "OR", "XOR", "||", "&&", "SELECT", ",") < to) {
            return List.of(whole);
        }
        List<Range> parts = operandsOfAnd(from, to);
        return parts.size() == 1
                ? List.of(whole)
                : parts.stream()
                        .flatMap(each -> conjuncts(each, depth + 1).stream())
                        .toList();
    }

    private BooleanExpression or(int from, int to, int depth) {
        if (mayInjectOr(from, to)) {
            return opaque(from, to, SyntaxFault.DYNAMIC_CONDITION);
        }
        boolean certain = true;
        List<BooleanExpression> parts = new ArrayList<>();
        int start = from;
        for (int i = from; i < to; i = tokens.next(i)) {
            boolean pipes = pipesMayBeOr && tokens.is(i, "||");
            if (pipes || tokens.is(i, "OR")) {
                certain &= !pipes;
                parts.add(and(start, i, depth));
                start = i + 1;
            }
        }
        if (parts.isEmpty()) {
            return and(from, to, depth);
        }
        parts.add(and(start, to, depth));
        return new BooleanExpression.Or(parts, certain);
    }

    private BooleanExpression and(int from, int to, int depth) {
        if (tokens.find(from, to, "XOR") < to) {
            return opaque(from, to);
        }
        List<BooleanExpression> parts = new ArrayList<>();
        for (Range range : operandsOfAnd(from, to)) {
            parts.add(operand(range.from(), range.to(), depth));
        }
        return parts.size() == 1 ? parts.get(0) : new BooleanExpression.And(parts, tokens.find(from, to, "&&") == to);
    }

    /** Splits the range of tokens at each AND, except the AND of {@code x BETWEEN a AND b}. */
    private List<Range> operandsOfAnd(int from, int to) {
        List<Range> operands = new ArrayList<>();
        boolean between = false;
        int start = from;
        for (int i = from; i < to; i = tokens.next(i)) {
            if (tokens.is(i, "BETWEEN")) {
                between = true;
            } else if (between && tokens.is(i, "AND")) {
                between = false;
            } else if (tokens.is(i, "AND") || tokens.is(i, "&&")) {
                operands.add(new Range(start, i));
                start = i + 1;
            }
        }
        operands.add(new Range(start, to));
        return operands;
    }

    private BooleanExpression operand(int first, int last, int depth) {
        int from = first;
        int to = last;
        boolean negated = false;
        while (true) {
            boolean not = tokens.is(from, "NOT") || (tokens.is(from, "!") && isGroup(from + 1, to));
            if (not && from < to) {
                negated = !negated;
                from++;
            } else if (isGroup(from, to) && !Query.startsAt(tokens, from + 1) && isGroup(from + 1, to - 1)) {
                from++;
                to--;
            } else {
                break;
            }
        }
        BooleanExpression part = unnegated(from, to, depth);
        return negated ? new BooleanExpression.Not(part) : part;
    }

    private BooleanExpression unnegated(int from, int to, int depth) {
        if (from >= to) {
            return opaque(from, to);
        }
        if (!tokens.is(from, "(")) {
            return comparison(from, to);
        }
        int close = tokens.groupEnd(from);
        boolean condition = !Query.startsAt(tokens, from + 1) && tokens.find(from + 1, close, ",") == close;
        if (!condition || depth == MAX_DEPTH) {
            return comparison(from, to);
        }
        if (close == to - 1) {
            return or(from + 1, close, depth + 1);
        }
        if (tokens.is(close + 1, "IS")) {
            boolean negated = tokens.is(close + 2, "NOT");
            int value = negated ? close + 3 : close + 2;
            if (value == to - 1 && (tokens.is(value, "TRUE") || tokens.is(value, "FALSE"))) {
                return new BooleanExpression.Is(or(from + 1, close, depth + 1), tokens.is(value, "TRUE"), negated);
            }
        }
        return comparison(from, to);
    }

    private BooleanExpression comparison(int from, int to) {
        int operator = -1;
        int between = -1;
        boolean compares = false;
        for (int i = from; i < to; i = tokens.next(i)) {
            if (compares && isPostfixTest(i, to)) {
                // In a < b IS NOT TRUE, the test applies to the whole comparison, and not to b.
                return opaque(from, to);
            }
            compares |= isComparison(tokens.get(i)) || tokens.isAny(i, "BETWEEN", "DISTINCT");
            if (isComparison(tokens.get(i))) {
                if (operator >= 0) {
                    return opaque(from, to);
                }
                operator = i;
            } else if (tokens.is(i, "BETWEEN")) {
                between = i;
            }
        }
        if (operator >= 0) {
            Optional<Operator> kind = operator(tokens.get(operator).value());
            if (between < 0 && tokens.is(operator, "<=>")) {
                // a <=> b is MySQL's spelling of a IS NOT DISTINCT FROM b.
                return new BooleanExpression.Distinction(
                        tokens.part(from, operator), tokens.part(operator + 1, to), true);
            }
            if (between >= 0 || kind.isEmpty()) {
                return opaque(from, to);
            }
            return new BooleanExpression.Comparison(
                    tokens.part(from, operator), kind.get(), tokens.part(operator + 1, to));
        }
        return between >= 0 ? between(from, between, to) : distinct(from, to).orElseGet(() -> nullTest(from, to));
    }

    /** Whether the token is IS, or PostgreSQL's ISNULL or NOTNULL at the end of the range. */
    private boolean isPostfixTest(int i, int to) {
        return tokens.mayBeKeyword(i) && (tokens.is(i, "IS") || (i == to - 1 && tokens.isAny(i, "ISNULL", "NOTNULL")));
    }

    /** Parses {@code a IS [NOT] DISTINCT FROM b}. */
    private Optional<BooleanExpression> distinct(int from, int to) {
        int distinct = tokens.find(from, to, "DISTINCT");
        boolean negated = tokens.is(distinct - 1, "NOT");
        int is = negated ? distinct - 2 : distinct - 1;
        if (distinct + 2 >= to || is <= from || !tokens.is(is, "IS") || !tokens.is(distinct + 1, "FROM")) {
            return Optional.empty();
        }
        return Optional.of(
                new BooleanExpression.Distinction(tokens.part(from, is), tokens.part(distinct + 2, to), negated));
    }

    private BooleanExpression between(int from, int between, int to) {
        int and = tokens.find(between + 1, to, "AND");
        if (and == to || tokens.is(between + 1, "SYMMETRIC") || tokens.is(between + 1, "ASYMMETRIC")) {
            return opaque(from, to);
        }
        boolean negated = tokens.is(between - 1, "NOT");
        Tokens operand = tokens.part(from, negated ? between - 1 : between);
        return new BooleanExpression.Between(operand, tokens.part(between + 1, and), tokens.part(and + 1, to), negated);
    }

    private BooleanExpression nullTest(int from, int to) {
        int size = to - from;
        if (size > 2 && tokens.is(to - 1, "NULL") && tokens.is(to - 2, "IS")) {
            return new BooleanExpression.NullTest(tokens.part(from, to - 2), false);
        }
        if (size > 3 && tokens.is(to - 1, "NULL") && tokens.is(to - 2, "NOT") && tokens.is(to - 3, "IS")) {
            return new BooleanExpression.NullTest(tokens.part(from, to - 3), true);
        }
        if (size > 1 && (tokens.is(to - 1, "ISNULL") || tokens.is(to - 1, "NOTNULL")) && !tokens.is(to - 2, ".")) {
            return new BooleanExpression.NullTest(tokens.part(from, to - 1), tokens.is(to - 1, "NOTNULL"));
        }
        return opaque(from, to);
    }

    /** Whether the range is enclosed in one pair of parentheses. */
    private boolean isGroup(int from, int to) {
        return from < to && tokens.is(from, "(") && tokens.groupEnd(from) == to - 1;
    }

    /**
     * Whether the range has a hole (text computed at run time) outside parentheses that may add an OR to the condition.
     * A hole next to an operator, as in {@code quantity = <hole>}, is assumed to be only a value.
     */
    private boolean mayInjectOr(int from, int to) {
        int betweens = 0;
        int i = from;
        while (i < to) {
            if (tokens.is(i, "BETWEEN")) {
                betweens++;
            }
            if (tokens.get(i).kind() != TokenKind.HOLE) {
                i = tokens.next(i);
                continue;
            }
            int end = i + 1;
            while (end < to && continuesName(end)) {
                end++;
            }
            int start = i;
            while (start > from && continuesName(start)) {
                start--;
            }
            boolean upperBound = betweens > 0 && tokens.is(start - 1, "AND");
            if (!upperBound && !isOperator(start - 1) && !isOperator(end)) {
                return true;
            }
            i = end;
        }
        return false;
    }

    /**
     * Whether the token at {@code index} and the token before it are parts of one name, with no space between them. An
     * example is the name that Java builds with {@code "stock_" + suffix}.
     */
    private boolean continuesName(int index) {
        Token before = tokens.get(index - 1);
        Token token = tokens.get(index);
        boolean words = (before.isName() || before.kind() == TokenKind.HOLE || before.is("."))
                && (token.isName() || token.kind() == TokenKind.HOLE || token.is("."));
        return words && before.end() == token.start();
    }

    private boolean isOperator(int index) {
        if (index < 0 || index >= tokens.size()) {
            return false;
        }
        Token token = tokens.get(index);
        return switch (token.kind()) {
            case SYMBOL ->
                isComparison(token) || (OPERATORS.contains(token.value()) && !(pipesMayBeOr && token.is("||")));
            case WORD -> OPERATOR_WORDS.contains(token.upperCase());
            case QUOTED_NAME, STRING, NUMBER, PARAMETER, HOLE, UNTERMINATED -> false;
        };
    }

    private static boolean isComparison(Token token) {
        return token.kind() == TokenKind.SYMBOL && (operator(token.value()).isPresent() || token.is("<=>"));
    }

    private static Optional<Operator> operator(String symbol) {
        return switch (symbol) {
            case "<" -> Optional.of(Operator.LESS);
            case "<=", "!>" -> Optional.of(Operator.LESS_OR_EQUAL);
            case "=", "==" -> Optional.of(Operator.EQUAL);
            case "<>", "!=", "^=" -> Optional.of(Operator.DIFFERENT);
            case ">=", "!<" -> Optional.of(Operator.GREATER_OR_EQUAL);
            case ">" -> Optional.of(Operator.GREATER);
            default -> Optional.empty();
        };
    }

    private BooleanExpression opaque(int from, int to) {
        return new BooleanExpression.Opaque(tokens.part(Math.min(from, to), to), Optional.empty());
    }

    private BooleanExpression opaque(int from, int to, SyntaxFault why) {
        return new BooleanExpression.Opaque(tokens.part(from, to), Optional.of(why));
    }
}
