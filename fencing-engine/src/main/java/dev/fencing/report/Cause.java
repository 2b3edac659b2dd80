package dev.fencing.report;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What findings in different files have in common, so that the console can show them once: the method at the end of
 * their chains of calls, or else their whole message and fix.
 *
 * @param writer the last method of the chain, if the message has one
 * @param text the message, the fix and, for a wrong statement, its file; only the kind of fix if there is a chain
 */
record Cause(Rule rule, Severity severity, Optional<String> table, Optional<String> writer, List<String> text) {

    /** Matches what differs between fixes of one kind: the names of methods, and the strings in annotations. */
    private static final Pattern NAMES = Pattern.compile("\"[^\"]*+\"|(?<![\\w$.])[\\w$]++\\.[a-z][\\w$]*+");

    /** These say that something is unknown, which is usually one helper or one missing input for all its uses. */
    private static final Set<Rule> OF_UNKNOWN =
            Set.of(Rule.UnverifiableSql, Rule.UnverifiableWrite, Rule.UnverifiableEpoch, Rule.UnreadInput);

    static Cause of(ReportedFinding reported) {
        Finding finding = reported.finding();
        List<CallPaths.Place> chain =
                finding.evidence().paths().map(CallPaths::chain).orElse(List.of());
        if (chain.size() > 1) {
            return new Cause(
                    finding.rule(),
                    reported.severity(),
                    finding.table(),
                    Optional.of(chain.get(chain.size() - 1).member()),
                    List.of(kindOfFix(finding)));
        }
        // A statement that is wrong is a cause of its own, however many others are wrong in the same way.
        boolean ownCause = finding.identity().statement().isPresent() && !OF_UNKNOWN.contains(finding.rule());
        return new Cause(
                finding.rule(),
                reported.severity(),
                finding.table(),
                Optional.empty(),
                List.of(finding.message(), finding.remedy().orElse(""), ownCause ? finding.path() : ""));
    }

    /** Returns a text that two findings share if the fix of one shows how to fix the other. */
    static String kindOfFix(Finding finding) {
        // Each corrected statement is different, but the message says what was added to it.
        return finding.edits().isEmpty()
                ? NAMES.matcher(finding.remedy().orElse("")).replaceAll("")
                : finding.message();
    }

    /** Completes "12 more findings …". */
    String describe() {
        return writer.map(method -> "that lead to " + method).orElse("with the same message");
    }
}
