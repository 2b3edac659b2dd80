package dev.fencing.write.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.lex.StringContents;
import dev.fencing.sql.procedural.AssignedValues;
import dev.fencing.sql.procedural.Variables;
import dev.fencing.sql.syntax.Range;
import dev.fencing.sql.syntax.TokenCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates a string expression in a routine to its possible values. It handles literals, {@code ||}, {@code +},
 * {@code CONCAT}, {@code format} and variables. Each unknown part becomes a hole.
 */
final class StringExpressions {

    private static final int MOST_PIECES = Limit.DYNAMIC_PIECES.value();
    private static final int MOST_ALTERNATIVES = Limit.DYNAMIC_ALTERNATIVES.value();
    private static final int DEEPEST = Limit.DYNAMIC_DEPTH.value();

    /** The value of {@code alternative} while no variable's alternatives are being enumerated. */
    private static final int ONE_WAY = -1;

    private final TokenCursor code;
    private final int before;
    private Optional<AssignedValues> own;
    private int pieces;
    private UnreadParts unread = new UnreadParts();
    private int way = ONE_WAY;
    private int ways = 1;
    private Optional<String> varying = Optional.empty();

    StringExpressions(TokenCursor code) {
        this(code, Integer.MAX_VALUE, Optional.empty(), 0);
    }

    /**
     * Creates an evaluator for the right-hand side of an assignment. It sees only assignments before {@code before}.
     */
    private StringExpressions(TokenCursor code, int before, Optional<AssignedValues> own, int pieces) {
        this.code = code;
        this.before = before;
        this.own = own;
        this.pieces = pieces;
    }

    /**
     * The possible values of an expression.
     *
     * @param known the values whose beginning, at least, is known
     * @param complete whether there are no other values
     * @param unread what was skipped at a limit
     */
    record Texts(List<SqlText> known, boolean complete, UnreadParts unread) {

        Texts {
            known = List.copyOf(known);
        }
    }

    /** Returns the possible values of the expression. */
    Texts of(ParseContext reading, Range expression) {
        pieces = 0;
        unread = new UnreadParts();
        if (!reading.batch().mayReadMore(0)) {
            skip(reading, Limit.DYNAMIC_VOLUME, expression);
            return new Texts(List.of(), false, unread);
        }
        List<SqlText> texts = new ArrayList<>();
        collect(reading, expression, 0, texts);
        // Executing an empty string does nothing, so drop it if there are other values.
        texts.removeIf(text -> texts.size() > 1 && text.text().isBlank());
        List<SqlText> known =
                texts.stream().filter(StringExpressions::saysSomething).toList();
        return new Texts(known, !known.isEmpty() && known.size() == texts.size(), unread);
    }

    private void collect(ParseContext reading, Range expression, int depth, List<SqlText> into) {
        for (Range choice : StringAlternatives.of(code, expression, limit -> skip(reading, limit, expression))) {
            Optional<List<AssignedValues.Text>> variable = variable(reading, choice);
            if (into.size() > MOST_ALTERNATIVES || depth > DEEPEST) {
                skip(reading, depth > DEEPEST ? Limit.DYNAMIC_DEPTH : Limit.DYNAMIC_ALTERNATIVES, choice);
                into.add(SqlText.builder().hole(place(choice)).build());
            } else if (variable.isPresent() && !variable.get().isEmpty()) {
                variable.get().forEach(text -> collect(reading, text, place(choice), depth + 1, into));
            } else {
                eachWay(reading, choice, depth, into);
            }
        }
    }

    /**
     * Evaluates the expression once per possible value of its first multi-valued variable. Other multi-valued variables
     * become holes.
     */
    private void eachWay(ParseContext reading, Range expression, int depth, List<SqlText> into) {
        varying = Optional.empty();
        ways = 1;
        for (way = 0; way < ways; way++) {
            SqlText.Builder text = SqlText.builder();
            append(reading, expression, text, depth);
            into.add(text.build());
        }
        way = ONE_WAY;
    }

    /** Returns the current value of a multi-valued variable, if it is the one being enumerated. */
    private Optional<AssignedValues.Text> tried(String name, List<AssignedValues.Text> held) {
        if (way == ONE_WAY
                || held.size() > MOST_ALTERNATIVES
                || !varying.orElse(name).equals(name)) {
            return Optional.empty();
        }
        if (varying.isPresent() && held.size() != ways) {
            return Optional.empty();
        }
        varying = Optional.of(name);
        ways = held.size();
        return Optional.of(held.get(way));
    }

