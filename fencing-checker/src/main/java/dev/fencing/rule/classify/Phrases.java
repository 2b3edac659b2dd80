package dev.fencing.rule.classify;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Tells what people say from the clauses of a statement. They put words side by side where every database wants an
 * operator or a comma between them: "where the shelf is empty", "SET quantity = 0 failed for 17".
 */
final class Phrases {

    /** What stands beside a value, or between two, in the expressions of some database. */
    private static final Set<String> IN_EXPRESSIONS = words("""
            and or xor not is isnull notnull null true false unknown in any all some exists between like ilike rlike
            regexp glob match similar to escape sounds overlaps member of contains operator div mod binary collate
            uescape distinct default prior unique case when then else end cast as array row current next value
            interval year years quarter month months week weeks day days hour hours minute minutes second seconds
            millisecond milliseconds microsecond microseconds date time timestamp zone at with without local
            precision varying over within filter ignore respect nulls keep json""");

    /** What is behind IS in some database. */
    private static final Set<String> BEHIND_IS = words("""
            not null true false unknown distinct json document of empty a normalized nfc nfd nfkc nfkd infinite nan
            present dangling member""");

    /** What ends an expression, as the next clause or statement begins with it. */
    private static final Set<String> BEHIND_EXPRESSIONS = words("""
            from using on order group having limit offset fetch for window returning return output into log option
            plan union except intersect minus connect start inner left right full cross natural join
            select insert update delete merge replace truncate declare if while begin print exec execute call commit
            rollback create alter drop raiserror throw goto open close go set where values do nothing conflict duplicate
            key identity_insert off""");

    private Phrases() {}

    private static Set<String> words(String all) {
        return Set.of(all.split("\\s+"));
    }

    /** Whether people's words stand in the clauses of a statement. */
    static boolean isIn(Tokens clauses) {
        return isIn(clauses, false);
    }

    /** Whether an expression, or a list of them, consists of people's words. */
    static boolean isOne(Tokens expression) {
        return isIn(expression, true);
    }

    private static boolean isIn(Tokens clauses, boolean expression) {
        int depth = 0;
        boolean inExpression = expression;
        Optional<Token> before = Optional.empty();
        for (Token token : clauses.list()) {
            if (token.is("(")) {
                depth++;
            } else if (token.is(")")) {
                depth--;
            } else if (depth == 0) {
                boolean begins = token.is("SET") || token.is("WHERE") || token.is("VALUES");
                if (isColon(clauses, token) || (inExpression && !begins && isBeside(before, token))) {
                    return true;
                }
                inExpression = begins || (inExpression && !isOneOf(BEHIND_EXPRESSIONS, token));
            }
            before = Optional.of(token);
        }
        return false;
    }

    /** Whether a word stands where an operator, a comma or the next clause has to. */
    private static boolean isBeside(Optional<Token> before, Token word) {
        if (before.filter(is -> is.is("IS")).isPresent()) {
            return isSaid(word) && !isOneOf(BEHIND_IS, word);
        }
        return isWord(word) && before.filter(Phrases::endsValue).isPresent();
    }

    private static boolean endsValue(Token token) {
        return switch (token.kind()) {
            case WORD -> isWord(token);
            case SYMBOL -> token.is(")");
            case QUOTED_NAME, STRING, NUMBER, PARAMETER -> true;
            case HOLE, UNTERMINATED -> false;
        };
    }

    /** Whether a word means nothing in SQL, and so is a name if it is no word of people. */
    private static boolean isWord(Token token) {
        return isSaid(token) && !isOneOf(IN_EXPRESSIONS, token) && !isOneOf(BEHIND_EXPRESSIONS, token);
    }

    /** Whether a word may be people's: in capitals, it may stand for text that is filled in. */
    static boolean isSaid(Token token) {
        return token.kind() == TokenKind.WORD && token.value().chars().anyMatch(Character::isLowerCase);
    }

    /** {@code "SET quantity = 0: no such row"}: in SQL a name or a type follows a colon at once. */
    private static boolean isColon(Tokens clauses, Token token) {
        String text = clauses.text().text();
        return token.is(":")
                && token.start() > 0
                && !Character.isWhitespace(text.charAt(token.start() - 1))
                && (token.end() == text.length() || Character.isWhitespace(text.charAt(token.end())));
    }

    private static boolean isOneOf(Set<String> words, Token token) {
        return token.kind() == TokenKind.WORD && words.contains(token.value().toLowerCase(Locale.ROOT));
    }
}
