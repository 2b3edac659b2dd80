package dev.fencing.database.migrations;

import dev.fencing.database.guards.GuardDialect;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.flyway.FlywayLayout;
import dev.fencing.input.liquibase.RootChangelog;
import dev.fencing.input.liquibase.RootChangelog.Include;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds a changelog to a Liquibase master changelog. It is written in formatted SQL, which masters of every format can
 * include, and has separate changeSets for each database.
 */
public final class LiquibaseTarget implements MigrationTarget {

    private static final String FIRST_LINES = "--liquibase formatted sql\n" + HEADER;

    /** The text before a file name's number, the number, and the separator after it. */
    private static final Pattern NUMBERED = Pattern.compile("(\\D*+)(\\d++(?:[._-]\\d++)*+)([_-]*+).*");

    private final RootChangelog master;

    /** Generated changelogs that the master does not include yet. */
    private final List<RootChangelog> pending;

    /** The master, and the other top-level changelogs that share a file with it and may thus run the new one. */
    private final List<RootChangelog> related;

    private final Path root;

    private LiquibaseTarget(RootChangelog master, List<RootChangelog> pending, List<RootChangelog> related, Path root) {
        this.related = related;
        this.master = master;
        this.pending = pending;
        this.root = root;
    }

    /** Returns a target for each master changelog, except one that only adds to another, as for sample data. */
    public static List<MigrationTarget> find(List<RootChangelog> roots, Path root) {
        Map<Boolean, List<RootChangelog>> byOrigin = roots.stream()
                .collect(Collectors.partitioningBy(each -> !each.configured()
                        && MigrationTarget.withCurrentHeader(each.file().text()).startsWith(FIRST_LINES)));
        List<RootChangelog> masters = byOrigin.getOrDefault(false, List.of());
        return masters.stream()
                .filter(master -> master.includes().stream()
                        .flatMap(include -> include.files().stream())
                        .noneMatch(file -> masters.stream()
                                .anyMatch(other -> other.file().file().equals(file))))
                .<MigrationTarget>map(master -> new LiquibaseTarget(
                        master,
                        byOrigin.getOrDefault(true, List.of()).stream()
                                .filter(each -> each.file()
                                        .file()
                                        .startsWith(folder(master.file().file())))
                                .toList(),
                        masters.stream()
                                .filter(other -> other.equals(master)
                                        || !Collections.disjoint(
                                                other.unlisted().keySet(),
                                                master.unlisted().keySet()))
                                .toList(),
                        root))
                .toList();
    }

    @Override
    public Path path() {
        return master.file().file();
    }

    @Override
    public boolean isConfigured() {
        return master.configured() || master.file().path().endsWith("db/changelog/db.changelog-master.yaml");
    }

    @Override
    public List<List<MigrationStep>> histories() {
        return master.histories().stream()
                .map(history -> Stream.concat(
                                history.stream(), pending.stream().flatMap(each -> each.histories().get(0).stream()))
                        .toList())
                .toList();
    }

    @Override
    public Plan plan(List<PendingChanges> changes, LocalDateTime now) {
        List<Path> toInclude =
                new ArrayList<>(pending.stream().map(each -> each.file().file()).toList());
        Map<Path, String> files = new LinkedHashMap<>();
        if (!changes.stream().allMatch(PendingChanges::isEmpty)) {
            Optional<Include> scanning = master.includes().stream()
                    .reduce((one, next) -> next)
                    .filter(last -> master.endsWithInclude()
                            && last.unconditional()
                            && last.folder().isPresent());
            Path file = scanning.map(include -> lastInScan(include, now)).orElseGet(() -> outsideScans(toInclude, now));
            files.put(file, text(changes));
            if (scanning.isEmpty()) {
                toInclude.add(file);
            }
        }
        return new Plan(files, toInclude.stream().map(this::includeStep).toList());
    }

    /** Returns a name that {@code includeAll}, which sorts names as text, runs last. */
    private Path lastInScan(Include include, LocalDateTime now) {
        if (include.files().isEmpty()) {
            return unused(include.folder().orElseThrow().resolve("fencing.sql"));
        }
        Path last = include.files().get(include.files().size() - 1);
        String next = nameAfter(List.of(last), now);
        return unused(ReportPath.resolve(
                last.resolveSibling(""), next.compareTo(name(last)) > 0 ? next : stem(last) + "_fencing.sql"));
    }

