package dev.fencing.baseline;

import dev.fencing.finding.Finding;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Computes the version 2 fingerprints of the findings in one file: a hash of the rule, the table and exactly the
 * statement. Equal statements share a fingerprint, so callers must count them.
 */
public final class Fingerprints {

    private static final Pattern WORD = Pattern.compile("\\S{1,1000}");

    private final String text;
    private final boolean isQuotable;
    private final Optional<JavaTokens> java;

    public Fingerprints(String path, String text) {
        this(path, text, true);
    }

    /** @param isQuotable false for a file that may hold secrets, so that no entry shows its lines */
    public Fingerprints(String path, String text, boolean isQuotable) {
        this.text = text;
        this.isQuotable = isQuotable;
        this.java = path.endsWith(".java") ? Optional.of(new JavaTokens(text)) : Optional.empty();
    }

    public Fingerprint of(Finding finding) {
        Stream<String> head = Stream.of(
                finding.rule().id(),
                finding.table().orElse(""),
                finding.identity().statement().map(StatementDigest::hash).orElse(""));
        return new Fingerprint(
                finding,
                text,
                isQuotable,
                StatementDigest.of(Stream.concat(head, source(finding))).hash());
    }

    /** Returns the tokens of the Java statement at a finding. */
    Stream<String> statement(Finding finding) {
        if (finding.path().endsWith(".kt")) {
            // A finding in Kotlin covers the rest of its line.
            int end = Math.min(finding.end(), text.length());
            return WORD.matcher(text)
                    .region(Math.min(finding.start(), end), end)
                    .results()
                    .map(MatchResult::group);
        }
        return java.stream().flatMap(tokens -> tokens.statement(finding.start(), finding.end()));
    }

    /** Returns the source that identifies the finding where its SQL does not. */
    private Stream<String> source(Finding finding) {
        int start = Math.max(0, Math.min(finding.start(), text.length()));
        int end = Math.max(start, Math.min(finding.end(), text.length()));
        if (java.isPresent()) {
            // SQL that a library generates, or that has parts computed at run time, does not show which rows it writes.
            boolean literal = finding.identity()
                            .statement()
                            .filter(StatementDigest::complete)
                            .isPresent()
                    && java.get().isLiteral(start);
            return literal ? Stream.empty() : java.get().statement(start, end);
        }
        if (finding.identity().statement().isPresent()) {
            return Stream.empty();
        }
        // A finding without a range is about the whole file.
        Matcher words = start == end ? WORD.matcher(text) : WORD.matcher(text).region(start, end);
        return words.results().map(MatchResult::group);
    }
}
