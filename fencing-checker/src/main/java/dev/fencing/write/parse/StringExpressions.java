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

    private static final int MAX_PIECES = Limit.DYNAMIC_PIECES.value();
    private static final int MAX_ALTERNATIVES = Limit.DYNAMIC_ALTERNATIVES.value();
    private static final int MAX_DEPTH = Limit.DYNAMIC_DEPTH.value();

    /** The value of {@code alternative} while no variable's alternatives are being enumerated. */
    private static final int NOT_ENUMERATING = -1;

    private final TokenCursor code;
    private final int before;
    private Optional<AssignedValues> own;
    private int pieces;
    private UnreadParts unread = new UnreadParts();
    private int alternative = NOT_ENUMERATING;
    private int alternatives = 1;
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
    Texts of(ParseContext context, Range expression) {
        pieces = 0;
        unread = new UnreadParts();
        if (!context.batch().mayReadMore(0)) {
            skip(context, Limit.DYNAMIC_VOLUME, expression);
            return new Texts(List.of(), false, unread);
        }
        List<SqlText> texts = new ArrayList<>();
        collect(context, expression, 0, texts);
        // Executing an empty string does nothing, so drop it if there are other values.
        texts.removeIf(text -> texts.size() > 1 && text.text().isBlank());
        List<SqlText> known =
                texts.stream().filter(StringExpressions::hasKnownStart).toList();
        return new Texts(known, !known.isEmpty() && known.size() == texts.size(), unread);
    }

    private void collect(ParseContext context, Range expression, int depth, List<SqlText> into) {
        for (Range choice : StringAlternatives.of(code, expression, limit -> skip(context, limit, expression))) {
            Optional<List<AssignedValues.Text>> variable = variable(context, choice);
            if (into.size() > MAX_ALTERNATIVES || depth > MAX_DEPTH) {
                skip(context, depth > MAX_DEPTH ? Limit.DYNAMIC_DEPTH : Limit.DYNAMIC_ALTERNATIVES, choice);
                into.add(SqlText.builder().hole(offset(choice)).build());
            } else if (variable.isPresent() && !variable.get().isEmpty()) {
                variable.get().forEach(text -> collect(context, text, offset(choice), depth + 1, into));
            } else {
                enumerate(context, choice, depth, into);
            }
        }
    }

    /**
     * Evaluates the expression once per possible value of its first multi-valued variable. Other multi-valued variables
     * become holes.
     */
    private void enumerate(ParseContext context, Range expression, int depth, List<SqlText> into) {
        varying = Optional.empty();
        alternatives = 1;
        for (alternative = 0; alternative < alternatives; alternative++) {
            SqlText.Builder text = SqlText.builder();
            append(context, expression, text, depth);
            into.add(text.build());
        }
        alternative = NOT_ENUMERATING;
    }

    /** Returns the current value of a multi-valued variable, if it is the one being enumerated. */
    private Optional<AssignedValues.Text> currentAlternative(String name, List<AssignedValues.Text> assigned) {
        if (alternative == NOT_ENUMERATING
                || assigned.size() > MAX_ALTERNATIVES
                || !varying.orElse(name).equals(name)) {
            return Optional.empty();
        }
        if (varying.isPresent() && assigned.size() != alternatives) {
            return Optional.empty();
        }
        varying = Optional.of(name);
        alternatives = assigned.size();
        return Optional.of(assigned.get(alternative));
    }

    /** Adds the values of a variable. If nothing is appended to it, its expression may have alternatives of its own. */
    private void collect(
            ParseContext context, AssignedValues.Text assigned, int offset, int depth, List<SqlText> into) {
        AssignedValues.Value first = assigned.parts().get(0);
        if (assigned.parts().size() == 1
                && !assigned.mayGoOn()
                && first.expression().isPresent()) {
            StringExpressions evaluator = at(first, first.expression().get());
            evaluator.collect(context, new Range(0, evaluator.code.size()), depth, into);
            pieces = evaluator.pieces;
        } else {
            SqlText.Builder text = SqlText.builder();
            append(context, assigned, text, depth, offset);
            into.add(text.build());
        }
    }

    private StringExpressions at(AssignedValues.Value value, Tokens expression) {
        StringExpressions evaluator = new StringExpressions(
                TokenCursor.of(expression, code.dialect()), value.at(), Optional.of(own()), pieces);
        evaluator.unread = unread;
        return evaluator;
    }

    private void skip(ParseContext context, Limit limit, Range range) {
        skip(context, limit, code.part(range));
    }

    /** Records an expression as unread. A variable in it may lead to any assigned value. */
    private void skip(ParseContext context, Limit limit, Tokens expression) {
        unread.add(limit, List.of(expression));
        for (AssignedValues values : List.of(own(), context.batch().values())) {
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

    private int offset(Range expression) {
        int start = code.has(expression.from())
                ? code.get(expression.from()).start()
                : code.tokens().end();
        return code.tokens().text().sourceOffset(start);
    }

    /** Whether the string has a known beginning. One that starts with a hole may be any statement. */
    private static boolean hasKnownStart(SqlText text) {
        String stripped = text.text().strip();
        return !stripped.isEmpty() && stripped.charAt(0) != SqlText.HOLE;
    }

    /** Appends the value of an expression. Comma-separated expressions are concatenated. */
    void append(ParseContext context, Range range, SqlText.Builder into, int depth) {
        Range bare = code.withoutParentheses(range);
        int start = bare.from();
        for (int i = bare.from(); i <= bare.to(); i = i < bare.to() ? code.next(i) : i + 1) {
            if (i == bare.to() || code.isAny(i, "||", "+", ",")) {
                if (pieces >= MAX_PIECES && start < i) {
                    Range rest = new Range(start, bare.to());
                    skip(context, Limit.DYNAMIC_PIECES, rest);
                    into.hole(offset(rest));
                    return;
                }
                piece(context, new Range(start, i), into, depth);
                start = i + 1;
            }
        }
    }

    private void piece(ParseContext context, Range range, SqlText.Builder into, int depth) {
        int from = range.from();
        if (from >= range.to()) {
            return;
        }
        int offset = code.tokens().text().sourceOffset(code.get(from).start());
        pieces++;
        if (depth > MAX_DEPTH) {
            skip(context, Limit.DYNAMIC_DEPTH, range);
            into.hole(offset);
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
            piece(context, new Range(from, cast), into, depth + 1);
        } else if (code.is(from, "CAST") && close == range.to() - 1) {
            append(context, new Range(from + 2, code.find(from + 2, close, "AS")), into, depth + 1);
        } else if (code.is(from, "(") && code.closing(from) == range.to() - 1) {
            append(context, range, into, depth + 1);
        } else if (code.isAny(from, "CONCAT", "CONCAT_WS", "FORMAT") && close == range.to() - 1) {
            List<Range> arguments = code.ranges(from + 2, close);
            if (code.is(from, "FORMAT")) {
                new FormatCalls(code, this).append(context, arguments, into, depth, offset);
            } else if (code.is(from, "CONCAT")) {
                arguments.forEach(argument -> append(context, argument, into, depth + 1));
            } else {
                into.hole(offset);
            }
        } else if (code.isAny(from, "QUOTE_IDENT", "QUOTENAME") && close == range.to() - 1) {
            append(context, new Range(from + 2, close), into, depth + 1);
        } else if (code.isAny(from, "QUOTE_LITERAL", "QUOTE_NULLABLE") && close == range.to() - 1) {
            literal(context, new Range(from + 2, close), into, offset);
        } else {
            variable(context, range, into, depth, offset);
        }
    }

    /** Appends a quoted value: the variable's name if it holds an epoch, otherwise a hole. */
    void literal(ParseContext context, Range argument, SqlText.Builder into, int offset) {
        boolean token = argument.to() - argument.from() == 1
                && code.isKind(argument.from(), TokenKind.WORD)
                && context.writeScope().variables().epochs().contains(name(argument.from()));
        if (token) {
            into.appendAt(code.get(argument.from()).value(), offset);
        } else {
            into.hole(offset);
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

    private void variable(ParseContext context, Range range, SqlText.Builder into, int depth, int offset) {
        Optional<List<AssignedValues.Text>> assigned = variable(context, range);
        Optional<AssignedValues.Text> one = assigned.filter(texts -> !texts.isEmpty())
                .flatMap(texts ->
                        texts.size() == 1 ? Optional.of(texts.get(0)) : currentAlternative(name(range.from()), texts));
        if (one.isPresent()) {
            append(context, one.get(), into, depth + 1, offset);
        } else if (assigned.isEmpty() && isPlaceholder(context, range)) {
            into.appendAt(code.part(range).asWritten(), offset);
        } else {
            into.hole(offset);
        }
    }

    private void append(
            ParseContext context, AssignedValues.Text assigned, SqlText.Builder into, int depth, int offset) {
        for (AssignedValues.Value part : assigned.parts()) {
            if (part.expression().isEmpty() || depth > MAX_DEPTH) {
                part.expression().ifPresent(expression -> skip(context, Limit.DYNAMIC_DEPTH, expression));
                into.hole(offset);
                continue;
            }
            StringExpressions evaluator = at(part, part.expression().get());
            evaluator.append(context, new Range(0, evaluator.code.size()), into, depth);
            pieces = evaluator.pieces;
        }
        if (assigned.mayGoOn()) {
            into.hole(offset);
        }
    }

    /**
     * Whether the range is a psql variable such as {@code :'epoch'}, which is substituted before the SQL runs. In a
     * table name it is later parsed as a placeholder.
     */
    private boolean isPlaceholder(ParseContext context, Range range) {
        return range.to() - range.from() == 1
                && code.isKind(range.from(), TokenKind.PARAMETER)
                && code.firstCharacter(range.from()) == ':'
                && context.writeScope().variables().mayBeEpoch(code.part(range));
    }

    /**
     * Returns the possible values of the variable that makes up the range; an empty list means they are unknown.
     * Returns no list if the range is not an assigned variable.
     */
    private Optional<List<AssignedValues.Text>> variable(ParseContext context, Range range) {
        if (range.to() - range.from() != 1 || isOverwritten(context, range)) {
            return Optional.empty();
        }
        Token token = code.get(range.from());
        if (!token.isName() && token.kind() != TokenKind.PARAMETER) {
            return Optional.empty();
        }
        String name = name(range.from());
        int offset = Math.min(token.start(), before);
        AssignedValues shared = context.batch().values();
        boolean isShared = name.startsWith("@") && shared.has(name);
        if (isShared && isTopLevel(context)) {
            return Optional.of(shared.reaching(name, offset, unread::add));
        }
        if (own().has(name)) {
            return Optional.of(own().reaching(name, offset, unread::add));
        }
        return isShared ? Optional.of(shared.anywhere(name, unread::add)) : Optional.empty();
    }

    /** Whether the context is a top-level statement of the batch, and not dynamic SQL. */
    private static boolean isTopLevel(ParseContext context) {
        return context.level() == 0;
    }

    /** Whether the variable is a reassigned parameter, which may still hold the caller's unknown value. */
    private boolean isOverwritten(ParseContext context, Range range) {
        return context.writeScope().variables().overwritten().contains(name(range.from()));
    }

    private String name(int i) {
        return code.tokens().nameOf(code.get(i));
    }
}
