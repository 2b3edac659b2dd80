package dev.fencing.input.liquibase;

import dev.fencing.input.config.Settings;
import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.file.Region;
import dev.fencing.input.file.ReportPath;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.PropertiesFile;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the changeSets of one top-level Liquibase changelog, following its {@code include} and {@code includeAll}
 * entries.
 */
final class ChangelogWalk {

    private record Visit(String path, ChangelogProperties.State state, boolean ignored, Optional<String> logicalPath) {}

    private record Content(
            String name, int start, Optional<String> logicalPath, boolean ignored, List<String> values) {}

    private static final int MAX_DEPTH = 200;

    /** Templates that include each other twice would otherwise be read an exponential number of times. */
    private static final int MAX_REPEATED_INCLUDES = 2_000;

    private final InputLedger ledger;
    private final ChangelogParser parser;
    private final IncludedFiles resolver;
    private final DeploymentContext environment;
    private final List<ChangeSet> changeSets = new ArrayList<>();

    /** Maps the path of each visited changelog to whether every include that led to it had {@code ignore="true"}. */
    private final Map<String, Boolean> visited = new HashMap<>();

    /** Each changelog with everything that its changeSets can depend on. Reading it so again would add nothing. */
    private final Set<Visit> visits = new HashSet<>();

    /** The changelogs that are being read. An include of one of them is a cycle. */
    private final Set<String> open = new HashSet<>();

    private final Set<Content> distinctChangeSets = new HashSet<>();

    /**
     * The parts of the changelogs that could not be analysed. They are not reported yet: another changelog may turn out
     * to include this one and define its missing properties, and this result is then discarded.
     */
    private final List<UnreadPart> unread = new ArrayList<>();

    private final List<RootChangelog.Include> rootIncludes = new ArrayList<>();
    private boolean rootEndsWithInclude;

    /**
     * A changelog file with the state that it inherits from the includes that lead to it, such as {@code ignore="true"}
     * and the nesting depth.
     */
    private record Scope(
            TextFile file,
            SqlText comments,
            boolean ignored,
            boolean ordered,
            int depth,
            ObjectQuoting quoting,
            Optional<String> logicalPath,
            boolean firstInclude) {

        Region region(DocumentNode node) {
            return new Region(file, node.start(), node.end(), SqlText.concat(comments, node.comments()));
        }
    }

    ChangelogWalk(
            TextFile root,
            Settings settings,
            DeploymentContext environment,
            ChangelogParser parser,
            IncludedFiles resolver,
            InputLedger ledger) {
        this.ledger = ledger;
        this.parser = parser;
        this.resolver = resolver;
        this.environment = environment;
        visit(root, new ChangelogProperties(settings), false, true, 0, Optional.empty());
    }

    /** Returns the changeSets in execution order. */
    List<ChangeSet> changeSets() {
        return changeSets.stream()
                .sorted(Comparator.comparingInt(ChangeSet::runOrder))
                .toList();
    }

    Set<String> changelogs() {
        return visited.keySet();
    }

    RootChangelog describe(
            TextFile root, boolean configured, List<List<MigrationStep>> histories, Map<String, Set<String>> unlisted) {
        return new RootChangelog(root, configured, histories, unlisted, List.copyOf(rootIncludes), rootEndsWithInclude);
    }

    List<UnreadPart> unread() {
        return unread;
    }

    /** Reads a changelog, also if it has been included before with other properties, as a template is. */
    private void visit(
            TextFile file,
            ChangelogProperties properties,
            boolean ignored,
            boolean ordered,
            int depth,
            Optional<String> logicalPath) {
        if (open.contains(file.path())
                || !visits.add(new Visit(file.path(), properties.state(), ignored, logicalPath))) {
            return;
        }
        boolean first = visited.getOrDefault(file.path(), true);
        visited.merge(file.path(), ignored, Boolean::logicalAnd);
        open.add(file.path());
        parser.parse(file).ifPresent(root -> {
            ObjectQuoting quoting = ObjectQuoting.of(root, ObjectQuoting.LEGACY);
            Optional<String> path = logicalPath(root, properties).or(() -> logicalPath);
            entries(root, new Scope(file, root.comments(), ignored, ordered, depth, quoting, path, first), properties);
        });
        open.remove(file.path());
    }

