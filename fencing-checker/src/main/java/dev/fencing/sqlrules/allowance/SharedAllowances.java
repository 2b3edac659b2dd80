package dev.fencing.sqlrules.allowance;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.SqlSource;
import dev.fencing.sqlrules.result.ResultMerger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Combines the results of SQL texts that share an allowance comment. A {@code fencing:allow-file} comment in a
 * Liquibase changelog or a mapper file is copied to the start of each statement. It is reported as unused once, and
 * only if no statement needs it.
 */
public final class SharedAllowances {

    private SharedAllowances() {}

    /**
     * Concatenates the results, keeping an {@code UnusedAllowance} finding only if no text uses that allowance.
     *
     * @param results one result for each text
     */
    public static CheckResult of(List<SqlSource> texts, List<CheckResult> results) {
        Map<String, Integer> unused = new HashMap<>();
        results.forEach(result -> result.findings().stream()
                .filter(SharedAllowances::isUnused)
                .forEach(finding -> unused.merge(position(finding.path(), finding.start()), 1, Integer::sum)));
        CheckResult all = ResultMerger.all(results);
        if (unused.isEmpty()) {
            return all;
        }
        Map<String, Integer> occurrences = new HashMap<>();
        for (SqlSource text : texts) {
            Set<String> positions = new HashSet<>();
            AllowanceComment.in(text.text())
                    .forEach(comment ->
                            positions.add(position(text.path(), text.text().sourceOffset(comment.start()))));
            positions.forEach(position -> occurrences.merge(position, 1, Integer::sum));
        }
        Set<String> reported = new HashSet<>();
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : all.findings()) {
            String position = position(finding.path(), finding.start());
            boolean unusedEverywhere = unused.getOrDefault(position, 0) >= occurrences.getOrDefault(position, 0);
            if (!isUnused(finding) || (unusedEverywhere && reported.add(position))) {
                findings.add(finding);
            }
        }
        return new CheckResult(findings, all.sites());
    }

    private static boolean isUnused(Finding finding) {
        return finding.rule() == Rule.UnusedAllowance;
    }

    private static String position(String path, int start) {
        return start + " " + path;
    }
}
