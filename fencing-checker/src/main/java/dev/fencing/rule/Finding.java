package dev.fencing.rule;

import dev.fencing.sql.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One thing that is wrong, and what would put it right.
 *
 * @param path the file, as its {@link dev.fencing.sql.SqlSource} names it
 * @param start where it stands in the file, in UTF-16 units from 0
 * @param end where it ends, exclusive; at least {@code start}
 * @param table the table concerned, as declared
 * @param message which table, what is missing and why it matters, in one or two sentences
 * @param remedy the text that would fix it: the statement as it should be, or what to write instead
 * @param edits the changes of the file that make the statement the one that {@code remedy} shows; empty if it shows
 *     none, or if the statement does not stand in the file letter for letter
 * @param statement identifies the SQL that the finding is about, for baselines; {@link #equals} ignores it
 */
public record Finding(
        Rule rule,
        String path,
        int start,
        int end,
        Optional<String> table,
        String message,
        Optional<String> remedy,
        List<Edit> edits,
        Optional<StatementDigest> statement) {

    public Finding {
        edits = List.copyOf(edits);
    }

    /** A finding that is not about a SQL statement. */
    public Finding(
            Rule rule,
            String path,
            int start,
            int end,
            Optional<String> table,
            String message,
            Optional<String> remedy,
            List<Edit> edits) {
        this(rule, path, start, end, table, message, remedy, edits, Optional.empty());
    }

    /** A finding whose remedy is advice. */
    public Finding(
            Rule rule,
            String path,
            int start,
            int end,
            Optional<String> table,
            String message,
            Optional<String> remedy) {
        this(rule, path, start, end, table, message, remedy, List.of());
    }

    /** The same, reported elsewhere in the same file. */
    public Finding at(int newStart, int newEnd) {
        return new Finding(rule, path, newStart, newEnd, table, message, remedy, edits, statement);
    }

    /** The same by another rule. */
    public Finding as(Rule other) {
        return new Finding(other, path, start, end, table, message, remedy, edits, statement);
    }

    /**
     * The same of a table that is declared by another name than the statement calls it by, as a query calls entities.
     */
    public Finding of(String declared) {
        String named = table.orElse(declared);
        return new Finding(
                rule,
                path,
                start,
                end,
                Optional.of(declared),
                message.replace(" " + named + " ", " " + declared + " "),
                remedy.map(text -> text.replace("FencedWrite(\"" + named + "\")", "FencedWrite(\"" + declared + "\")")),
                edits,
                statement);
    }

    /** The same with another word in the place of one, wherever it speaks: for a column that is an attribute. */
    public Finding calling(String word, String other) {
        Pattern whole = Pattern.compile("\\b" + Pattern.quote(word) + "\\b");
        String with = Matcher.quoteReplacement(other);
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                whole.matcher(message).replaceAll(with),
                remedy.map(text -> whole.matcher(text).replaceAll(with)),
                edits.stream()
                        .map(edit -> new Edit(
                                edit.start(),
                                edit.end(),
                                whole.matcher(edit.text()).replaceAll(with)))
                        .toList(),
                statement);
    }

    /** The same in other words, with advice for a remedy. */
    public Finding saying(String newMessage, String advice) {
        return new Finding(rule, path, start, end, table, newMessage, Optional.of(advice), List.of(), statement);
    }

    /** Returns the same finding about another statement. */
    public Finding about(StatementDigest other) {
        return new Finding(rule, path, start, end, table, message, remedy, edits, Optional.of(other));
    }

    /** Returns this finding as the representative of another, so that a change to either statement is noticed. */
    public Finding alsoCovering(Finding other) {
        return other.statement
                .map(theirs -> about(statement.map(own -> own.and(theirs)).orElse(theirs)))
                .orElse(this);
    }

    /** Findings that read the same are duplicates, even if they come from different variants of a statement. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Finding finding && reported().equals(finding.reported());
    }

    @Override
    public int hashCode() {
        return reported().hashCode();
    }

    private List<Object> reported() {
        return List.of(rule, path, start, end, table, message, remedy, edits);
    }
}
