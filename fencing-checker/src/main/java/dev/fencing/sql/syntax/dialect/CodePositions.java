package dev.fencing.sql.syntax.dialect;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.syntax.lex.Scanner;
import org.jspecify.annotations.Nullable;

/**
 * Tells the code of a text from its strings and comments, before its dialect is known. A position is code if a token
 * starts there for both PostgreSQL and MySQL, or for the one of them that closes all quotes. The text is scanned only
 * as far as needed, so ask in ascending order.
 */
final class CodePositions {

    private final String text;
    private final Cursor standard;
    private final Cursor mysql;

    CodePositions(String text) {
        this.text = text;
        this.standard = new Cursor(DialectNames.named("postgresql"));
        this.mysql = new Cursor(DialectNames.named("mysql"));
    }

    boolean isCode(int at) {
        boolean inStandard = standard.startsToken(at);
        boolean inMySql = mysql.startsToken(at);
        // These hints are themselves comments for one of the databases.
        if (text.charAt(at) == '#') {
            return inStandard;
        }
        if (text.startsWith("/*", at)) {
            return mysql.afterSemicolon
                    && mysql.scanner.start > at
                    && mysql.scanner.start <= at + "/*M!123456 ".length();
        }
        if (inStandard == inMySql) {
            return inStandard;
        }
        return standard.closesQuotes() == inStandard && mysql.closesQuotes() == inMySql;
    }

    /** Whether the position that {@link #isCode} has just accepted is the start of a statement. */
    boolean startsStatement() {
        return standard.afterSemicolon || mysql.afterSemicolon;
    }

    private final class Cursor {
        private final Dialect dialect;
        private final Scanner scanner;
        private boolean afterSemicolon;
        private @Nullable Boolean closesQuotes;

        Cursor(Dialect dialect) {
            this.dialect = dialect;
            this.scanner = new Scanner(text, 0, text.length(), dialect);
        }

        boolean startsToken(int at) {
            while (scanner.end <= at) {
                afterSemicolon = scanner.end == 0 || scanner.isSymbol(';');
                scanner.next();
            }
            return scanner.start == at && scanner.kind != TokenKind.HOLE;
        }

        boolean closesQuotes() {
            if (closesQuotes == null) {
                Scanner all = new Scanner(text, 0, text.length(), dialect);
                boolean closed = true;
                while (all.next()) {
                    // The end of the searched part may cut through a string.
                    closed = all.kind != TokenKind.UNTERMINATED || text.length() == DialectHints.MAX_SEARCHED;
                }
                closesQuotes = closed;
            }
            return closesQuotes;
        }
    }
}
