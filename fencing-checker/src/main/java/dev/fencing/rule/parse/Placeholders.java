package dev.fencing.rule.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import java.util.HashSet;
import java.util.Set;

/**
 * The parameters of a statement. Unknown text, such as the list after {@code IN}, may hold further ones.
 *
 * @param count how many values the known text takes: one for each {@code ?}, and one for each name or number
 * @param beforeGaps how many of them precede all such text, so that their position is known
 * @param afterGaps how many follow it, so that their distance from the end is known
 */
public record Placeholders(int count, int beforeGaps, int afterGaps) {

    public Placeholders(int count) {
        this(count, count, count);
    }

    public static Placeholders in(ParsedSql statement) {
        Set<String> names = new HashSet<>();
        int count = 0;
        int firstGap = Integer.MAX_VALUE;
        int lastGap = 0;
        boolean pastTable = false;
        boolean operand = false;
        for (Token token : statement.tokens().list()) {
            pastTable |= token.is("SET") || token.is("WHERE") || token.is("VALUES");
            if (token.kind() == TokenKind.PARAMETER && (token.value().isEmpty() || names.add(token.value()))) {
                count++;
            } else if (token.kind() == TokenKind.HOLE && pastTable && !operand) {
                firstGap = Math.min(firstGap, count);
                lastGap = count;
            }
            // What follows an operator is taken for one literal value.
            operand = token.kind() == TokenKind.SYMBOL && !"(),".contains(token.value());
        }
        return names.isEmpty()
                ? new Placeholders(count, Math.min(firstGap, count), count - lastGap)
                : new Placeholders(count);
    }
}