    private static Optional<String> logicalPath(DocumentNode node, ChangelogProperties properties) {
        return node.value("logicalFilePath")
                .map(path -> properties.expand(SqlText.of(path)).text().replace('\\', '/'))
                .map(path -> path.replaceFirst("^(?:classpath:)?(?:\\.?/)*+", ""));
    }

    private void entries(DocumentNode parent, Scope scope, ChangelogProperties inherited) {
        ChangelogProperties properties = inherited;
        for (DocumentNode written : parent.children()) {
            DocumentNode node = written.map(
                            text -> ledger.project().filter(scope.file().file(), text))
                    .map(properties::expand);
            switch (node.name()) {
                case "changeSet" -> add(node, scope, properties);
                case "include" ->
                    include(
                            node,
                            scope,
                            properties,
                            resolve(node, "file", scope).stream()
                                    .filter(Files::isRegularFile)
                                    .limit(1)
                                    .toList());
                case "includeAll" -> include(node, scope, properties, folder(node, scope));
                case "modifyChangeSets" -> entries(written, scope, properties);
                case "property" -> properties = property(node, scope, properties);
                case "preConditions" ->
                    add(
                            new DocumentNode(
                                    "changeSet",
                                    Map.of("runAlways", SqlText.of("true")),
                                    List.of(node),
                                    SqlText.of(""),
                                    SqlText.of(""),
                                    node.start(),
                                    node.end()),
                            scope,
                            properties);
                case "removeChangeSetProperty" ->
                    ledger.exclude(scope.file().path() + "::" + node.name(), "affects only the order of columns");
                default -> {
                    // In YAML, plain attributes such as logicalFilePath are list entries too, so an unknown entry is
                    // reported only if it has nested content or may hold SQL.
                    if (!node.children().isEmpty()
                            || !node.attributes().isEmpty()
                            || StatementText.mayWrite(node.text().text())) {
                        unread.add(scope.region(node)
                                .unread(
                                        UnreadPart.Kind.EXECUTED,
                                        "The changelog entry " + node.name() + " is unknown.",
                                        "Check its spelling and indentation."));
                    }
                }
            }
        }
    }

    private void add(DocumentNode node, Scope scope, ChangelogProperties properties) {
        rootEndsWithInclude &= scope.depth() > 0;
        ChangeSet set = new ChangeSet(
                scope.file(),
                node,
                scope.comments(),
                properties,
                scope.ignored() || node.is("ignore"),
                scope.ordered(),
                ObjectQuoting.of(node, scope.quoting()),
                logicalPath(node, properties).or(scope::logicalPath),
                changeSets.size(),
                scope.firstInclude());
        // A changeSet that a second include repeats without any difference runs once.
        List<String> values = node.descendants()
                .flatMap(each -> Stream.concat(each.attributes().values().stream(), Stream.of(each.text())))
                .map(SqlText::text)
                .toList();
        if (distinctChangeSets.add(new Content(set.name(), node.start(), set.logicalPath(), set.ignored(), values))) {
            changeSets.add(set);
        }
    }

