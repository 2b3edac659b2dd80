package dev.fencing.sql.syntax.procedural;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records where procedural code branches, loops or starts a routine, and so does not run from top to bottom. */
public final class RoutineBranches {

    /**
     * Keywords that interrupt top-to-bottom execution. The statements after such a keyword may be skipped (ELSE), or
     * may run at another time than those before it (PROCEDURE).
     */
    public static final Set<String> BRANCHES = Set.of(
            "ELSE",
            "ELSEIF",
            "ELSIF",
            "WHILE",
            "LOOP",
            "REPEAT",
            "FOR",
            "CASE",
            "GOTO",
            "RETURN",
            "LEAVE",
            "ITERATE",
            "BREAK",
            "CONTINUE",
            "TRY",
            "CATCH",
            "THROW",
            "RAISERROR",
            "HANDLER",
            "EXCEPTION",
            "EXIT",
            "PROCEDURE",
            "PROC",
            "FUNCTION",
            "TRIGGER",
            "EVENT");

    /** Keywords after which a statement may run repeatedly. They include routines, which can be called again. */
    private static final Set<String> LOOPS =
            Set.of("WHILE", "LOOP", "REPEAT", "FOR", "GOTO", "PROCEDURE", "PROC", "FUNCTION", "TRIGGER", "EVENT");

    private final TokenCursor code;
    private final NavigableSet<Integer> offsets = new TreeSet<>();
    private int firstLoop = Integer.MAX_VALUE;
    /** Maps the start offset of each {@code IF … END IF} block to its end offset. */
    private final NavigableMap<Integer, Integer> ifBlocks = new TreeMap<>();
    /** The offsets of all branch keywords other than {@code IF} and {@code END IF}. */
    private final NavigableSet<Integer> otherBranches = new TreeSet<>();

    private final Deque<Integer> openIfBlocks = new ArrayDeque<>();
    /**
     * The index of the END of the latest CASE expression. The keywords in a CASE expression are not branches, because
     * an expression contains no assignments.
     */
    private int endOfCase = -1;

    RoutineBranches(TokenCursor code) {
        this.code = code;
    }

    /** Records the token at index {@code i} if it is a control-flow keyword. Must be called for each token in order. */
    void accept(int i) {
        Token token = code.get(i);
        if (token.kind() != TokenKind.WORD || i <= endOfCase) {
            return;
        }
        if (token.is("CASE") && isValue(i)) {
            endOfCase = code.groupEnd(i);
        } else if (isBranch(i)) {
            add(token);
            trackIfBlock(i);
        }
    }

    private void trackIfBlock(int i) {
        int start = code.get(i).start();
        if (!code.is(i, "IF")) {
            otherBranches.add(start);
        } else if (!code.is(i - 1, "END")) {
            openIfBlocks.push(start);
        } else if (!openIfBlocks.isEmpty()) {
            ifBlocks.put(openIfBlocks.pop(), start);
        }
    }

    /** Returns whether the only branches between two offsets are complete {@code IF … END IF} blocks. */
    boolean areOnlyIfBlocksBetween(int from, int to) {
        Integer other = otherBranches.higher(from);
        boolean unclosed = openIfBlocks.stream().anyMatch(start -> start > from && start < to);
        boolean within = ifBlocks.subMap(from, to).values().stream().anyMatch(end -> end > to);
        return (other == null || other >= to) && !unclosed && !within;
    }

    /** Returns whether {@code offset} is inside an {@code IF} block that starts at or after {@code from}. */
    boolean isConditional(int offset, int from) {
        return ifBlocks.subMap(from, offset).values().stream().anyMatch(end -> end > offset);
    }

    /**
     * Returns whether the code runs straight from offset {@code from} to offset {@code to}, with no control-flow
     * keyword between them.
     */
    boolean areNoneBetween(int from, int to) {
        Integer next = offsets.higher(from);
        return next == null || next >= to;
    }

    /** Returns whether a loop or GOTO may run a later statement before the statement at this offset. */
    boolean mayLoopBackTo(int offset) {
        return firstLoop < offset;
    }

    /** Records a control-flow keyword. A GOTO may jump anywhere, so it makes all of the code count as a loop. */
    private void add(Token token) {
        offsets.add(token.start());
        boolean loops = LOOPS.contains(token.upperCase());
        if (token.is("GOTO")) {
            firstLoop = 0;
        } else if (loops) {
            firstLoop = Math.min(firstLoop, token.start());
        }
    }

    /** Returns whether the token at {@code i} is a control-flow keyword, and not a function of the same name. */
    private boolean isBranch(int i) {
        Token token = code.get(i);
        boolean function = code.is(i + 1, "(") && (token.is("REPEAT") || isValue(i));
        return !function && (BRANCHES.contains(token.upperCase()) || (token.is("IF") && !isExistenceClause(i)));
    }

    /**
     * Returns whether the token at {@code i} is in an expression, as in {@code SET @x = IF(…)} or {@code SELECT CASE
     * …}.
     */
    private boolean isValue(int i) {
        return i > 0
                && (code.is(i - 1, "SELECT")
                        || (code.get(i - 1).kind() == TokenKind.SYMBOL && !code.isAny(i - 1, ";", ")", ">>", ":")));
    }

    /**
     * Returns whether the IF at index {@code at} belongs to {@code DROP TABLE IF EXISTS name} or {@code CREATE TABLE IF
     * NOT EXISTS name}.
     */
    private boolean isExistenceClause(int at) {
        int exists = code.is(at + 1, "NOT") ? at + 2 : at + 1;
        return code.is(exists, "EXISTS") && !code.is(exists + 1, "(");
    }
}
