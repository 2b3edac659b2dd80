package dev.fencing.run.check.complete;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.input.Inputs;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.format.LineComments;
import dev.fencing.report.Coverage;
import dev.fencing.report.Coverage.Input;
import dev.fencing.report.Coverage.Kind;
import dev.fencing.report.Coverage.Status;
import dev.fencing.report.GuardStatus;
import dev.fencing.report.Overrides;
import dev.fencing.run.check.read.KotlinFiles;
import dev.fencing.sql.Reading;
import dev.fencing.sql.SqlSource;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarises what a check analysed, excluded and left unread. */
final class InputAccount {

    private final Inputs inputs;
    private final Reading ofStrings;
    private final List<UnreadPart> unread;
    private final List<UnreadPart> toReport;

    /**
     * @param unknownEntities queries that write an entity whose class was not found
     * @param ofStrings how a string in the sources is read, unless its syntax decides
     */
    InputAccount(Inputs inputs, CheckResult analysed, List<SqlSource> unknownEntities, Reading ofStrings) {
        this.ofStrings = ofStrings;
        this.inputs = inputs;
        this.unread = new ArrayList<>(inputs.unread());
        for (SqlSource query : unknownEntities) {
            unread.add(new UnreadPart(
                    UnreadPart.Kind.EXECUTED,
                    query.path(),
                    query.text().sourceOffset(0),
                    query.text().sourceOffset(query.text().length()),
                    "",
                    LineComments.header(inputs.texts().getOrDefault(query.path(), "")),
                    "This query writes an entity whose class was not found.",
                    "Add the folder of the entity's source to the checked files (in Maven, fencing.sources)."));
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

    /** @param unparsedSources the Java files that could not be parsed */
    Coverage coverage(
            CheckResult result,
            List<String> tables,
            Set<String> withoutEpochColumn,
            List<String> unparsedSources,
            List<String> notes,
            Overrides overrides,
            GuardStatus guards,
            boolean lacksClassPath) {
        Set<String> excluded = overrides.excludedPaths();
        Set<String> positions =
                unread.stream().map(part -> part.start() + " " + part.path()).collect(Collectors.toSet());
        Stream<String> unreadFiles = Stream.concat(
                result.findings().stream()
                        .filter(finding -> positions.contains(finding.start() + " " + finding.path()))
                        .map(Finding::path),
                unread.stream().filter(part -> part.kind().isForDatabase()).map(UnreadPart::path));
        // The SQL and Java analyses report what they could not read as findings.
        Stream<Input> inAnalysis = result.findings().stream()
                .filter(finding -> (finding.rule() == Rule.UnreadInput || finding.rule() == Rule.UnparsableSql)
                        && !positions.contains(finding.start() + " " + finding.path()))
                .map(finding -> new Input(finding.path(), Status.UNREAD, finding.message()));
        Stream<Input> included = Stream.of(
                        analysed(),
                        inputs.excluded().entrySet().stream()
                                .map(entry -> new Input(
                                        entry.getKey(),
                                        Status.EXCLUDED,
                                        entry.getValue().reason(),
                                        entry.getValue().wasRead())),
                        unread.stream().map(part -> new Input(part.path(), Status.UNREAD, part.reason())),
                        inAnalysis)
                .flatMap(each -> each)
                .filter(input -> !excluded.contains(input.path()));
        List<Input> statuses = Stream.concat(
                        included,
                        excluded.stream().map(path -> new Input(path, Status.EXCLUDED, "matches an exclude pattern")))
                .distinct()
                .sorted(Comparator.comparing(Input::line))
                .toList();
        return new Coverage(
                tables,
                withoutEpochColumn,
                counts(unparsedSources, excluded),
                files(Stream.concat(unreadFiles, unparsedSources.stream()), excluded),
                List.of(),
                notes,
                statuses,
                sqlFiles(),
                overrides,
                guards,
                lacksClassPath);
    }

    private Set<String> sqlFiles() {
        Stream<SqlSource> texts = Stream.of(
                        MigrationStep.textsOf(inputs.histories()), inputs.scripts().stream(), inputs.undoing().stream())
                .flatMap(each -> each);
        Stream<String> inJava =
                inputs.histories().stream().flatMap(List::stream).flatMap(step -> step.javaFiles().stream());
        return Stream.concat(texts.map(SqlSource::path), inJava).collect(Collectors.toSet());
    }

    /** Returns the analysed files, each with the ways in which its SQL was read. */
    private Stream<Input> analysed() {
        Map<String, Set<String>> readings = new HashMap<>();
        Stream.of(
                        MigrationStep.textsOf(inputs.histories()),
                        inputs.undoing().stream(),
                        inputs.scripts().stream(),
                        inputs.lookedUp().stream(),
                        inputs.statements().stream().flatMap(each -> each.variants().stream()))
                .flatMap(each -> each)
                .forEach(source -> {
                    if (source.dialect() instanceof Reading reading) {
                        readings.computeIfAbsent(source.path(), path -> new TreeSet<>())
                                .add(reading.description());
                    }
                });
        Set<String> ofSources = Set.of(ofStrings.description());
        inputs.sources().forEach(file -> readings.put(file.path(), ofSources));
        return inputs.analysed().stream()
                .map(path ->
                        new Input(path, Status.ANALYSED, String.join("; ", readings.getOrDefault(path, Set.of()))));
    }

    private Map<Kind, Integer> counts(List<String> unparsedSources, Set<String> excluded) {
        Stream<SqlSource> migrations = MigrationStep.textsOf(inputs.histories());
        Stream<SqlSource> scripts = Stream.concat(inputs.scripts().stream(), inputs.undoing().stream());
        List<String> sources =
                inputs.sources().stream().map(file -> file.path()).toList();
        int java = files(sources.stream().filter(path -> !KotlinFiles.isKotlin(path)), excluded);
        return Map.of(
                Kind.MIGRATION, files(migrations.map(SqlSource::path), excluded),
                Kind.SCRIPT, files(scripts.map(SqlSource::path), excluded),
                Kind.MAPPER, files(inputs.mappers().stream(), excluded),
                Kind.JAVA, java - files(unparsedSources.stream(), excluded),
                Kind.KOTLIN, files(sources.stream().filter(KotlinFiles::isKotlin), excluded),
                Kind.OTHER, files(inputs.lookedUp().stream().map(SqlSource::path), excluded));
    }

    private static int files(Stream<String> paths, Set<String> excluded) {
        return (int) paths.filter(path -> !excluded.contains(path)).distinct().count();
    }
}
