package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.writes.Write;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the bind parameters of a statement. A gap is text computed at run time that may hold further parameters, such
 * as the list in {@code "… IN (" + marks + ")"}.
 *
 * @param count how many values the known text takes: one for each {@code ?}, and one for each distinct named or
 *     numbered parameter
 * @param beforeGaps how many parameters precede the first gap, so that their position is known
 * @param afterGaps how many parameters follow the last gap, so that their distance from the end is known
 */
public record BindParameters(int count, int beforeGaps, int afterGaps) {

    public BindParameters(int count) {
        this(count, count, count);
    }

    public static BindParameters in(ParsedSql statement) {
        Set<String> names = new HashSet<>();
        int count = 0;
        int firstGap = Integer.MAX_VALUE;
        int lastGap = 0;
        boolean pastTable = false;
        boolean afterOperator = false;
        for (Token token : statement.tokens().list()) {
            // Unknown text before the first of these keywords is assumed to be a table name, and so is not a gap.
            pastTable |= token.is("SET") || token.is("WHERE") || token.is("VALUES");
            if (token.kind() == TokenKind.PARAMETER && (token.value().isEmpty() || names.add(token.value()))) {
                count++;
            } else if (token.kind() == TokenKind.HOLE && pastTable && !afterOperator) {
                firstGap = Math.min(firstGap, count);
                lastGap = count;
            }
            // Unknown text after an operator, as in "id = " + id, is assumed to be one literal without parameters.
            afterOperator = token.kind() == TokenKind.SYMBOL && !"(),".contains(token.value());
        }
        return names.isEmpty()
                ? new BindParameters(count, Math.min(firstGap, count), count - lastGap)
                : new BindParameters(count);
    }

    /** Returns the names of a statement's parameters in order. That of a {@code ?} is empty. */
    public static List<String> names(ParsedSql statement) {
        return statement.tokens().parameters().map(Token::value).toList();
    }

    /** Whether an update has no part that is computed at run time, so that all its columns are known. */
    public static boolean hasNoGap(Write.Update update) {
        return !update.at().has(TokenKind.HOLE);
    }
}
