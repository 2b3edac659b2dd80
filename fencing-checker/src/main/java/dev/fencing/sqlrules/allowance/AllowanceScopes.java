package dev.fencing.sqlrules.allowance;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.lex.Characters;
import dev.fencing.sql.syntax.script.ScriptStatement;
import dev.fencing.sql.writes.Write;
import dev.fencing.sqlrules.parse.ParsedScript;
import dev.fencing.sqlrules.parse.ParsedScript.Step;
import dev.fencing.sqlrules.parse.SortedLists;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides which statements an allowance comment applies to. Only its position matters. */
final class AllowanceScopes {

    private final ParsedScript script;

    /**
     * The statement that was parsed last. Caching one statement is enough, because comments are looked up in source
     * order.
     */
    private @Nullable Step parsed;

    /** The writes of {@link #parsed}, in source order. */
    private List<Write> writes = List.of();

    AllowanceScopes(ParsedScript script) {
        this.script = script;
    }

    /**
     * The part of a script that an allowance applies to.
     *
     * @param from the source offset at which the part starts
     * @param to the source offset at which it ends, exclusive
     * @param statement the index of the statement, if the scope is also limited to one
     * @param problem why the comment is misplaced, if it is
     * @param atEnd whether no statement follows the comment
     */
    record Scope(int from, int to, Optional<Integer> statement, Optional<String> problem, boolean atEnd) {

        static Scope of(int step) {
            return new Scope(0, Integer.MAX_VALUE, Optional.of(step), Optional.empty(), false);
        }

        static Scope afterStatement(int step, boolean last) {
            return new Scope(
                    0,
                    Integer.MAX_VALUE,
                    Optional.of(step),
                    Optional.of("The allowance comes after its statement"),
                    last);
        }
    }

    /** Returns the scope of a comment, or nothing if it is only the content of a string literal. */
    Optional<Scope> of(AllowanceComment comment) {
        List<ScriptStatement> steps = script.statements();
        int before = lastStatementStartingBefore(comment.start());
        if (comment.wholeFile()) {
            Scope file = new Scope(
                    0,
                    Integer.MAX_VALUE,
                    Optional.empty(),
                    before >= 0 ? Optional.of("The file allowance is not at the top of the file") : Optional.empty(),
                    false);
            return Optional.of(file);
        }
        if (before >= 0 && comment.start() < steps.get(before).tokens().end()) {
            return inside(comment, before);
        }
        boolean follows = before + 1 < steps.size();
        if (before >= 0) {
            int end = steps.get(before).tokens().end();
            boolean sameLine = !hasLineBreak(end, comment.start());
            boolean nextOnLine = follows
                    && !hasLineBreak(
                            comment.end(), steps.get(before + 1).tokens().start());
            if (!follows || (sameLine && !nextOnLine)) {
                return Optional.of(Scope.afterStatement(before, !follows && !sameLine));
            }
        }
        return Optional.of(follows ? Scope.of(before + 1) : new Scope(0, 0, Optional.empty(), Optional.empty(), true));
    }

    /**
     * Returns the scope of a comment that lies inside a statement. In the body of a stored routine, it applies to the
     * write that follows it. Anywhere else it is misplaced.
     */
    private Optional<Scope> inside(AllowanceComment comment, int step) {
        Step statement = parse(step);
        Tokens tokens = statement.statement().tokens();
        int next = SortedLists.lowerBound(tokens.list(), Token::end, comment.start() + 1);
        Token token = tokens.get(next);
        int from = token.start() <= comment.start() ? skipComments(comment.end()) : token.start();
        int begin = script.text().sourceOffset(from);
        int semicolon = script.text().text().indexOf(';', from);
        int end = script.text().sourceOffset(semicolon < 0 ? script.text().length() : semicolon);

        int first = SortedLists.lowerBound(writes, write -> ParsedScript.start(write.at()), begin);
        if (first < writes.size()) {
            int start = ParsedScript.start(writes.get(first).at());
            if (start == begin) {
                int last = ParsedScript.end(writes.get(first).at());
                return Optional.of(new Scope(begin, last, Optional.of(step), Optional.empty(), false));
            }
            if (start < end) {
                return Optional.of(new Scope(begin, end, Optional.of(step), Optional.empty(), false));
            }
        }
        boolean inString = token.kind() == TokenKind.STRING && token.start() <= comment.start();
        return inString && statement.defines().isEmpty()
                ? Optional.empty()
                : Optional.of(Scope.afterStatement(step, false));
    }

    private int skipComments(int from) {
        String text = script.text().text();
        int i = from;
        while (i < text.length()) {
            if (Character.isWhitespace(text.charAt(i))) {
                i++;
            } else if (text.startsWith("--", i) || text.charAt(i) == '#') {
                int end = text.indexOf('\n', i);
                i = end < 0 ? text.length() : end;
            } else if (text.startsWith("/*", i)) {
                int end = text.indexOf("*/", i);
                i = end < 0 ? text.length() : end + 2;
            } else {
                return i;
            }
        }
        return i;
    }

    private Step parse(int index) {
        Step step = parsed;
        if (step == null || step.index() != index) {
            step = script.step(index);
            parsed = step;
            writes = step.writes().stream()
                    .sorted(Comparator.comparingInt(write -> ParsedScript.start(write.at())))
                    .toList();
        }
        return step;
    }

    private int lastStatementStartingBefore(int offset) {
        return SortedLists.lowerBound(script.statements(), each -> each.tokens().start(), offset + 1) - 1;
    }

    private boolean hasLineBreak(int from, int to) {
        return Characters.endOfLine(script.text().text(), from, to) < to;
    }
}
