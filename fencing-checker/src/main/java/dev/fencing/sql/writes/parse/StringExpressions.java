package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Limit;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Range;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.syntax.lex.StringContents;
import dev.fencing.sql.syntax.procedural.AssignedValues;
import dev.fencing.sql.syntax.procedural.RoutineVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Evaluates a string expression in a routine to its possible values. It handles literals, {@code ||}, {@code +},
 * {@code CONCAT}, {@code format} and variables. Each part that is unknown until run time becomes a hole, which is a
 * marker for unknown text.
 */
final class StringExpressions {

    private static final int MAX_PIECES = Limit.DYNAMIC_PIECES.value();
    private static final int MAX_ALTERNATIVES = Limit.DYNAMIC_ALTERNATIVES.value();
    private static final int MAX_DEPTH = Limit.DYNAMIC_DEPTH.value();

    /** The value of {@code alternative} outside a call of {@link #enumerate}. */
    private static final int NOT_ENUMERATING = -1;

    private final TokenCursor code;
    private final int before;

    /** The assignments to variables in the enclosing routine or block; computed on first use. */
    private Optional<AssignedValues> localValues;

    /** How many concatenated operands have been evaluated, counted against {@link #MAX_PIECES}. */
    private int pieces;

    private SkippedDynamicSql unread = new SkippedDynamicSql();
    private int alternative = NOT_ENUMERATING;
    private int alternatives = 1;

    /**
     * The variable whose possible values {@link #enumerate} is trying in turn. {@code alternatives} is their number,
     * and {@code alternative} the index of the current one.
     */
    private Optional<String> enumeratedVariable = Optional.empty();

    StringExpressions(TokenCursor code) {
        this(code, Integer.MAX_VALUE, Optional.empty(), 0);
    }

    /**
     * Creates an evaluator for the right-hand side of an assignment. Its variables take their values only from
     * assignments before the text offset {@code before}.
     */
    private StringExpressions(TokenCursor code, int before, Optional<AssignedValues> localValues, int pieces) {
        this.code = code;
        this.before = before;
        this.localValues = localValues;
        this.pieces = pieces;
    }

    /**
     * The possible values of an expression.
     *
     * @param known the possible strings that begin with known text; later parts may be holes
     * @param complete whether {@code known} covers every possible value
     * @param unread the parts of the expression that were not evaluated because of a limit
     */
    record Texts(List<SqlText> known, boolean complete, SkippedDynamicSql unread) {

        Texts {
            known = List.copyOf(known);
        }
    }

