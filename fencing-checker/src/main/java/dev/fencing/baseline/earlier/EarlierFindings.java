package dev.fencing.baseline.earlier;

import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.syntax.StatementDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells how earlier releases may have reported a statement that they read differently. Without MySQL's escapes,
 * {@code SET name = 'Baker\'s';} has an unclosed string, so it could not be parsed and ended with the file.
 */
public final class EarlierFindings {

    private EarlierFindings() {}

    /**
     * Returns a finding with each hash and rule that it may have had. Today's hash comes last, because that entry may
     * belong to a copy of the statement which was always read correctly.
     */
    static List<Finding> of(Finding finding) {
        StatementDigest sql = finding.identity().statement().orElse(null);
        if (sql == null) {
            return List.of(finding);
        }
        List<Rule> rules = new ArrayList<>(List.of(finding.rule(), Rule.UnparsableSql));
        if (!sql.earlierHashes().isEmpty() || finding.rule() == Rule.UnparsableSql) {
            // The entry of a lesser finding accepts no rejection: that release did not see the fault.
            Stream.of(Rule.values()).filter(Rule::rejectsStatement).forEach(rules::add);
        }
        return Stream.concat(sql.earlierHashes().stream(), Stream.of(sql.hash()))
                .distinct()
                .map(hash -> finding.about(new StatementDigest(hash, sql.complete())))
                .flatMap(earlier -> rules.stream().distinct().map(earlier::as))
                .toList();
    }
}