    /** Adds the values of a variable. If nothing is appended to it, its expression may have alternatives of its own. */
    private void collect(ParseContext reading, AssignedValues.Text held, int place, int depth, List<SqlText> into) {
        AssignedValues.Value first = held.parts().get(0);
        if (held.parts().size() == 1 && !held.mayGoOn() && first.expression().isPresent()) {
            StringExpressions there = at(first, first.expression().get());
            there.collect(reading, new Range(0, there.code.size()), depth, into);
            pieces = there.pieces;
        } else {
            SqlText.Builder text = SqlText.builder();
            append(reading, held, text, depth, place);
            into.add(text.build());
        }
    }

    private StringExpressions at(AssignedValues.Value value, Tokens expression) {
        StringExpressions there = new StringExpressions(
                TokenCursor.of(expression, code.dialect()), value.at(), Optional.of(own()), pieces);
        there.unread = unread;
        return there;
    }

    private void skip(ParseContext reading, Limit limit, Range range) {
        skip(reading, limit, code.part(range));
    }

    /** Records an expression as unread. A variable in it may lead to any assigned value. */
    private void skip(ParseContext reading, Limit limit, Tokens expression) {
        unread.add(limit, List.of(expression));
        for (AssignedValues values : List.of(own(), reading.batch().values())) {
            if (expression.list().stream().anyMatch(token -> values.has(expression.nameOf(token)))) {
                unread.add(limit, values.expressions());
            }
        }
    }

    private AssignedValues own() {
        AssignedValues known = own.orElseGet(() -> Variables.valuesIn(code.tokens()));
        own = Optional.of(known);
        return known;
    }

    private int place(Range expression) {
        int start = code.has(expression.from())
                ? code.get(expression.from()).start()
                : code.tokens().end();
        return code.tokens().text().sourceOffset(start);
    }

    /** Whether the string has a known beginning. One that starts with a hole may be any statement. */
    private static boolean saysSomething(SqlText text) {
        String stripped = text.text().strip();
        return !stripped.isEmpty() && stripped.charAt(0) != SqlText.HOLE;
    }

    /** Appends the value of an expression. Comma-separated expressions are concatenated. */
    void append(ParseContext reading, Range range, SqlText.Builder into, int depth) {
        Range bare = code.withoutParentheses(range);
        int start = bare.from();
        for (int i = bare.from(); i <= bare.to(); i = i < bare.to() ? code.next(i) : i + 1) {
            if (i == bare.to() || code.isAny(i, "||", "+", ",")) {
                if (pieces >= MOST_PIECES && start < i) {
                    Range rest = new Range(start, bare.to());
                    skip(reading, Limit.DYNAMIC_PIECES, rest);
                    into.hole(place(rest));
                    return;
                }
                piece(reading, new Range(start, i), into, depth);
                start = i + 1;
            }
        }
    }

    private void piece(ParseContext reading, Range range, SqlText.Builder into, int depth) {
        int from = range.from();
        if (from >= range.to()) {
            return;
        }
        int place = code.tokens().text().sourceOffset(code.get(from).start());
        pieces++;
        if (depth > DEEPEST) {
            skip(reading, Limit.DYNAMIC_DEPTH, range);
            into.hole(place);
            return;
        }
        if (isStrings(range)) {
            for (int i = from; i < range.to(); i++) {
                into.append(content(i));
            }
            return;
        }
        int close = code.closing(from + 1);
        int cast = code.indexOf(from, range.to(), "::");
        if (cast > from) {
            piece(reading, new Range(from, cast), into, depth + 1);
        } else if (code.is(from, "CAST") && close == range.to() - 1) {
            append(reading, new Range(from + 2, code.find(from + 2, close, "AS")), into, depth + 1);
        } else if (code.is(from, "(") && code.closing(from) == range.to() - 1) {
            append(reading, range, into, depth + 1);
        } else if (code.isAny(from, "CONCAT", "CONCAT_WS", "FORMAT") && close == range.to() - 1) {
            List<Range> arguments = code.ranges(from + 2, close);
            if (code.is(from, "FORMAT")) {
                new FormatCalls(code, this).append(reading, arguments, into, depth, place);
            } else if (code.is(from, "CONCAT")) {
                arguments.forEach(argument -> append(reading, argument, into, depth + 1));
            } else {
                into.hole(place);
            }
        } else if (code.isAny(from, "QUOTE_IDENT", "QUOTENAME") && close == range.to() - 1) {
            append(reading, new Range(from + 2, close), into, depth + 1);
        } else if (code.isAny(from, "QUOTE_LITERAL", "QUOTE_NULLABLE") && close == range.to() - 1) {
            literal(reading, new Range(from + 2, close), into, place);
        } else {
            variable(reading, range, into, depth, place);
        }
    }

