package dev.fencing.driver;

import dev.fencing.input.Inputs;
import dev.fencing.input.format.LineComments;
import dev.fencing.report.Coverage;
import dev.fencing.rule.CheckResult;
import dev.fencing.rule.Finding;
import dev.fencing.rule.Rule;
import dev.fencing.rule.UnreadPart;
import dev.fencing.sql.Chars;
import dev.fencing.sql.SqlSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up what a check analysed, excluded and left unread. */
final class InputAccount {

    private final Inputs inputs;
    private final List<UnreadPart> unread;
    private final List<UnreadPart> toReport;

    /** @param unknownEntities queries that write an entity whose class was not found */
    InputAccount(Inputs inputs, CheckResult analysed, List<SqlSource> unknownEntities) {
        this.inputs = inputs;
        this.unread = new ArrayList<>(inputs.unread());
        for (SqlSource query : unknownEntities) {
            unread.add(new UnreadPart(
                    UnreadPart.Kind.EXECUTED,
                    query.path(),
                    query.text().sourceOffset(0),
                    query.text().sourceOffset(query.text().length()),
                    "",
                    LineComments.header(inputs.texts().getOrDefault(query.path(), Chars.of(""))),
                    "This query writes an entity whose class was not found.",
                    "Add the folder of the entity's source to fencing.sources."));
        }
        this.toReport = new ArrayList<>(unread);
        Map<String, List<Finding>> byPath = analysed.findings().stream()
                .filter(finding -> finding.rule() != Rule.UnusedAllowance)
                .collect(Collectors.groupingBy(Finding::path));
        inputs.statements().stream()
                .flatMap(statement -> statement.unread().stream())
                .forEach(part -> {
                    unread.add(part);
                    // One statement gives one finding.
                    if (byPath.getOrDefault(part.path(), List.of()).stream()
                            .noneMatch(finding -> finding.start() >= part.start() && finding.start() < part.end())) {
                        toReport.add(part);
                    }
                });
    }

    /** Returns the unread parts that have no finding yet. */
    List<UnreadPart> toReport() {
        return toReport;
    }

    /** @param unparsedSources the number of Java files that could not be parsed */
    Coverage coverage(CheckResult result, List<String> tables, int unparsedSources, List<String> notes) {
        Set<String> positions =
                unread.stream().map(part -> part.start() + " " + part.path()).collect(Collectors.toSet());
        int unreadFiles = (int) Stream.concat(
                        result.findings().stream()
                                .filter(finding -> positions.contains(finding.start() + " " + finding.path()))
                                .map(Finding::path),
                        unread.stream()
                                .filter(part -> part.kind() != UnreadPart.Kind.UNKNOWN)
                                .map(UnreadPart::path))
                .distinct()
                .count();
        // The SQL and Java analyses report what they could not read as findings.
        Stream<String> inAnalysis = result.findings().stream()
                .filter(finding -> (finding.rule() == Rule.UnreadInput || finding.rule() == Rule.UnparsableSql)
                        && !positions.contains(finding.start() + " " + finding.path()))
                .map(finding -> finding.path() + "\tunread\t" + finding.message());
        List<String> statuses = Stream.of(
                        inputs.analysed().stream().map(path -> path + "\tanalysed"),
                        inputs.excluded().entrySet().stream()
                                .map(entry -> entry.getKey() + "\texcluded\t" + entry.getValue()),
                        unread.stream().map(part -> part.path() + "\tunread\t" + part.reason()),
                        inAnalysis)
                .flatMap(lines -> lines)
                .distinct()
                .sorted()
                .toList();
        return new Coverage(
                tables,
                files(inputs.histories().stream().flatMap(List::stream).flatMap(step -> step.texts().stream())),
                inputs.histories().size(),
                files(Stream.concat(inputs.scripts().stream(), inputs.undoing().stream())),
                inputs.mappers(),
                inputs.sources().size() - unparsedSources,
                0,
                unreadFiles + unparsedSources,
                List.of(),
                notes,
                statuses);
    }

    private static int files(Stream<SqlSource> sources) {
        return (int) sources.map(SqlSource::path).distinct().count();
    }
}
