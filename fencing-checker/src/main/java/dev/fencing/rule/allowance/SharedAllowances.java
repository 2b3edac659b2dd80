package dev.fencing.rule.allowance;

import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.result.ResultMerger;
import dev.fencing.sql.SqlSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Puts together the results of texts of which several begin with the same comment: a changelog's or a mapper's
 * allowance for the whole file stands in front of each. It is unused if none of them needs it, and that is said once.
 */
public final class SharedAllowances {

    private SharedAllowances() {}

    /**
     * All results, one after the other.
     *
     * @param results one for each of the texts
     */
    public static CheckResult of(List<SqlSource> texts, List<CheckResult> results) {
        Map<String, Integer> unused = new HashMap<>();
        results.forEach(result -> result.findings().stream()
                .filter(SharedAllowances::isUnused)
                .forEach(finding -> unused.merge(place(finding.path(), finding.start()), 1, Integer::sum)));
        CheckResult all = ResultMerger.all(results);
        if (unused.isEmpty()) {
            return all;
        }
        Map<String, Integer> standing = new HashMap<>();
        for (SqlSource text : texts) {
            Set<String> places = new HashSet<>();
            AllowanceComment.in(text.text().chars())
                    .forEach(c -> places.add(place(text.path(), text.text().sourceOffset(c.start()))));
            places.forEach(place -> standing.merge(place, 1, Integer::sum));
        }
        Set<String> said = new HashSet<>();
        List<Finding> findings = new ArrayList<>();
        for (Finding finding : all.findings()) {
            String place = place(finding.path(), finding.start());
            boolean everywhere = unused.getOrDefault(place, 0) >= standing.getOrDefault(place, 0);
            if (!isUnused(finding) || (everywhere && said.add(place))) {
                findings.add(finding);
            }
        }
        return new CheckResult(findings, all.sites());
    }

    private static boolean isUnused(Finding finding) {
        return finding.rule() == Rule.UnusedAllowance;
    }

    private static String place(String path, int start) {
        return start + " " + path;
    }
}
