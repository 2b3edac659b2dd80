package dev.fencing.sqlrules.classify;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.clauses.Keywords;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import java.util.Set;

/**
 * Detects English inside SQL clauses. English has adjacent words where SQL needs an operator or a comma between them,
 * as in "where the shelf is empty" or "SET quantity = 0 failed for 17".
 */
final class EnglishPhrases {

    /** The keywords that can appear next to a value in an expression of some database. */
    private static final Set<String> EXPRESSION_KEYWORDS = Keywords.words("""
            and or xor not is isnull notnull null true false unknown in any all some exists between like ilike rlike
            regexp glob match similar to escape sounds overlaps member of contains operator div mod binary collate
            uescape distinct default prior unique case when then else end cast as array row current next value
            interval year years quarter month months week weeks day days hour hours minute minutes second seconds
            millisecond milliseconds microsecond microseconds date time timestamp zone at with without local
            precision varying over within filter ignore respect nulls keep json""");

    /** The keywords that can follow {@code IS} in some database. */
    private static final Set<String> AFTER_IS = Keywords.words("""
            not null true false unknown distinct json document of empty a normalized nfc nfd nfkc nfkd infinite nan
            present dangling member""");

    /** The keywords that end an expression by starting the next clause or statement. */
    private static final Set<String> CLAUSE_KEYWORDS = Keywords.words("""
            from using on order group having limit offset fetch for window returning return output into log option
            plan union except intersect minus connect start inner left right full cross natural join
            select insert update delete merge replace truncate declare if while begin print exec execute call commit
            rollback create alter drop raiserror throw goto open close go set where values do nothing conflict duplicate
            key identity_insert off""");

    private EnglishPhrases() {}

    /** Whether the clauses of a statement contain an English phrase. */
    static boolean occurIn(Tokens clauses) {
        return occurIn(clauses, false);
    }

    /** Whether an expression, or a list of expressions, contains an English phrase. */
    static boolean occurInExpression(Tokens expression) {
        return occurIn(expression, true);
    }

    /**
     * Whether the tokens outside parentheses contain an English phrase. The search stops at an unmatched parenthesis.
     *
     * @param startsInExpression whether the tokens begin with an expression; if not, expressions begin after SET, WHERE
     *     or VALUES
     */
    private static boolean occurIn(Tokens clauses, boolean startsInExpression) {
        TokenCursor code = TokenCursor.of(clauses);
        boolean inExpression = startsInExpression;
        int i = 0;
        while (i < code.size()) {
            if (code.isAny(i, "(", ")")) {
                i = code.closing(i) < 0 ? code.size() : code.next(i);
                continue;
            }
            Token token = code.get(i);
            boolean startsExpression = code.isAny(i, "SET", "WHERE", "VALUES");
            if (isPunctuationColon(clauses, token)
                    || (inExpression && !startsExpression && i > 0 && isMisplacedWord(code.get(i - 1), token))) {
                return true;
            }
            inExpression = startsExpression || (inExpression && !isOneOf(CLAUSE_KEYWORDS, token));
            i++;
        }
        return false;
    }

    /**
     * Whether a word appears where SQL needs an operator, a comma or the next clause, like {@code failed} in {@code SET
     * quantity = 0 failed}. After {@code IS}, SQL allows only a few keywords.
     */
    private static boolean isMisplacedWord(Token before, Token word) {
        if (before.is("IS")) {
            return mayBeEnglish(word) && !isOneOf(AFTER_IS, word);
        }
        return isNonKeyword(word) && endsValue(before);
    }

    private static boolean endsValue(Token token) {
        return switch (token.kind()) {
            case WORD -> isNonKeyword(token);
            case SYMBOL -> token.is(")");
            case QUOTED_NAME, STRING, NUMBER, PARAMETER -> true;
            case HOLE, UNTERMINATED -> false;
        };
    }

    /** Whether a token is a word with lower-case letters that is not a SQL keyword. It is then a name or English. */
    private static boolean isNonKeyword(Token token) {
        return mayBeEnglish(token) && !isOneOf(EXPRESSION_KEYWORDS, token) && !isOneOf(CLAUSE_KEYWORDS, token);
    }

    /**
     * Whether a word may be English. A word without lower-case letters is assumed not to be: it may be a placeholder,
     * such as {@code CONDITION}, that the program replaces with SQL.
     */
    static boolean mayBeEnglish(Token token) {
        return token.kind() == TokenKind.WORD && token.value().chars().anyMatch(Character::isLowerCase);
    }

    /**
     * Matches the colon in {@code "SET quantity = 0: no such row"}. In SQL, a name or type follows a colon directly.
     */
    private static boolean isPunctuationColon(Tokens clauses, Token token) {
        String text = clauses.text().text();
        return token.is(":")
                && token.start() > 0
                && !Character.isWhitespace(text.charAt(token.start() - 1))
                && (token.end() == text.length() || Character.isWhitespace(text.charAt(token.end())));
    }

    private static boolean isOneOf(Set<String> words, Token token) {
        return token.kind() == TokenKind.WORD && words.contains(token.lowerCase());
    }
}
