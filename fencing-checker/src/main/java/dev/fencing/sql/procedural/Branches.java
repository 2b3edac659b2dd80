package dev.fencing.sql.procedural;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Where code that is read once branches, loops or begins a routine, so that it does not run as it stands. */
public final class Branches {

    /** Words behind which a statement may run or not, or at another time than those before it. */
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

    /** Those behind which a statement may run again: a routine is called again, too. */
    private static final Set<String> LOOPS =
            Set.of("WHILE", "LOOP", "REPEAT", "FOR", "GOTO", "PROCEDURE", "PROC", "FUNCTION", "TRIGGER", "EVENT");

    private final Tokens code;
    private final NavigableSet<Integer> places = new TreeSet<>();
    private int firstLoop = Integer.MAX_VALUE;
    /** Where a block {@code IF … END IF} begins, and where it ends. */
    private final NavigableMap<Integer, Integer> options = new TreeMap<>();
    /** The places that are no part of such a block's frame, and the blocks that have not ended. */
    private final NavigableSet<Integer> others = new TreeSet<>();

    private final Deque<Integer> open = new ArrayDeque<>();
    /** How many CASE expressions are open; their branches assign nothing. */
    private int cases;

    Branches(Tokens code) {
        this.code = code;
    }

    /** Notes the token at {@code i}, which comes next. */
    void see(int i) {
        Token token = code.get(i);
        if (token.is(";")) {
            cases = 0;
        }
        if (token.kind() != TokenKind.WORD) {
            return;
        }
        if (token.is("CASE") && (cases > 0 || isValue(i))) {
            cases++;
        } else if (cases > 0 && token.is("END")) {
            cases--;
        } else if (cases == 0 && isBranch(i)) {
            add(token);
            option(i);
        }
    }

    private void option(int i) {
        int start = code.get(i).start();
        if (!code.is(i, "IF")) {
            others.add(start);
        } else if (!code.is(i - 1, "END")) {
            open.push(start);
        } else if (!open.isEmpty()) {
            options.put(open.pop(), start);
        }
    }

    /** Whether nothing but blocks {@code IF … END IF}, which run or do not, stands between the places. */
    boolean areOnlyOptionsBetween(int from, int to) {
        Integer other = others.higher(from);
        boolean unclosed = open.stream().anyMatch(start -> start > from && start < to);
        boolean within = options.subMap(from, to).values().stream().anyMatch(end -> end > to);
        return (other == null || other >= to) && !unclosed && !within;
    }

    /** Whether what stands at a place, between two others, may not run. */
    boolean isOptional(int place, int from) {
        return options.subMap(from, place).values().stream().anyMatch(end -> end > place);
    }

    /** Whether the code runs from one place to the other as it stands. */
    boolean areNoneBetween(int from, int to) {
        Integer next = places.higher(from);
        return next == null || next >= to;
    }

    /** Whether what stands behind a place may run before it. */
    boolean mayComeRoundTo(int place) {
        return firstLoop < place;
    }

    /** A jump may go anywhere, so that anything may run again. */
    private void add(Token token) {
        places.add(token.start());
        boolean loops = LOOPS.contains(token.value().toUpperCase(Locale.ROOT));
        if (token.is("GOTO")) {
            firstLoop = 0;
        } else if (loops) {
            firstLoop = Math.min(firstLoop, token.start());
        }
    }

    /** Whether it depends on something there what runs next, or whether what follows runs at all. */
    private boolean isBranch(int i) {
        Token token = code.get(i);
        boolean function = code.is(i + 1, "(") && (token.is("REPEAT") || isValue(i));
        return !function
                && (BRANCHES.contains(token.value().toUpperCase(Locale.ROOT))
                        || (token.is("IF") && !isExistenceClause(i)));
    }

    /** Whether a value is wanted at {@code i}: {@code SET @x = IF(…)}, {@code SELECT CASE …}. */
    private boolean isValue(int i) {
        return i > 0
                && (code.is(i - 1, "SELECT")
                        || (code.get(i - 1).kind() == TokenKind.SYMBOL
                                && !code.is(i - 1, ";")
                                && !code.is(i - 1, ")")
                                && !code.is(i - 1, ">>")
                                && !code.is(i - 1, ":")));
    }

    /** {@code DROP TABLE IF EXISTS name}, {@code CREATE TABLE IF NOT EXISTS name}. */
    private boolean isExistenceClause(int at) {
        int exists = code.is(at + 1, "NOT") ? at + 2 : at + 1;
        return code.is(exists, "EXISTS") && !code.is(exists + 1, "(");
    }
}
