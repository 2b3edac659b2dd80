package dev.fencing.rule.allowance;

import dev.fencing.rule.context.ParsedScript;
import dev.fencing.rule.context.ParsedScript.Step;
import dev.fencing.sql.Chars;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.script.Statement;
import dev.fencing.write.Write;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Says for which statements an allowance stands: by where its comment is, and by nothing else. */
final class AllowancePlaces {

    private final ParsedScript unit;

    /** The statement last parsed, and its writes by position. Comments are looked up in order. */
    private @Nullable Step parsed;

    private List<Write> writes = List.of();

    AllowancePlaces(ParsedScript unit) {
        this.unit = unit;
    }

    /**
     * What an allowance is for.
     *
     * @param from where that begins in the source
     * @param to where it ends, exclusive
     * @param step the index of the statement, if it must be that one and not only begin between the two
     * @param fault why the place is wrong
     * @param last whether no statement follows
     */
    record Place(int from, int to, Optional<Integer> step, Optional<String> fault, boolean last) {

        static Place of(int step) {
            return new Place(0, Integer.MAX_VALUE, Optional.of(step), Optional.empty(), false);
        }

        static Place behind(int step, boolean last) {
            return new Place(
                    0,
                    Integer.MAX_VALUE,
                    Optional.of(step),
                    Optional.of("The allowance comes after its statement"),
                    last);
        }
    }

    /** What the comment is for; empty if it is no comment but text in a string. */
    Optional<Place> of(AllowanceComment comment) {
        List<Statement> steps = unit.statements();
        int before = lastBeginningBefore(comment.start());
        if (comment.wholeFile()) {
            Place file = new Place(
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
                return Optional.of(Place.behind(before, !follows && !sameLine));
            }
        }
        return Optional.of(follows ? Place.of(before + 1) : new Place(0, 0, Optional.empty(), Optional.empty(), true));
    }

    /** A comment between the tokens of a statement: it is for the next statement of a body, or in the wrong place. */
    private Optional<Place> inside(AllowanceComment comment, int step) {
        Step statement = parse(step);
        Tokens tokens = statement.statement().tokens();
        int next = firstAt(tokens.list(), Token::end, comment.start() + 1);
        Token token = tokens.get(next);
        int from = token.start() <= comment.start() ? behindComments(comment.end()) : token.start();
        int begin = unit.text().sourceOffset(from);
        int semicolon = unit.text().chars().indexOf(';', from);
        int end = unit.text().sourceOffset(semicolon < 0 ? unit.text().length() : semicolon);

        int first = firstAt(writes, w -> ParsedScript.start(w.at()), begin);
        if (first < writes.size()) {
            int start = ParsedScript.start(writes.get(first).at());
            if (start == begin) {
                int last = ParsedScript.end(writes.get(first).at());
                return Optional.of(new Place(begin, last, Optional.of(step), Optional.empty(), false));
            }
            if (start < end) {
                return Optional.of(new Place(begin, end, Optional.of(step), Optional.empty(), false));
            }
        }
        boolean data = token.kind() == TokenKind.STRING && token.start() <= comment.start();
        return data && statement.defines().isEmpty() ? Optional.empty() : Optional.of(Place.behind(step, false));
    }

    private int behindComments(int from) {
        Chars text = unit.text().chars();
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
            step = unit.step(index);
            parsed = step;
            writes = step.writes().stream()
                    .sorted(Comparator.comparingInt(w -> ParsedScript.start(w.at())))
                    .toList();
        }
        return step;
    }

    private int lastBeginningBefore(int offset) {
        return firstAt(unit.statements(), s -> s.tokens().start(), offset + 1) - 1;
    }

    private boolean hasLineBreak(int from, int to) {
        Chars text = unit.text().chars();
        for (int i = from; i < to; i++) {
            if (text.charAt(i) == '\n' || text.charAt(i) == '\r') {
                return true;
            }
        }
        return false;
    }

    /** The index of the first element whose place is not before {@code place}, in a list in the order of places. */
    static <T> int firstAt(List<T> ordered, ToIntFunction<T> placeOf, int place) {
        int low = 0;
        int high = ordered.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (placeOf.applyAsInt(ordered.get(middle)) < place) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
