package dev.fencing.input;

import dev.fencing.input.file.Region;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.Token;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.lex.Lexer;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.List;
import java.util.Optional;

/** Detects damage that makes the analysis of a file unreliable: undecodable bytes and Git merge conflict markers. */
final class DamagedText {

    private DamagedText() {}

    /**
     * Reports a NUL character, or undecodable bytes outside comments, in a file that holds SQL. Such bytes could be
     * part of the name of a fenced table.
     */
    static Optional<UnreadPart> encoding(TextFile file) {
        if (file.text().indexOf('\0') >= 0) {
            return Optional.of(notText(file, UnreadPart.Kind.CORRUPT));
        }
        if (file.malformed().isPresent() && isOutsideComments(file)) {
            return Optional.of(undecodable(file, file.malformed().getAsInt()));
        }
        return Optional.empty();
    }

    /**
     * Whether a data file is so misread that its format cannot be told. UTF-16 without a byte order mark gives NUL
     * characters, and an XML file that wrongly declares UTF-16 has no tag. macOS keeps binary attributes in {@code ._}
     * files.
     */
    static boolean isGarbled(TextFile file) {
        boolean lacksTags = file.extension().equals("xml")
                && file.encoding().name().startsWith("UTF-16")
                && file.text().indexOf('<') < 0;
        return (lacksTags || file.text().indexOf('\0') >= 0) && !file.name().startsWith("._");
    }

    /** Reports a file that is garbled or binary, at its first NUL character if it has one. */
    static UnreadPart notText(TextFile file, UnreadPart.Kind kind) {
        int at = Math.max(0, file.text().indexOf('\0'));
        return Region.of(file, at, Math.min(at + 1, file.text().length()))
                .unread(
                        kind,
                        file.text(),
                        "This file is not text, or its encoding is not " + file.encoding() + ".",
                        "Save the file as " + file.encoding() + ", or move it out of the scanned folders.");
    }

    /**
     * Reports undecodable bytes in a name of the SQL that a file of another format contains. Elsewhere, as in a
     * translated message or a string literal, they hide no write.
     */
    static Optional<UnreadPart> names(TextFile file, List<SqlSource> statements) {
        if (file.malformed().isEmpty()) {
            return Optional.empty();
        }
        for (SqlSource statement : statements) {
            for (Token token :
                    Lexer.tokens(statement.text(), statement.dialect()).list()) {
                if (token.isName() && token.value().indexOf('\uFFFD') >= 0) {
                    return Optional.of(undecodable(file, statement.text().sourceOffset(token.start())));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Reports an unresolved Git merge conflict, if the file has one. The text from the first conflict marker to the
     * last is reported as not analysed.
     */
    static Optional<UnreadPart> conflict(TextFile file, UnreadPart.Kind kind) {
        String text = file.text();
        int start = text.startsWith("<<<<<<< ") ? 0 : text.indexOf("\n<<<<<<< ") + 1;
        if (!text.startsWith("<<<<<<< ", start)) {
            return Optional.empty();
        }
        int last = -1;
        for (int next = text.indexOf("\n>>>>>>> ", start); next >= 0; next = text.indexOf("\n>>>>>>> ", next + 1)) {
            last = next;
        }
        // The closing >>>>>>> line would be parsed as part of the next statement, so that statement is unread too.
        int end = last < start ? -1 : text.indexOf(';', last);
        return Optional.of(Region.of(file, start, end < 0 ? text.length() : end)
                .unread(kind, "This file contains an unresolved merge conflict.", "Resolve the conflict."));
    }

    private static boolean isOutsideComments(TextFile file) {
        String text = file.text();
        return switch (file.extension()) {
            case "xml" -> file.text().replaceAll("(?s)<!--.*?(?:-->|\\z)", "").indexOf('\uFFFD') >= 0;
            case "yaml", "yml", "json" ->
                file.text()
                        .lines()
                        .anyMatch(line ->
                                line.indexOf('\uFFFD') >= 0 && !line.strip().startsWith("#"));
            default -> Lexer.occursInCode('\uFFFD', SqlText.of(text), DialectNames.named("auto"));
        };
    }

    private static UnreadPart undecodable(TextFile file, int at) {
        return Region.of(file, at, Math.min(at + 1, file.text().length()))
                .unread(
                        UnreadPart.Kind.CORRUPT,
                        file.text(),
                        "These bytes are not " + file.encoding() + ", so a name may be misread.",
                        "Save the file as " + file.encoding()
                                + ", or name its encoding in fencing.encoding or --encoding.");
    }
}
