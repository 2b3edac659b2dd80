package dev.fencing.sqlrules.result;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.FixKind;
import dev.fencing.finding.Notation;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sqlrules.message.Messages;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Combines check results. A dynamic mapper statement is checked once for each SQL string (variant) that it can produce,
 * and a problem found in several variants is reported once.
 */
public final class ResultMerger {

    /**
     * If the variants of one write break different rules, only the rule that comes first in this list is reported. A
     * rule that is not listed takes precedence over all listed rules.
     */
    private static final List<Rule> PRECEDENCE = List.of(
            Rule.UnverifiableWrite,
            Rule.UnfencedWrite,
            Rule.IndirectWrite,
            Rule.UnfencedClaim,
            Rule.UnfencedAcknowledgement,
            Rule.MissingEpochPredicate,
            Rule.EpochNotFromClaim,
            Rule.EpochNotAdvanced,
            Rule.EpochReset,
            Rule.UnparsableSql,
            Rule.UnfencedInsert,
            Rule.RevivedJob);

    private ResultMerger() {}

    /**
     * Merges the results of all variants of a mapper statement. Edits are dropped, because an edit of one variant does
     * not apply to the XML.
     */
    public static CheckResult merged(List<CheckResult> variants, Notation notation) {
        CheckResult merged = union(variants, List.of(Rule.UnusedAllowance));
        List<Finding> findings = mostImportant(merged.findings()).stream()
                .map(finding -> affectsEveryVariant(finding, variants) ? finding : forSomeVariants(finding, notation))
                .map(ResultMerger::withBrackets)
                .map(Finding::withoutEdits)
                .toList();
        CheckResult result = new CheckResult(findings, worstStatus(merged.sites()));
        // The incomplete variants are dropped last, because a baseline's fingerprint of another finding includes them.
        return variants.size() > 1 ? withoutIncomplete(result, merged.findings()) : result;
    }

    /** Removes the writes that the database would reject from the result for one of several values of a string. */
    public static CheckResult withoutIncomplete(CheckResult value) {
        return withoutIncomplete(value, value.findings());
    }

    private static CheckResult withoutIncomplete(CheckResult result, List<Finding> ofAllVariants) {
        Set<Integer> incomplete = new HashSet<>();
        ofAllVariants.stream().filter(Messages::isIncomplete).forEach(each -> incomplete.add(each.start()));
        ofAllVariants.stream()
                .filter(each -> each.rule() == Rule.UnparsableSql && !Messages.isIncomplete(each))
                .forEach(each -> incomplete.remove(each.start()));
        return ResultFilters.filter(
                result,
                each -> !Messages.isIncomplete(each),
                site -> !site.note().equals(Rule.UnparsableSql.id()) || !incomplete.contains(site.start()));
    }

    /**
     * Whether every variant of the statement has a finding, under any rule, at the position and table of this finding.
     */
    private static boolean affectsEveryVariant(Finding finding, List<CheckResult> variants) {
        return variants.stream()
                .allMatch(variant -> variant.findings().stream()
                        .anyMatch(each ->
                                each.start() == finding.start() && each.table().equals(finding.table())));
    }

    private static Finding forSomeVariants(Finding finding, Notation notation) {
        return finding.adding(Messages.onlySomeVariants(notation));
    }

    private static Finding withBrackets(Finding finding) {
        return finding.fixKind() != FixKind.ADD_BESIDE_OR
                ? finding
                : finding.advising("Remove any comparison of the epoch from its OR, and put the rest in brackets. "
                        + finding.remedy().orElse(""));
    }

    /**
     * Combines the results and merges equal findings. A finding under one of {@code rules} is kept only if every result
     * has it: for example, an allowance is unused only if no variant uses it.
     */
    private static CheckResult union(List<CheckResult> results, List<Rule> rules) {
        Map<Group, Finding> distinct = new LinkedHashMap<>();
        results.forEach(result ->
                result.findings().forEach(each -> distinct.merge(Group.of(each), each, Finding::alsoCovering)));
        List<Finding> findings = distinct.values().stream()
                .filter(each -> !rules.contains(each.rule()) || isInAll(each, results))
                .toList();
        return new CheckResult(findings, all(results).sites());
    }

    /** Stored fingerprints depend on which variants are merged first, so no text has a part in that. */
    private record Group(Rule rule, String path, int start, int end, Optional<String> table, String variantKey) {

        static Group of(Finding finding) {
            return new Group(
                    finding.rule(),
                    finding.path(),
                    finding.start(),
                    finding.end(),
                    finding.table(),
                    finding.identity().variantKey());
        }
    }

    private static boolean isInAll(Finding finding, List<CheckResult> results) {
        return results.stream()
                .allMatch(result -> result.findings().stream()
                        .anyMatch(each -> each.rule() == finding.rule() && each.start() == finding.start()));
    }

    /**
     * Keeps one finding for each position and table, chosen by {@link #PRECEDENCE}. For example, a variant that omits
     * every {@code <if>} may be invalid SQL. A missing epoch predicate in another variant is then the more useful
     * finding.
     */
    private static List<Finding> mostImportant(List<Finding> findings) {
        Map<String, Finding> byPosition = new LinkedHashMap<>();
        for (Finding finding : findings) {
            byPosition.merge(
                    finding.start() + finding.table().orElse(""),
                    finding,
                    (one, other) -> rank(one) <= rank(other) ? one.alsoCovering(other) : other.alsoCovering(one));
        }
        return List.copyOf(byPosition.values());
    }

    private static int rank(Finding finding) {
        return Messages.isIncomplete(finding) ? PRECEDENCE.size() : PRECEDENCE.indexOf(finding.rule());
    }

    /**
     * Keeps one site for each write, with the worst status among its variants: violating, then allowed, then fenced.
     */
    private static List<WriteSite> worstStatus(List<WriteSite> sites) {
        Map<String, WriteSite> byPosition = new HashMap<>();
        for (WriteSite site : sites) {
            byPosition.merge(
                    site.start() + site.kind() + site.table(),
                    site,
                    (one, other) -> Comparator.comparing(WriteSite::status).compare(one, other) >= 0 ? one : other);
        }
        return List.copyOf(byPosition.values());
    }

    /** Concatenates results. */
    public static CheckResult all(List<CheckResult> results) {
        return new CheckResult(
                results.stream().flatMap(result -> result.findings().stream()).toList(),
                results.stream().flatMap(result -> result.sites().stream()).toList());
    }
}