    /** Appends a quoted value: the variable's name if it holds an epoch, otherwise a hole. */
    void literal(ParseContext reading, Range argument, SqlText.Builder into, int place) {
        boolean token = argument.to() - argument.from() == 1
                && code.isKind(argument.from(), TokenKind.WORD)
                && reading.surroundings().variables().tokens().contains(name(argument.from()));
        if (token) {
            into.appendAt(code.get(argument.from()).value(), place);
        } else {
            into.hole(place);
        }
    }

    /** Whether the range consists of adjacent string literals, which SQL concatenates. */
    private boolean isStrings(Range range) {
        for (int i = range.from(); i < range.to(); i++) {
            boolean doubleQuoted =
                    code.isKind(i, TokenKind.QUOTED_NAME) && code.dialect().doubleQuotesAreStrings();
            if (!code.isKind(i, TokenKind.STRING) && !doubleQuoted) {
                return false;
            }
        }
        return range.from() < range.to();
    }

    boolean isConstant(Range range) {
        return isStrings(code.withoutParentheses(range));
    }

    SqlText content(int i) {
        return StringContents.of(code.tokens().text(), code.get(i), code.dialect());
    }

    private void variable(ParseContext reading, Range range, SqlText.Builder into, int depth, int place) {
        Optional<List<AssignedValues.Text>> held = variable(reading, range);
        Optional<AssignedValues.Text> one = held.filter(texts -> !texts.isEmpty())
                .flatMap(texts -> texts.size() == 1 ? Optional.of(texts.get(0)) : tried(name(range.from()), texts));
        if (one.isPresent()) {
            append(reading, one.get(), into, depth + 1, place);
        } else if (held.isEmpty() && isPlaceholder(reading, range)) {
            into.appendAt(code.part(range).asWritten(), place);
        } else {
            into.hole(place);
        }
    }

    private void append(ParseContext reading, AssignedValues.Text held, SqlText.Builder into, int depth, int place) {
        for (AssignedValues.Value part : held.parts()) {
            if (part.expression().isEmpty() || depth > DEEPEST) {
                part.expression().ifPresent(expression -> skip(reading, Limit.DYNAMIC_DEPTH, expression));
                into.hole(place);
                continue;
            }
            StringExpressions there = at(part, part.expression().get());
            there.append(reading, new Range(0, there.code.size()), into, depth);
            pieces = there.pieces;
        }
        if (held.mayGoOn()) {
            into.hole(place);
        }
    }

    /**
     * Whether the range is a psql variable such as {@code :'epoch'}, which is substituted before the SQL runs. In a
     * table name it is later parsed as a placeholder.
     */
    private boolean isPlaceholder(ParseContext reading, Range range) {
        return range.to() - range.from() == 1
                && code.isKind(range.from(), TokenKind.PARAMETER)
                && code.firstCharacter(range.from()) == ':'
                && reading.surroundings().variables().holdToken(code.part(range));
    }

    /**
     * Returns the possible values of the variable that makes up the range; an empty list means they are unknown.
     * Returns no list if the range is not an assigned variable.
     */
    private Optional<List<AssignedValues.Text>> variable(ParseContext reading, Range range) {
        if (range.to() - range.from() != 1 || isOverwritten(reading, range)) {
            return Optional.empty();
        }
        Token token = code.get(range.from());
        if (!token.isName() && token.kind() != TokenKind.PARAMETER) {
            return Optional.empty();
        }
        String name = name(range.from());
        int place = Math.min(token.start(), before);
        AssignedValues shared = reading.batch().values();
        boolean isShared = name.startsWith("@") && shared.has(name);
        if (isShared && isOfBatch(reading)) {
            return Optional.of(shared.reaching(name, place, unread::add));
        }
        if (own().has(name)) {
            return Optional.of(own().reaching(name, place, unread::add));
        }
        return isShared ? Optional.of(shared.anywhere(name, unread::add)) : Optional.empty();
    }

    /** Whether the context is a top-level statement of the batch, and not dynamic SQL. */
    private static boolean isOfBatch(ParseContext reading) {
        return reading.level() == 0;
    }

    /** Whether the variable is a reassigned parameter, which may still hold the caller's unknown value. */
    private boolean isOverwritten(ParseContext reading, Range range) {
        return reading.surroundings().variables().overwritten().contains(name(range.from()));
    }

    private String name(int i) {
        return code.tokens().nameOf(code.get(i));
    }
}
