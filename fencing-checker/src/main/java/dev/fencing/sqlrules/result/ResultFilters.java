package dev.fencing.sqlrules.result;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.WriteSite;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Filters and changes the findings of a result. Its writes stay as they are, unless there is an argument for them. */
public final class ResultFilters {

    private ResultFilters() {}

    public static CheckResult filter(CheckResult result, Predicate<Finding> finding) {
        return new CheckResult(result.findings().stream().filter(finding).toList(), result.sites());
    }

    public static CheckResult filter(CheckResult result, Predicate<Finding> finding, Predicate<WriteSite> site) {
        return new CheckResult(
                result.findings().stream().filter(finding).toList(),
                result.sites().stream().filter(site).toList());
    }

    public static CheckResult map(CheckResult result, UnaryOperator<Finding> finding) {
        return new CheckResult(result.findings().stream().map(finding).toList(), result.sites());
    }

    public static CheckResult map(CheckResult result, UnaryOperator<Finding> finding, UnaryOperator<WriteSite> site) {
        return new CheckResult(
                result.findings().stream().map(finding).toList(),
                result.sites().stream().map(site).toList());
    }
}