    private void include(DocumentNode node, Scope scope, ChangelogProperties properties, List<Path> targets) {
        boolean ignored = scope.ignored() || node.is("ignore");
        String key = node.name().equals("include") ? "file" : "path";
        String name = node.value(key).orElse("");
        if (scope.depth() >= MAX_DEPTH || visits.size() - visited.size() > MAX_REPEATED_INCLUDES) {
            unread.add(scope.region(node)
                    .unread(
                            UnreadPart.Kind.EXECUTED,
                            scope.depth() >= MAX_DEPTH
                                    ? "This include is nested more than " + MAX_DEPTH + " levels deep."
                                    : "Changelogs are included again more than " + MAX_REPEATED_INCLUDES + " times.",
                            "Include the file from the master changelog."));
            return;
        }
        if (targets.isEmpty()
                && (key.equals("file") || resolve(node, key, scope).isEmpty())) {
            if (ignored
                    || (!name.contains("${")
                            && (node.isFalse("errorIfMissing") || node.isFalse("errorIfMissingOrEmpty")))) {
                ledger.exclude(scope.file().path() + "::" + name, "an optional or ignored include that does not exist");
            } else {
                unread.add(scope.region(node).missing("The included changelog " + name));
            }
        }
        boolean ordered = scope.ordered() && node.value("resourceComparator").isEmpty();
        if (scope.depth() == 0 && !ignored) {
            recordRootInclude(node, scope, targets);
        }
        targets.forEach(target -> ledger.load(target)
                .ifPresent(file ->
                        visit(file, properties, ignored, ordered, scope.depth() + 1, logicalPath(node, properties))));
    }

    private void recordRootInclude(DocumentNode node, Scope scope, List<Path> targets) {
        boolean selectsSql =
                ".sql".endsWith(node.value("endsWithFilter").orElse("").toLowerCase(Locale.ROOT));
        rootIncludes.add(new RootChangelog.Include(
                targets,
                resolve(node, "path", scope).stream().filter(any -> selectsSql).findFirst(),
                Stream.of("context", "contextFilter", "labels", "filter", "resourceFilter", "resourceComparator")
                        .allMatch(name -> node.value(name).isEmpty())));
        rootEndsWithInclude = true;
    }

    private List<Path> folder(DocumentNode node, Scope scope) {
        String ending = node.value("endsWithFilter").orElse("").toLowerCase(Locale.ROOT);
        Map<String, Path> sorted = new TreeMap<>();
        for (Path folder : resolve(node, "path", scope)) {
            for (Path file : FileTree.of(new Location(folder, true), ledger)) {
                String name = ReportPath.of(folder, file);
                String extension = TextFile.extension(name);
                int depth = folder.relativize(file).getNameCount();
                if ((ChangelogParser.EXTENSIONS.contains(extension) || extension.equals("groovy"))
                        && name.toLowerCase(Locale.ROOT).endsWith(ending)
                        && depth >= number(node, "minDepth", 0)
                        && depth <= number(node, "maxDepth", Integer.MAX_VALUE)) {
                    sorted.put(name + '\0' + folder, file);
                } else {
                    ledger.exclude(ledger.path(file), "not selected by includeAll");
                }
            }
        }
        return List.copyOf(sorted.values());
    }

    private static int number(DocumentNode node, String name, int otherwise) {
        return node.value(name)
                .filter(value -> value.matches("\\d{1,9}"))
                .map(Integer::parseInt)
                .orElse(otherwise);
    }

    /**
     * Applies a {@code <property>} entry, which defines one property or loads a file of them. A missing file is not
     * reported here: its properties stay unknown, and that is reported where the SQL depends on them.
     */
    private ChangelogProperties property(DocumentNode node, Scope scope, ChangelogProperties before) {
        Map<String, String> values = new LinkedHashMap<>();
        node.value("name")
                .ifPresent(name ->
                        values.put(name, node.sql("value").map(SqlText::text).orElse("")));
        resolve(node, "file", scope).stream()
                .findFirst()
                .flatMap(path -> ledger.load(path, StandardCharsets.ISO_8859_1))
                .ifPresent(file -> {
                    ledger.analysedSettings(file);
                    PropertiesFile.entries(file.text())
                            .forEach(entry -> values.put(
                                    entry.getKey(),
                                    before.expand(ledger.project().filter(file.file(), entry.getValue()))
                                            .text()));
                });
        ChangelogProperties properties = before;
        for (Map.Entry<String, String> value : values.entrySet()) {
            properties = properties.define(
                    value.getKey(), value.getValue(), !node.isFalse("global"), environment.applies(node));
        }
        return properties;
    }

    private List<Path> resolve(DocumentNode node, String attribute, Scope scope) {
        return resolver.referenced(scope.file(), node.value(attribute).orElse(""), node.is("relativeToChangelogFile"));
    }
}
