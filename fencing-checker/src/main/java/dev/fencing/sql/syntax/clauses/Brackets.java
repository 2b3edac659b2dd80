package dev.fencing.sql.syntax.clauses;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.TokenList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The matching pairs of {@code ( )}, {@code [ ]}, <code>{ }</code> and {@code CASE … END} in a list of tokens. A pair
 * never spans a semicolon, so the CASE statement of procedural SQL, which contains semicolons, is not a pair.
 */
final class Brackets {

    static final int NONE = -1;

    private final int[] partners;
    /**
     * The indexes, in ascending order, of brackets without a partner and of unterminated strings, names and comments.
     */
    private final int[] unmatched;

    private int @Nullable [] enclosing;

    private Brackets(int[] partners, int[] unmatched) {
        this.partners = partners;
        this.unmatched = unmatched;
    }

    static Brackets match(TokenList tokens) {
        int[] partners = new int[tokens.size()];
        Arrays.fill(partners, NONE);
        int[] open = new int[16];
        int depth = 0;
        int parentheses = 0;
        int unpaired = 0;
        for (int i = 0; i < tokens.size(); i++) {
            char symbol = symbol(tokens, i);
            if (symbol == ';') {
                depth = 0;
                parentheses = 0;
            } else if (symbol != ' ') {
                unpaired++;
                if (symbol == '(' || symbol == '[' || symbol == '{' || symbol == '<') {
                    open = depth == open.length ? Arrays.copyOf(open, depth * 2) : open;
                    open[depth++] = i;
                    parentheses += symbol == '(' ? 1 : 0;
                    continue;
                }
                if (symbol == ')' && parentheses > 0) {
                    // A ")" closes the latest "(", even if a CASE or another bracket was opened after it and never
                    // closed, as in "(CASE a)". That CASE or bracket stays unmatched.
                    while (symbol(tokens, open[depth - 1]) != '(') {
                        depth--;
                    }
                    parentheses--;
                }
                if (depth > 0 && closer(symbol(tokens, open[depth - 1])) == symbol) {
                    partners[i] = open[--depth];
                    partners[partners[i]] = i;
                    unpaired -= 2;
                }
            }
        }
        return new Brackets(partners, unmatched(tokens, partners, unpaired));
    }

    private static int[] unmatched(TokenList tokens, int[] partners, int count) {
        int[] unmatched = new int[count];
        for (int i = 0, found = 0; found < count; i++) {
            char symbol = symbol(tokens, i);
            if (partners[i] == NONE && symbol != ' ' && symbol != ';') {
                unmatched[found++] = i;
            }
        }
        return unmatched;
    }

    /**
     * Returns a character that classifies the token: a bracket or semicolon as itself, {@code <} for CASE, {@code >}
     * for END, {@code ?} for an unterminated token, and a space for anything else.
     */
    private static char symbol(TokenList tokens, int i) {
        Token token = tokens.get(i);
        if (token.kind() == TokenKind.SYMBOL) {
            return token.value().length() == 1
                            && "()[]{};".indexOf(token.value().charAt(0)) >= 0
                    ? token.value().charAt(0)
                    : ' ';
        }
        if (token.kind() == TokenKind.WORD) {
            char keyword = token.is("CASE") ? '<' : token.is("END") ? '>' : ' ';
            return keyword != ' ' && i > 0 && tokens.get(i - 1).is(".") ? ' ' : keyword;
        }
        return token.kind() == TokenKind.UNTERMINATED ? '?' : ' ';
    }

    private static char closer(char opener) {
        return switch (opener) {
            case '(' -> ')';
            case '[' -> ']';
            case '{' -> '}';
            default -> '>';
        };
    }

    /** Returns the index of the bracket that matches the bracket at {@code index}, or {@link #NONE}. */
    int partner(int index) {
        return partners[index];
    }

    boolean hasUnmatched(int from, int to) {
        int found = Arrays.binarySearch(unmatched, from);
        int first = found < 0 ? -found - 1 : found;
        return first < unmatched.length && unmatched[first] < to;
    }

    /** Returns the index of the opening bracket of the innermost pair around a token, or {@link #NONE}. */
    int enclosing(int index) {
        int[] known = enclosing;
        if (known == null) {
            known = new int[partners.length];
            int open = NONE;
            for (int i = 0; i < known.length; i++) {
                if (open != NONE && partners[open] == i) {
                    open = known[open];
                }
                known[i] = open;
                if (partners[i] > i) {
                    open = i;
                }
            }
            enclosing = known;
        }
        return known[index];
    }
}
