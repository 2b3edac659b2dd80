package dev.fencing.database.histories;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.finding.WriteSite;
import dev.fencing.sql.SqlSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Merges the results of the ways in which a file runs: in several histories, in several orders, or also as a script. A
 * write is old, and an allowance unused, only if that holds in all of them.
 */
final class HistoryResults {

    private record Position(String path, int start, String table) {
        static Position of(Finding finding) {
            return new Position(finding.path(), finding.start(), finding.table().orElse(""));
        }

        static Position of(WriteSite site) {
            return new Position(site.path(), site.start(), site.table());
        }
    }

    /** The files of one check, and the allowances that it has not used. */
    private record Use(Set<String> paths, Set<Position> unused) {}

    private final List<Finding> findings = new ArrayList<>();
    private final List<WriteSite> sites = new ArrayList<>();
    private final Set<List<Object>> reported = new HashSet<>();
    private final List<Use> uses = new ArrayList<>();

    /** @param explain applied to the findings that no earlier result has */
    void add(Stream<SqlSource> texts, CheckResult result, UnaryOperator<Finding> explain) {
        result.findings().stream()
                .filter(finding -> !reported.contains(key(finding)))
                .map(explain)
                .forEach(findings::add);
        result.findings().forEach(finding -> reported.add(key(finding)));
        sites.addAll(result.sites());
        uses.add(new Use(texts.map(SqlSource::path).collect(Collectors.toSet()), unused(result)));
    }

    /**
     * Adds what remains of the findings that old writes would have if they were new. Call it after {@link #add}.
     *
     * @param ifNew the result of a history in which fewer migrations are old
     */
    void addOld(CheckResult ifNew, Function<Finding, Optional<Finding>> remains) {
        Set<Position> known = findings.stream().map(Position::of).collect(Collectors.toSet());
        ifNew.findings().stream()
                .filter(finding -> !known.contains(Position.of(finding)))
                .flatMap(finding -> remains.apply(finding).stream())
                .forEach(findings::add);
        // An allowance that keeps such a finding away is of use.
        uses.add(new Use(ifNew.sites().stream().map(WriteSite::path).collect(Collectors.toSet()), unused(ifNew)));
    }

    CheckResult merged() {
        Set<String> withOld = sites.stream()
                .filter(HistoryResults::isOld)
                .map(WriteSite::path)
                .collect(Collectors.toSet());
        Set<Position> listed = sites.stream()
                .filter(site -> !isOld(site) && withOld.contains(site.path()))
                .map(Position::of)
                .collect(Collectors.toCollection(HashSet::new));
        return new CheckResult(
                findings.stream()
                        .filter(finding -> finding.rule() != Rule.UnusedAllowance || isNeverUsed(finding))
                        .toList(),
                sites.stream()
                        .filter(site -> !isOld(site) || listed.add(Position.of(site)))
                        .toList());
    }

    private boolean isNeverUsed(Finding allowance) {
        return uses.stream()
                .allMatch(use ->
                        !use.paths().contains(allowance.path()) || use.unused().contains(Position.of(allowance)));
    }

    private static Set<Position> unused(CheckResult result) {
        return result.findings().stream()
                .filter(finding -> finding.rule() == Rule.UnusedAllowance)
                .map(Position::of)
                .collect(Collectors.toSet());
    }

    private static boolean isOld(WriteSite site) {
        return site.status() == WriteSite.Status.OLD;
    }

    private static List<Object> key(Finding finding) {
        return List.of(finding.rule(), Position.of(finding));
    }
}
