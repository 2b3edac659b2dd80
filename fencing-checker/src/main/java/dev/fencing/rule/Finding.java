package dev.fencing.rule;

import dev.fencing.sql.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A rule violation and its suggested fix.
 *
 * @param path the path of its {@link dev.fencing.sql.SqlSource}
 * @param start the start offset in the file, in UTF-16 units from 0
 * @param end the end offset, exclusive; at least {@code start}
 * @param table the table, as declared
 * @param message a description of the problem
 * @param remedy the corrected statement, or instructions
 * @param edits the edits that produce the corrected statement; empty if there is none, or if the statement does not
 *     appear verbatim in the file
 * @param statement a hash of the SQL, by which a baseline recognises the finding; {@link #equals} ignores it
 * @param paths the entry points and writes of a finding about who runs a write; {@link #equals} ignores them
 * @param indirection the foreign keys and triggers that it concerns, for internal use; {@link #equals} ignores them
 * @param fixKind what the remedy asks for, for internal use; {@link #equals} ignores it
 * @param code the Java code that it is about, for internal use; {@link #equals} ignores it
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
        Optional<StatementDigest> statement,
        Optional<CallPaths> paths,
        Optional<Indirection> indirection,
        FixKind fixKind,
        Optional<CodeSummary> code) {

    public Finding {
        edits = List.copyOf(edits);
    }

    /** Creates a finding without a summary of its code. */
    public Finding(
            Rule rule,
            String path,
            int start,
            int end,
            Optional<String> table,
            String message,
            Optional<String> remedy,
            List<Edit> edits,
            Optional<StatementDigest> statement,
            Optional<CallPaths> paths,
            Optional<Indirection> indirection,
            FixKind fixKind) {
        this(
                rule,
                path,
                start,
                end,
                table,
                message,
                remedy,
                edits,
                statement,
                paths,
                indirection,
                fixKind,
                Optional.empty());
    }

    /** Creates a finding whose fix is of no special kind. */
    public Finding(
            Rule rule,
            String path,
            int start,
            int end,
            Optional<String> table,
            String message,
            Optional<String> remedy,
            List<Edit> edits,
            Optional<StatementDigest> statement,
            Optional<CallPaths> paths,
            Optional<Indirection> indirection) {
        this(rule, path, start, end, table, message, remedy, edits, statement, paths, indirection, FixKind.OTHER);
    }

    /** Creates a finding that concerns no foreign key or trigger. */
    public Finding(
            Rule rule,
            String path,
            int start,
            int end,
            Optional<String> table,
            String message,
            Optional<String> remedy,
            List<Edit> edits,
            Optional<StatementDigest> statement,
            Optional<CallPaths> paths) {
        this(rule, path, start, end, table, message, remedy, edits, statement, paths, Optional.empty());
    }

    /** Creates a finding that is not about call paths. */
    public Finding(
            Rule rule,
            String path,
            int start,
            int end,
            Optional<String> table,
            String message,
            Optional<String> remedy,
            List<Edit> edits,
            Optional<StatementDigest> statement) {
        this(rule, path, start, end, table, message, remedy, edits, statement, Optional.empty());
    }

    /** Creates a finding that is not about a SQL statement. */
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

    /** Creates a finding without edits. */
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

    /** Returns a copy with another range in the same file. */
    public Finding at(int newStart, int newEnd) {
        return new Finding(
                rule,
                path,
                newStart,
                newEnd,
                table,
                message,
                remedy,
                edits,
                statement,
                paths,
                indirection,
                fixKind,
                code);
    }

    /** Returns a copy with another rule. */
    public Finding as(Rule other) {
        return new Finding(
                other, path, start, end, table, message, remedy, edits, statement, paths, indirection, fixKind, code);
    }

    /** Returns a copy for another table. The message and the fix are unchanged. */
    public Finding withTable(String declared) {
        return new Finding(
                rule,
                path,
                start,
                end,
                Optional.of(declared),
                message,
                remedy,
                edits,
                statement,
                paths,
                indirection,
                fixKind,
                code);
    }

    /** Returns a copy whose fix is only shown, and cannot be applied automatically. */
    public Finding withoutEdits() {
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                message,
                remedy,
                List.of(),
                statement,
                paths,
                indirection,
                fixKind,
                code);
    }

    /**
     * Returns a copy for the table {@code declared}, whose name also replaces the old one in the message and the fix.
     *
     * @deprecated It also replaces unrelated words that equal the old name. Findings about a JPQL query already name
     *     the entity's table. To change only {@link #table}, use {@link #withTable}.
     */
    @Deprecated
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
                statement,
                paths,
                indirection,
                fixKind,
                code);
    }

    /**
     * Returns a copy with {@code word} replaced by {@code other} in the message, fix and edits.
     *
     * @deprecated It also replaces the word in string literals and parameter names. Findings about a JPQL query already
     *     name the entity's attributes.
     */
    @Deprecated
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
                statement,
                paths,
                indirection,
                fixKind,
                code);
    }

    /** Returns a copy with another message and fix, and no edits. */
    public Finding saying(String newMessage, String advice) {
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                newMessage,
                Optional.of(advice),
                List.of(),
                statement,
                paths,
                indirection,
                FixKind.OTHER,
                code);
    }

    /** Returns a copy whose fix is of this kind. For internal use. */
    public Finding fixedBy(FixKind kind) {
        return new Finding(
                rule, path, start, end, table, message, remedy, edits, statement, paths, indirection, kind, code);
    }

    /** Returns a copy that concerns these foreign keys and triggers. For internal use. */
    public Finding through(Optional<Indirection> other) {
        return new Finding(
                rule, path, start, end, table, message, remedy, edits, statement, paths, other, fixKind, code);
    }

    /** Returns a copy with a summary of its code. For internal use. */
    public Finding in(CodeSummary summary) {
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                message,
                remedy,
                edits,
                statement,
                paths,
                indirection,
                fixKind,
                Optional.of(summary));
    }

    /** Returns a copy with one more sentence in its message. For internal use. */
    public Finding adding(String sentence) {
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                message + " " + sentence,
                remedy,
                edits,
                statement,
                paths,
                indirection,
                fixKind,
                code);
    }

    /** Returns a copy with the call paths that it is about. */
    public Finding along(CallPaths found) {
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                message,
                remedy,
                edits,
                statement,
                Optional.of(found),
                indirection,
                fixKind,
                code);
    }

    /** Returns a copy with another statement digest, the hash by which a baseline recognises the finding. */
    public Finding about(StatementDigest other) {
        return new Finding(
                rule,
                path,
                start,
                end,
                table,
                message,
                remedy,
                edits,
                Optional.of(other),
                paths,
                indirection,
                fixKind,
                code);
    }

    /**
     * Returns a copy whose statement digest also includes the statement of {@code other}. A baseline entry for the copy
     * stops matching if either statement changes.
     */
    public Finding alsoCovering(Finding other) {
        return other.statement
                .map(theirs -> about(statement.map(own -> own.and(theirs)).orElse(theirs)))
                .orElse(this)
                .through(Indirection.ofAll(Stream.of(indirection, other.indirection)));
    }

    /** Findings with the same position and text are equal, even if they come from different variants of a statement. */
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
