package dev.fencing.rule;

import dev.fencing.sql.StatementDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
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
 * @param remedy the corrected statement, or instructions; empty if the user must choose from the rule's page
 * @param edits the edits that produce the corrected statement; empty if there is none, or if the statement does not
 *     appear verbatim in the file
 * @param statement a hash of the SQL, by which a baseline recognises the finding; {@link #equals} ignores it
 * @param paths the entry points and writes of a finding about who runs a write; {@link #equals} ignores them
 * @param indirection the foreign keys and triggers that it concerns; {@link #equals} ignores them
 * @param fixKind what the remedy asks for; {@link #equals} ignores it
 * @param code the Java code that it is about; {@link #equals} ignores it
 * @param order the order of statements that shows it; {@link #equals} ignores it
 * @param related another place that its message names; {@link #equals} ignores it
 * @param causality how it follows from other findings; {@link #equals} ignores it
 * @param variantKey equal for the variants of a dynamic statement that have the same fault;
 *     {@link #equals} ignores it
 * @param fix the parts of the remedy; {@link #equals} ignores it
 * @param faultKind what the check has found; {@link #equals} ignores it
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
        Optional<CodeSummary> code,
        Optional<Interleaving> order,
        Optional<Interleaving.Step> related,
        Causality causality,
        String variantKey,
        Fix fix,
        FaultKind faultKind) {

    public Finding {
        edits = List.copyOf(edits);
        remedy = remedy.filter(text -> !text.isEmpty());
    }

    /** Creates a finding whose rule says all about its fault. */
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
            FixKind fixKind,
            Optional<CodeSummary> code,
            Optional<Interleaving> order,
            Optional<Interleaving.Step> related,
            Causality causality,
            String variantKey,
            Fix fix) {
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
                code,
                order,
                related,
                causality,
                variantKey,
                fix,
                FaultKind.OTHER);
    }

    /** Creates a finding that is the same for all variants of its statement. */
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
            FixKind fixKind,
            Optional<CodeSummary> code,
            Optional<Interleaving> order,
            Optional<Interleaving.Step> related,
            Causality causality) {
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
                code,
                order,
                related,
                causality,
                "",
                remedy.map(Fix::of).orElse(new Fix(List.of(), List.of())));
    }

    /** Creates a finding that follows from no other. */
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
            FixKind fixKind,
            Optional<CodeSummary> code,
            Optional<Interleaving> order,
            Optional<Interleaving.Step> related) {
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
                code,
                order,
                related,
                Causality.NONE);
    }

    /** Creates a finding that does not depend on other statements. */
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
            FixKind fixKind,
            Optional<CodeSummary> code) {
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
                code,
                Optional.empty(),
                Optional.empty());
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

    /** Returns the severity that it has unless its rule is given another. */
    public Severity defaultSeverity() {
        return rule.hasWarnings() && faultKind != FaultKind.SEVERE ? Severity.WARNING : rule.defaultSeverity();
    }

    /** Returns a copy with another range in the same file. */
    public Finding at(int newStart, int newEnd) {
        return with(copy -> {
            copy.start = newStart;
            copy.end = newEnd;
        });
    }

    /** Returns a copy with another rule. */
    public Finding as(Rule other) {
        return with(copy -> copy.rule = other);
    }

    /** Returns a copy for another table. The message and the fix are unchanged. */
    public Finding withTable(String declared) {
        return with(copy -> copy.table = Optional.of(declared));
    }

    /** Returns a copy whose fix is only shown, and cannot be applied automatically. */
    public Finding withoutEdits() {
        return with(copy -> copy.edits = List.of());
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
        return with(copy -> {
            copy.table = Optional.of(declared);
            copy.message = message.replace(" " + named + " ", " " + declared + " ");
            copy.remedy = remedy.map(
                    text -> text.replace("FencedWrite(\"" + named + "\")", "FencedWrite(\"" + declared + "\")"));
        });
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
        UnaryOperator<String> renamed = text -> whole.matcher(text).replaceAll(Matcher.quoteReplacement(other));
        return with(copy -> {
            copy.message = renamed.apply(message);
            copy.remedy = remedy.map(renamed);
            copy.edits = edits.stream()
                    .map(edit -> new Edit(edit.start(), edit.end(), renamed.apply(edit.text())))
                    .toList();
        });
    }

    /** Returns a copy with another message and fix, and no edits. */
    public Finding saying(String newMessage, String advice) {
        return saying(newMessage, Fix.of(advice));
    }

    /** The same for a fix with several parts, or with none. */
    public Finding saying(String newMessage, Fix other) {
        return with(copy -> copy.message = newMessage).withFix(FixKind.OTHER, other);
    }

    /** Returns a copy with another fix, and no edits. */
    public Finding withFix(FixKind kind, Fix other) {
        return advising(other).withoutEdits().fixedBy(kind);
    }

    /** Returns a copy whose fix has another text, and the same edits and kind. */
    public Finding advising(String advice) {
        return advising(Fix.of(advice));
    }

    /** The same for a fix with several parts, or with a subject. */
    public Finding advising(Fix other) {
        return with(copy -> {
            copy.fix = other;
            copy.remedy = Optional.of(other.text());
        });
    }

    /** Returns a copy whose fix is of this kind. */
    public Finding fixedBy(FixKind kind) {
        return with(copy -> copy.fixKind = kind);
    }

    /** Returns a copy whose fault is of this kind. */
    public Finding ofKind(FaultKind kind) {
        return with(copy -> copy.faultKind = kind);
    }

    /** Returns a copy that concerns these foreign keys and triggers. */
    public Finding through(Optional<Indirection> other) {
        return with(copy -> copy.indirection = other);
    }

    /** Returns a copy with the order of statements that shows it. */
    public Finding shownBy(Optional<Interleaving> other) {
        return with(copy -> copy.order = other);
    }

    /** Returns a copy with another place that its message names. */
    public Finding relatedTo(Optional<Interleaving.Step> other) {
        return with(copy -> copy.related = other);
    }

    /** Returns a copy with its links to other findings. */
    public Finding depending(Causality links) {
        return with(copy -> copy.causality = links);
    }

    /** Returns a copy for the variants with this key. */
    public Finding ofVariants(String key) {
        return with(copy -> copy.variantKey = key);
    }

    /** Returns a copy with a summary of its code. */
    public Finding in(CodeSummary summary) {
        return with(copy -> copy.code = Optional.of(summary));
    }

    /** Returns a copy with one more sentence in its message. */
    public Finding adding(String sentence) {
        return with(copy -> copy.message = message + " " + sentence);
    }

    /** Returns a copy with the call paths that it is about. */
    public Finding along(CallPaths found) {
        return with(copy -> copy.paths = Optional.of(found));
    }

    /** Returns a copy with another statement digest, the hash by which a baseline recognises the finding. */
    public Finding about(StatementDigest other) {
        return with(copy -> copy.statement = Optional.of(other));
    }

    /** Returns a copy that a baseline recognises by its code alone. */
    public Finding withoutStatement() {
        return with(copy -> copy.statement = Optional.empty());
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

    private Finding with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Finding(
                copy.rule,
                path,
                copy.start,
                copy.end,
                copy.table,
                copy.message,
                copy.remedy,
                copy.edits,
                copy.statement,
                copy.paths,
                copy.indirection,
                copy.fixKind,
                copy.code,
                copy.order,
                copy.related,
                copy.causality,
                copy.variantKey,
                copy.fix,
                copy.faultKind);
    }

    /** A mutable copy, so that each method names only the components that it changes. */
    private final class Copy {
        private Rule rule = Finding.this.rule;
        private int start = Finding.this.start;
        private int end = Finding.this.end;
        private Optional<String> table = Finding.this.table;
        private String message = Finding.this.message;
        private Optional<String> remedy = Finding.this.remedy;
        private List<Edit> edits = Finding.this.edits;
        private Optional<StatementDigest> statement = Finding.this.statement;
        private Optional<CallPaths> paths = Finding.this.paths;
        private Optional<Indirection> indirection = Finding.this.indirection;
        private FixKind fixKind = Finding.this.fixKind;
        private Optional<CodeSummary> code = Finding.this.code;
        private Optional<Interleaving> order = Finding.this.order;
        private Optional<Interleaving.Step> related = Finding.this.related;
        private Causality causality = Finding.this.causality;
        private String variantKey = Finding.this.variantKey;
        private Fix fix = Finding.this.fix;
        private FaultKind faultKind = Finding.this.faultKind;
    }
}
