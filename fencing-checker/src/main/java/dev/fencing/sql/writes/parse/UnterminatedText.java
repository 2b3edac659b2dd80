package dev.fencing.sql.writes.parse;

import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.Verbs;
import dev.fencing.sql.syntax.clauses.SyntaxFault;
import dev.fencing.sql.syntax.clauses.TokenCursor;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.writes.Target;
import dev.fencing.sql.writes.Write;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Searches the text after an unterminated string, quoted name or comment. The lexer returns that text as one token, but
 * it may contain statements. So anything in it that looks like {@code UPDATE t} or {@code DELETE FROM t} is reported as
 * an unparsable write.
 */
final class UnterminatedText {

    private static final Pattern VERB = Pattern.compile(
            "\\b(?:" + Verbs.COMMON_WRITES.beforeTable() + ")(?:\\s{1,40}ONLY)?"
                    + "\\s{1,40}(?:[\"`\\[]?(\\w{1,128})[\"`\\]]?\\.)?[\"`\\[]?(\\w{1,128})",
            Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);

    /**
     * The most tokens that can precede the table name in a write. {@code DELETE FROM ONLY app.inventory} has five,
     * counting the dot.
     */
    private static final int WORDS_BEFORE_NAME = 5;

    private static final int MAX_NAME_LENGTH = 130;

    private UnterminatedText() {}

    static void parse(ParseContext context) {
        TokenCursor code = context.code();
        int last = code.size() - 1;
        if (!code.isKind(last, TokenKind.UNTERMINATED)) {
            return;
        }
        search(context, code.get(last));
        searchBeforeName(context, last);
        // A missing quote makes the lexer mistake the SQL after it for a string, up to the next quote. So search the
        // earlier strings too.
        for (int i = 0; i < last; i++) {
            if (code.isKind(i, TokenKind.STRING)) {
                search(context, code.get(i));
            }
        }
    }

    /**
     * Looks for a write whose table name lacks its closing quote, as in {@code UPDATE "inventory SET …}. The token at
     * {@code last} is that name.
     */
    private static void searchBeforeName(ParseContext context, int last) {
        TokenCursor code = context.code();
        int name = code.get(last).start();
        int from = code.get(Math.max(0, last - WORDS_BEFORE_NAME)).start();
        Matcher verbs = verbs(context, from, Math.min(code.get(last).end(), name + MAX_NAME_LENGTH));
        while (verbs.find()) {
            if (verbs.start() < name && verbs.end() > name) {
                add(context, verbs);
            }
        }
    }

    private static void search(ParseContext context, Token within) {
        Matcher verbs = verbs(context, within.start(), within.end());
        while (verbs.find()) {
            add(context, verbs);
        }
    }

    private static Matcher verbs(ParseContext context, int from, int to) {
        return VERB.matcher(context.code().tokens().text().text()).region(from, to);
    }

    private static void add(ParseContext context, Matcher verbs) {
        Tokens tokens = context.code().tokens();
        String first = verbs.group(1);
        TableName table = first == null ? TableName.of(verbs.group(2)) : TableName.of(first, verbs.group(2));
        Token verb = new Token(TokenKind.WORD, verbs.start(), verbs.end(), verbs.group());
        Tokens at = new Tokens(tokens.text(), List.of(verb));
        Target target = new Target(new Target.Name.Known(table), Optional.empty(), at);
        context.add(new Write.Unreadable(at, context.writeScope(), target, SyntaxFault.IN_UNTERMINATED_TEXT));
    }
}