    /** Returns the possible values of the expression. */
    Texts of(ParseContext context, Range expression) {
        pieces = 0;
        unread = new SkippedDynamicSql();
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
            Optional<List<AssignedValues.Text>> variable = valuesOfVariable(context, choice);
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
     * Adds the values of a concatenation such as {@code 'DELETE FROM ' || v_table}. The first variable that has several
     * possible values yields one string for each. Further such variables become holes, so that the combinations do not
     * multiply.
     */
    private void enumerate(ParseContext context, Range expression, int depth, List<SqlText> into) {
        enumeratedVariable = Optional.empty();
        alternatives = 1;
        for (alternative = 0; alternative < alternatives; alternative++) {
            SqlText.Builder text = SqlText.builder();
            append(context, expression, text, depth);
            into.add(text.build());
        }
        alternative = NOT_ENUMERATING;
    }

    /**
     * Returns the value that {@link #enumerate} is currently trying for a variable with several possible values.
     * Returns empty if it is enumerating another variable, or there are too many values.
     */
    private Optional<AssignedValues.Text> currentAlternative(String name, List<AssignedValues.Text> assigned) {
        if (alternative == NOT_ENUMERATING
                || assigned.size() > MAX_ALTERNATIVES
                || !enumeratedVariable.orElse(name).equals(name)) {
            return Optional.empty();
        }
        if (enumeratedVariable.isPresent() && assigned.size() != alternatives) {
            return Optional.empty();
        }
        enumeratedVariable = Optional.of(name);
        alternatives = assigned.size();
        return Optional.of(assigned.get(alternative));
    }

    /**
     * Adds the strings that one value of a variable can be. A value from a single assignment may yield several, as
     * {@code v := CASE … END} does. A value that is built by appending yields one.
     */
    private void collect(
            ParseContext context, AssignedValues.Text assigned, int offset, int depth, List<SqlText> into) {
        AssignedValues.Value first = assigned.parts().get(0);
        if (assigned.parts().size() == 1
                && !assigned.mayGoOn()
                && first.expression().isPresent()) {
            StringExpressions evaluator = evaluatorFor(first, first.expression().get());
            evaluator.collect(context, new Range(0, evaluator.code.size()), depth, into);
            pieces = evaluator.pieces;
        } else {
            SqlText.Builder text = SqlText.builder();
            append(context, assigned, text, depth, offset);
            into.add(text.build());
        }
    }

    private StringExpressions evaluatorFor(AssignedValues.Value value, Tokens expression) {
        StringExpressions evaluator = new StringExpressions(
                TokenCursor.of(expression, code.dialect()), value.at(), Optional.of(localValues()), pieces);
        evaluator.unread = unread;
        return evaluator;
    }

    private void skip(ParseContext context, Limit limit, Range range) {
        skip(context, limit, code.part(range));
    }

    /**
     * Records that an expression was not evaluated because of a limit. If it uses a variable, the right-hand sides of
     * all assignments are recorded too, because any of them may flow into that variable.
     */
    private void skip(ParseContext context, Limit limit, Tokens expression) {
        unread.add(limit, List.of(expression));
        for (AssignedValues values : List.of(localValues(), context.batch().values())) {
            if (expression.list().stream().anyMatch(token -> values.has(expression.nameOf(token)))) {
                unread.add(limit, values.expressions());
            }
        }
    }

    private AssignedValues localValues() {
        AssignedValues known = localValues.orElseGet(() -> RoutineVariables.valuesIn(code.tokens()));
        localValues = Optional.of(known);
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
                appendOperand(context, new Range(start, i), into, depth);
                start = i + 1;
            }
        }
    }

    private void appendOperand(ParseContext context, Range range, SqlText.Builder into, int depth) {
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
        if (isStringLiterals(range)) {
            for (int i = from; i < range.to(); i++) {
                into.append(content(i));
            }
            return;
        }
        int close = code.closing(from + 1);
        int cast = code.indexOf(from, range.to(), "::");
        if (cast > from) {
            appendOperand(context, new Range(from, cast), into, depth + 1);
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
            appendQuoted(context, new Range(from + 2, close), into, offset);
        } else {
            appendVariable(context, range, into, depth, offset);
        }
    }

    /**
     * Appends the result of {@code quote_literal(x)} or of {@code %L} in a format string. If {@code x} is a variable
     * that holds the epoch, its name is appended so that the proofs recognise it. Any other value becomes a hole.
     */
    void appendQuoted(ParseContext context, Range argument, SqlText.Builder into, int offset) {
        boolean isEpoch = argument.to() - argument.from() == 1
                && code.isKind(argument.from(), TokenKind.WORD)
                && context.writeScope().variables().epochs().contains(code.nameOf(argument.from()));
        if (isEpoch) {
            into.appendAt(code.get(argument.from()).value(), offset);
        } else {
            into.hole(offset);
        }
    }

    /** Whether the range consists of adjacent string literals, which SQL concatenates. */
    private boolean isStringLiterals(Range range) {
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
        return isStringLiterals(code.withoutParentheses(range));
    }

    SqlText content(int i) {
        return StringContents.of(code.tokens().text(), code.get(i), code.dialect());
    }

    private void appendVariable(ParseContext context, Range range, SqlText.Builder into, int depth, int offset) {
        Optional<List<AssignedValues.Text>> assigned = valuesOfVariable(context, range);
        Optional<AssignedValues.Text> one = assigned.filter(texts -> !texts.isEmpty())
                .flatMap(texts -> texts.size() == 1
                        ? Optional.of(texts.get(0))
                        : currentAlternative(code.nameOf(range.from()), texts));
        if (one.isPresent()) {
            append(context, one.get(), into, depth + 1, offset);
        } else if (assigned.isEmpty() && isPsqlEpochVariable(context, range)) {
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
            StringExpressions evaluator = evaluatorFor(part, part.expression().get());
            evaluator.append(context, new Range(0, evaluator.code.size()), into, depth);
            pieces = evaluator.pieces;
        }
        if (assigned.mayGoOn()) {
            into.hole(offset);
        }
    }

    /**
     * Whether the range is a psql variable that may hold the epoch, such as {@code :'epoch'}. It is copied into the SQL
     * unchanged, where it is later parsed as a parameter, or as a placeholder if it is part of a table name.
     */
    private boolean isPsqlEpochVariable(ParseContext context, Range range) {
        return range.to() - range.from() == 1
                && code.isKind(range.from(), TokenKind.PARAMETER)
                && code.firstCharacter(range.from()) == ':'
                && context.writeScope().variables().mayBeEpoch(code.part(range));
    }

    /**
     * If the range is a single variable that the code assigns, returns its possible values, or an empty list if they
     * are unknown. Returns {@code Optional.empty()} for anything else.
     */
    private Optional<List<AssignedValues.Text>> valuesOfVariable(ParseContext context, Range range) {
        if (range.to() - range.from() != 1 || isOverwritten(context, range)) {
            return Optional.empty();
        }
        Token token = code.get(range.from());
        if (!token.isName() && token.kind() != TokenKind.PARAMETER) {
            return Optional.empty();
        }
        String name = code.nameOf(range.from());
        int offset = Math.min(token.start(), before);
        AssignedValues shared = context.batch().values();
        boolean isShared = name.startsWith("@") && shared.has(name);
        if (isShared && isTopLevel(context)) {
            return Optional.of(shared.reaching(name, offset, unread::add));
        }
        if (localValues().has(name)) {
            return Optional.of(localValues().reaching(name, offset, unread::add));
        }
        return isShared ? Optional.of(shared.anywhere(name, unread::add)) : Optional.empty();
    }

    /** Whether the context is a top-level statement of the batch, and not dynamic SQL. */
    private static boolean isTopLevel(ParseContext context) {
        return context.level() == 0;
    }

    /**
     * Whether the variable is a parameter that the routine also assigns. Its assignments do not give all its values,
     * because it may still hold the caller's argument.
     */
    private boolean isOverwritten(ParseContext context, Range range) {
        return context.writeScope().variables().overwritten().contains(code.nameOf(range.from()));
    }
}
