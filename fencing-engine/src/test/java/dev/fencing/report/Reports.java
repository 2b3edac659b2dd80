package dev.fencing.report;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.FileRange;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Fix;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.syntax.dialect.DialectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Builds reports for tests: each {@code UPDATE} in a text is a finding and a write. */
final class Reports {

    private Reports() {}

    static Coverage coverage() {
        return new Coverage(
                List.of("inventory"),
                Set.of(),
                Map.of(Coverage.Kind.SCRIPT, 1),
                0,
                List.of(),
                List.of(),
                List.of(),
                Set.of(),
                Overrides.NONE,
                new GuardStatus(List.of(), List.of()),
                false);
    }

    static Report of(String path, String text) {
        return of(Map.of(path, text));
    }

    static Report of(Map<String, String> texts) {
        List<Finding> findings = new ArrayList<>();
        List<WriteSite> sites = new ArrayList<>();
        new TreeMap<>(texts).forEach((path, text) -> {
            for (int at = text.indexOf("UPDATE"); at >= 0; at = text.indexOf("UPDATE", at + 1)) {
                findings.add(finding(Rule.MissingEpochPredicate, path, at, "inventory is written without its epoch")
                        .about(digest(text, at)));
                sites.add(new WriteSite(
                        "inventory", "UPDATE", path, at, WriteSite.Status.VIOLATING, "MissingEpochPredicate"));
            }
        });
        return Report.of(new CheckResult(findings, sites), texts, coverage());
    }

    static Finding finding(Rule rule, String path, int at, String message) {
        return Finding.of(
                rule,
                new FileRange(path, at, at + "UPDATE".length()),
                Optional.of("inventory"),
                message,
                Fix.of("add AND writer_epoch < :epoch"));
    }

    private static StatementDigest digest(String text, int from) {
        int end = text.indexOf(';', from);
        return StatementDigest.of(SqlText.of(text), from, end < 0 ? text.length() : end, DialectNames.named("auto"));
    }
}