    /** Returns a name beside the included files, in a folder where no {@code includeAll} runs it too early. */
    private Path outsideScans(List<Path> generated, LocalDateTime now) {
        Path masterFolder = folder(path());
        List<Path> earlier = Stream.concat(
                        master.includes().stream().flatMap(include -> include.files().stream()), generated.stream())
                .filter(file -> file.startsWith(masterFolder))
                .filter(file -> master.includes().stream()
                        .noneMatch(include ->
                                include.folder().filter(file::startsWith).isPresent()))
                .toList();
        Path folder = earlier.isEmpty() ? masterFolder : folder(earlier.get(earlier.size() - 1));
        return unused(ReportPath.resolve(
                folder,
                nameAfter(
                        earlier.stream()
                                .filter(file -> folder(file).equals(folder))
                                .toList(),
                        now)));
    }

    private static String nameAfter(List<Path> files, LocalDateTime now) {
        return files.stream()
                .map(file -> NUMBERED.matcher(stem(file)))
                .filter(Matcher::matches)
                .max(Comparator.comparing((Matcher name) -> name.group(2).replace('-', '.'), FlywayLayout::compare))
                .map(name -> name.group(1) + NextVersion.after(name.group(2), now)
                        + (name.group(3).isEmpty() ? "-" : name.group(3)) + "fencing.sql")
                .orElse("fencing.sql");
    }

    private static Path unused(Path wanted) {
        Path file = wanted;
        for (int i = 2; Files.exists(file); i++) {
            file = ReportPath.resolve(wanted.resolveSibling(""), stem(wanted) + "_" + i + ".sql");
        }
        return file;
    }

    /** The number in the ids keeps them unique when the changeSets of several runs are moved into one file. */
    private String text(List<PendingChanges> changes) {
        int number = histories().get(0).size() + 1;
        StringBuilder text = new StringBuilder(FIRST_LINES + oldChangeSets(number));
        for (PendingChanges each : changes) {
            String changeSet =
                    "\n--changeset fencing:" + number + "-%s-" + each.dialect() + " dbms:" + each.dialect() + " %s\n";
            // The drivers of PostgreSQL and H2 split statements themselves, and know where a body ends.
            String delimiter = GuardDialect.named(each.dialect()).delimiter();
            boolean driverSplits = delimiter.equals(";");
            if (!each.countersAlone().isEmpty()) {
                text.append(changeSet.formatted("counter", "splitStatements:" + !driverSplits))
                        .append(each.countersAlone().stripLeading());
            }
            if (!each.tables().isEmpty()) {
                text.append(changeSet.formatted("tables", "splitStatements:" + !driverSplits))
                        .append(each.tablesAlone().stripLeading());
            }
            if (!each.guards().sql().isEmpty()) {
                text.append(changeSet.formatted(
                                "guards", driverSplits ? "splitStatements:false" : "endDelimiter:" + delimiter))
                        .append(each.guardsAlone().stripLeading());
            }
            if (!each.guards().switches().isEmpty()) {
                text.append(changeSet.formatted("mode", "splitStatements:" + !driverSplits))
                        .append(each.guards().switches().stripLeading());
            }
            if (!each.lease().index().isEmpty()) {
                text.append(changeSet.formatted("index", "splitStatements:" + !driverSplits))
                        .append(each.indexAlone().stripLeading());
            }
        }
        return text.toString();
    }

    /** Lists the changeSets that exist now. Any other is new, even if it stands before the generated ones. */
    private String oldChangeSets(int number) {
        String start = "-- fencing:old " + number;
        String lines = related.stream()
                .flatMap(each -> each.unlisted().entrySet().stream())
                .map(file -> start + " " + file.getKey() + " " + String.join(" ", file.getValue()) + "\n")
                .distinct()
                .collect(Collectors.joining());
        return "-- Only the changeSets that are listed here, or in an earlier generated changelog, can be old.\n"
                + (lines.isEmpty() ? start + "\n" : lines);
    }

    private String includeStep(Path file) {
        String name = ReportPath.of(folder(path()), file);
        String where = ReportPath.of(root, path());
        String add = "Add this as the last entry of " + where + ":\n";
        return switch (master.file().extension()) {
            case "xml" ->
                add + "<include file=\"" + name.replace("&", "&amp;") + "\" relativeToChangelogFile=\"true\"/>";
            case "yaml", "yml" -> add + "- include: {file: \"" + name + "\", relativeToChangelogFile: true}";
            case "json" -> add + "{\"include\": {\"file\": \"" + name + "\", \"relativeToChangelogFile\": true}}";
            // Only commercial editions of Liquibase can include a file in an SQL changelog.
            default ->
                "Append " + ReportPath.of(root, file) + ", from its first --changeset line on, to " + where
                        + ". Copy its fencing:old lines to line 2 of that file. Then delete it.";
        };
    }

    private static Path folder(Path file) {
        return file.resolveSibling("");
    }

    private static String name(Path file) {
        return ReportPath.of(file.resolveSibling(""), file);
    }

    private static String stem(Path file) {
        return name(file).replaceFirst("\\.[^.]*$", "");
    }
}
