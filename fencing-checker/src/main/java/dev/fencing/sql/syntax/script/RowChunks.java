package dev.fencing.sql.syntax.script;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Token;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.syntax.lex.Scanner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Divides a long {@code INSERT … VALUES} into chunks: statements of bounded size that together insert the same rows.
 * Each chunk consists of the head (everything before the first row), some of the rows, and the tail (the last row and
 * any clause after it). So each chunk starts and ends where the original statement does.
 */
public final class RowChunks {

    private static final int CHUNK_LENGTH = 100_000;

    private RowChunks() {}

    /**
     * Passes each chunk to the action. A statement that is short, or is not an {@code INSERT … VALUES}, is passed
     * whole.
     */
    public static void forEach(ScriptStatement statement, Dialect ofScript, Consumer<ScriptStatement> action) {
        Tokens whole = statement.tokens();
        Dialect dialect = Lexer.dialectOf(whole, ofScript);
        List<Integer> cuts = whole.end() - whole.start() > 2 * CHUNK_LENGTH ? cuts(whole, dialect) : List.of();
        if (cuts.size() < 2 || !areBounded(whole, cuts, dialect)) {
            action.accept(statement);
            return;
        }
        String text = whole.text().text();
        List<Token> head = Lexer.list(text, whole.start(), cuts.get(0), dialect);
        List<Token> tail = Lexer.list(text, cuts.get(cuts.size() - 1), whole.end(), dialect);
        for (int i = 1; i < cuts.size(); i++) {
            List<Token> chunk = new ArrayList<>(head);
            chunk.addAll(Lexer.list(text, cuts.get(i - 1), cuts.get(i), dialect));
            chunk.addAll(tail);
            action.accept(new ScriptStatement(
                    new Tokens(whole.text(), chunk),
                    statement.dataOnly(),
                    statement.copyData(),
                    statement.rowsRun(),
                    statement.batch()));
        }
    }

    /**
     * Returns whether each chunk is within the size limits, and the text before the first row and from the last row on
     * is short. Every chunk repeats that text, so the total time is linear only if it is short.
     */
    private static boolean areBounded(Tokens whole, List<Integer> cuts, Dialect dialect) {
        int repeated = cuts.get(0) - whole.start() + whole.end() - cuts.get(cuts.size() - 1);
        return repeated <= CHUNK_LENGTH
                && IntStream.range(1, cuts.size())
                        .allMatch(i -> Lexer.exceeded(whole.text(), cuts.get(i - 1), cuts.get(i), dialect)
                                .isEmpty());
    }

    /**
     * Returns the offsets at which to divide the VALUES list: the start of the first row, of each row that begins a new
     * chunk, and of the last row.
     */
    private static List<Integer> cuts(Tokens whole, Dialect dialect) {
        Scanner at = new Scanner(whole.text().text(), whole.start(), whole.end(), dialect);
        List<Integer> cuts = new ArrayList<>();
        if (!at.next() || !(at.isWord("INSERT") || at.isWord("REPLACE"))) {
            return cuts;
        }
        while (!at.isWord("VALUES") && !at.isWord("VALUE")) {
            if ((at.isSymbol('(') && !skipParentheses(at)) || !at.next()) {
                return cuts;
            }
        }
        int row = -1;
        while (at.next() && at.isSymbol('(')) {
            row = at.start;
            if (cuts.isEmpty() || row - cuts.get(cuts.size() - 1) >= CHUNK_LENGTH) {
                cuts.add(row);
            }
            if (!skipParentheses(at) || !at.next() || !at.isSymbol(',')) {
                break;
            }
        }
        if (!cuts.isEmpty() && cuts.get(cuts.size() - 1) != row) {
            cuts.add(row);
        }
        return cuts;
    }

    private static boolean skipParentheses(Scanner at) {
        int depth = 1;
        while (depth > 0 && at.next()) {
            depth += at.isSymbol('(') ? 1 : at.isSymbol(')') ? -1 : 0;
        }
        return depth == 0;
    }
}
