package dev.fencing.sqlrules.fix;

import dev.fencing.finding.Edit;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.TokenKind;
import dev.fencing.sql.Tokens;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sql.tables.Wording;
import dev.fencing.sql.writes.Write;
import dev.fencing.sql.writes.parse.WriteFinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A suggested correction of a statement that has been parsed again and has passed the same proof as the user's SQL.
 *
 * @param statement the corrected statement
 * @param edits the source edits that produce it; empty if the statement does not appear verbatim in the source
 */
record VerifiedFix(String statement, List<Edit> edits) {

    /** The length, in characters, of the longest statement for which a message shows a corrected version. */
    private static final int MAX_LENGTH = 600;

    private static final int MAX_CANDIDATES = 12;

    VerifiedFix {
        edits = List.copyOf(edits);
    }

    /**
     * Whether a corrected version of the write can be shown. The write must be short, and must not be dynamic SQL (as
     * in {@code EXECUTE '…' USING}) whose parameters are bound outside its text.
     */
    static boolean mayBeShown(Write write) {
        return write.at().end() - write.at().start() <= MAX_LENGTH
                && !write.writeScope().boundElsewhere();
    }

    /**
     * Returns the first candidate that makes the write correct.
     *
     * @param statement the whole statement that contains the write, including any WITH clause or enclosing SELECT
     * @param candidates alternative lists of edits to the text of the write
     * @param isCorrect tests whether a corrected write satisfies the rules
     */
    static Optional<VerifiedFix> of(
            Write.ToTable write,
            Tokens statement,
            List<List<Edit>> candidates,
            Dialect dialect,
            Wording wording,
            Predicate<Write.ToTable> isCorrect) {
        if (!mayBeShown(write)) {
            return Optional.empty();
        }
        boolean showEnclosing = (statement.is(0, "WITH") || statement.is(0, "SELECT"))
                && statement.text() == write.at().text()
                && statement.end() - statement.start() <= MAX_LENGTH;
        Tokens whole = showEnclosing ? statement : write.at();
        for (List<Edit> candidate : candidates.subList(0, Math.min(MAX_CANDIDATES, candidates.size()))) {
            Tokens corrected = Lexer.tokens(applyEdits(whole, FixEdits.sorted(candidate)), dialect);
            if (areCorrect(WriteFinder.writesIn(corrected, write.writeScope(), dialect), write, isCorrect)) {
                Tokens shown = Lexer.tokens(corrected.text().withPlaceholders(), dialect);
                return Optional.of(new VerifiedFix(
                        wording.escaped(format(shown, indentation(whole), wording)),
                        toSourceEdits(write.at().text(), worded(candidate, dialect, wording))));
            }
        }
        return Optional.empty();
    }

    private static boolean areCorrect(
            List<Write> corrected, Write.ToTable original, Predicate<Write.ToTable> isCorrect) {
        boolean found = false;
        for (Write write : corrected) {
            if (write instanceof Write.ToTable same
                    && same.target().name().equals(original.target().name())) {
                if (!same.getClass().equals(original.getClass()) || !isCorrect.test(same)) {
                    return false;
                }
                found = true;
            }
        }
        return found;
    }

    private static SqlText applyEdits(Tokens statement, List<Edit> edits) {
        SqlText text = statement.text();
        SqlText.Builder corrected = SqlText.builder();
        int at = statement.start();
        for (Edit edit : edits) {
            corrected.append(text.slice(at, edit.start())).appendAt(edit.text(), text.sourceOffset(edit.start()));
            at = edit.end();
        }
        return corrected.append(text.slice(at, statement.end())).build();
    }

    /** Formats the statement with the author's line breaks, indented relative to its first word. */
    private static String format(Tokens tokens, int indentation, Wording wording) {
        String text = tokens.text().text();
        StringBuilder formatted = new StringBuilder();
        int at = 0;
        for (Token token : tokens.list()) {
            String gap = text.substring(at, token.start());
            formatted.append(
                    gap.isBlank() ? space(gap, indentation) : gap.replaceAll("\n[ \t]{0," + indentation + "}", "\n"));
            formatted.append(token.kind() == TokenKind.HOLE ? "…" : wording.quote(tokens, token));
            at = token.end();
        }
        return formatted.toString().replace(SqlText.HOLE, '…');
    }

    private static String space(String gap, int indentation) {
        int line = gap.lastIndexOf('\n');
        if (line < 0) {
            return gap.isEmpty() ? "" : " ";
        }
        return "\n" + " ".repeat(Math.max(0, gap.length() - line - 1 - indentation));
    }

    /** Returns the indentation of a statement, or 0 if it does not start its line. */
    private static int indentation(Tokens statement) {
        String text = statement.text().text();
        int line = text.lastIndexOf('\n', statement.start()) + 1;
        String before = text.substring(line, statement.start());
        return before.isBlank() ? before.length() : 0;
    }

    /**
     * Returns the edits with their inserted text in the user's notation. In JPQL, for example, an edit must insert the
     * attribute {@code writerEpoch} with its exact letter case.
     */
    private static List<Edit> worded(List<Edit> edits, Dialect dialect, Wording wording) {
        List<Edit> worded = new ArrayList<>();
        for (Edit edit : edits) {
            Tokens inserted = Lexer.tokens(SqlText.of(edit.text()), dialect);
            worded.add(new Edit(
                    edit.start(),
                    edit.end(),
                    wording.quote(inserted, 0, edit.text().length())));
        }
        return worded;
    }

    private static List<Edit> toSourceEdits(SqlText text, List<Edit> edits) {
        List<Edit> sourceEdits = new ArrayList<>();
        for (Edit edit : FixEdits.sorted(edits)) {
            // The SQL may be inside a string literal, such as a Java string, where quotes and backslashes would need
            // escaping. Offer no source edits if they contain such characters.
            boolean needsNoEscapes = edit.text().chars().noneMatch(c -> c == '\'' || c == '"' || c == '\\' || c == '`');
            int from = Math.min(edit.start() - 1, edit.end() - 1);
            if (!needsNoEscapes || from < 0 || !text.isVerbatim(from, edit.end())) {
                return List.of();
            }
            int start = text.sourceOffset(from) + (edit.start() - from);
            sourceEdits.add(new Edit(start, start + (edit.end() - edit.start()), edit.text()));
        }
        return sourceEdits;
    }
}
