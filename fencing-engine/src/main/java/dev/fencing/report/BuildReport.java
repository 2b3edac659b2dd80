package dev.fencing.report;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The merged results of the modules of a build, from which all report files are written. */
public record BuildReport(String title, List<ModuleReport> modules) {

    public BuildReport {
        modules = List.copyOf(modules);
    }

    /** Returns the report of a build with one module. */
    public static BuildReport of(Report report, String title) {
        return new BuildReport(title, List.of(ModuleReport.of(title, report, UnaryOperator.identity())));
    }

    /** Returns the result in words: {@code incomplete, 1 module not checked; 2 errors so far}. */
    public String summary() {
        String findings = FindingRow.summary(findings());
        return unchecked().isEmpty()
                ? findings
                : "incomplete, " + CountPhrases.of(unchecked().size(), "module") + " not checked; " + findings
                        + " so far";
    }

    List<ModuleReport> unchecked() {
        return modules.stream().filter(module -> !module.checked()).toList();
    }

    /** Returns the findings by position. One that several modules report is listed once, at its highest severity. */
    List<FindingRow> findings() {
        Set<FindingRow> distinct = new TreeSet<>(FindingRow.BY_POSITION);
        all(ModuleReport::findings).sorted(FindingRow.BY_URGENCY).forEachOrdered(distinct::add);
        return List.copyOf(distinct);
    }

    /** Returns the writes. If several modules read a file, the one with the worst result for a table counts. */
    List<WriteGroup> writes() {
        Set<String> withoutEpochColumn = withoutEpochColumn();
        Map<List<String>, List<WriteGroup>> merged = new HashMap<>();
        for (ModuleReport module : modules) {
            module.writes().stream()
                    .map(group -> withoutEpochColumn.contains(group.table()) ? group.withoutEpochColumn() : group)
                    .collect(Collectors.groupingBy(group -> List.of(group.table(), group.path())))
                    .forEach((key, groups) -> merged.merge(
                            key,
                            groups,
                            (one, other) -> Arrays.compare(worstFirst(one), worstFirst(other)) >= 0 ? one : other));
        }
        return merged.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(WriteGroup::status)
                        .reversed()
                        .thenComparing(WriteGroup::path)
                        .thenComparing(WriteGroup::table))
                .toList();
    }

    Set<String> withoutEpochColumn() {
        return all(ModuleReport::withoutEpochColumn).collect(Collectors.toSet());
    }

    /** Returns the changed severities and the excludes, each with the modules to which it applies. */
    List<String> overrides() {
        Map<String, Set<String>> names = new TreeMap<>();
        modules.forEach(module -> module.overrides()
                .forEach(sentence ->
                        names.computeIfAbsent(sentence, key -> new TreeSet<>()).add(module.name())));
        return names.entrySet().stream()
                .map(each -> each.getKey()
                        + (modules.size() == 1 ? "" : " Applies to: " + String.join(", ", each.getValue()) + "."))
                .toList();
    }

    <T> Stream<T> all(Function<ModuleReport, ? extends Collection<T>> part) {
        return modules.stream().flatMap(module -> part.apply(module).stream());
    }

    private static int[] worstFirst(List<WriteGroup> groups) {
        return Stream.of(WriteStatus.values())
                .sorted(Comparator.reverseOrder())
                .mapToInt(status -> WriteGroup.total(groups, status))
                .toArray();
    }
}
