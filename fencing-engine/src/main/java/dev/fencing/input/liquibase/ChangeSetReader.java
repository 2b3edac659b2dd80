package dev.fencing.input.liquibase;

import dev.fencing.input.earlier.EarlierScripts;
import dev.fencing.input.file.IncludedFiles;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.MigrationStep;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import dev.fencing.sqlrules.earlier.EarlierSplits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Converts the changeSets of one top-level Liquibase changelog, and of the changelogs that it includes, into the SQL
 * that they run.
 */
final class ChangeSetReader {

    private static final SqlText EMPTY = SqlText.of("");

    private final DeploymentContext environment;
    private final IncludedFiles resolver;
    private final InputLedger ledger;
    private final DialectChoice dialects;
    private final List<TextFile> javaSources;

    private final Map<String, List<ChangeSet>> byId = new HashMap<>();
    private final Set<String> files = new HashSet<>();
    private final List<UnreadPart> unread = new ArrayList<>();

    ChangeSetReader(
            DeploymentContext environment,
            IncludedFiles resolver,
            InputLedger ledger,
            DialectChoice dialects,
            List<TextFile> javaSources) {
        this.environment = environment;
        this.resolver = resolver;
        this.ledger = ledger;
        this.dialects = dialects;
        this.javaSources = javaSources;
    }

    List<MigrationStep> steps(List<ChangeSet> changeSets) {
        changeSets.forEach(set -> byId.computeIfAbsent(set.node().value("id").orElse(""), id -> new ArrayList<>())
                .add(set));
        List<MigrationStep> steps = new ArrayList<>();
        for (ChangeSet set : changeSets) {
            if (set.ignored()) {
                ledger.exclude(set.name(), "ignored by Liquibase");
                set.node()
                        .descendants()
                        .forEach(change -> resolve(set, change, "path").ifPresent(file -> {
                            files.add(ledger.path(file));
                            ledger.exclude(ledger.path(file), "ignored by Liquibase");
                        }));
                continue;
            }
            List<String> java = changes(set.node()).stream()
                    .flatMap(change -> javaSource(change).stream())
                    .toList();
            steps.add(new MigrationStep(
                    set.name(),
                    modified(set, forward(set), false),
                    modified(set, rollback(set), true),
                    set.timing(),
                    java,
                    set.node().value("dbms"),
                    !set.node().isFalse("runInTransaction"),
                    Optional.empty()));
        }
        return steps;
    }

    /**
     * Returns the paths of the SQL and CSV files that changes such as {@code <sqlFile>} and {@code <loadData>} refer
     * to.
     */
    Set<String> files() {
        return files;
    }

    List<UnreadPart> unread() {
        return unread;
    }

    /**
     * Returns the changes in a changeSet or rollback. In YAML, they may be under a {@code changes} key or directly in
     * the parent, and {@code sql} and {@code rollback} may be plain strings.
     */
    private static List<DocumentNode> changes(DocumentNode parent) {
        List<DocumentNode> changes = new ArrayList<>();
        for (String name : List.of("sql", "rollback")) {
            Optional.ofNullable(parent.attributes().get(name))
                    .ifPresent(text -> changes.add(
                            DocumentNode.scalar(name, text, name.equals("sql") ? parent.comments() : EMPTY)));
        }
        parent.children()
                .forEach(child -> changes.addAll(child.name().equals("changes") ? changes(child) : List.of(child)));
        return changes;
    }

    private List<SqlSource> forward(ChangeSet set) {
        List<SqlSource> preconditions = new ArrayList<>();
        List<SqlSource> sources = new ArrayList<>();
        for (DocumentNode change : changes(set.node())) {
            if (change.name().equals("preConditions")) {
                change.descendants()
                        .filter(node ->
                                node.name().equals("sqlCheck") || node.name().equals("customPrecondition"))
                        .forEach(check -> preconditions.addAll(sources(set, check, EMPTY)));
            } else {
                // A fencing:allow comment before a changeSet applies only to its first change.
                sources.addAll(
                        sources(set, change, sources.isEmpty() ? set.node().comments() : EMPTY));
            }
        }
        return Stream.concat(preconditions.stream(), sources.stream()).toList();
    }

    private List<SqlSource> rollback(ChangeSet set) {
        List<SqlSource> sources = new ArrayList<>();
        for (DocumentNode block : named(set, "rollback")) {
            if (block.value("changeSetId").isPresent()) {
                referenced(set, block).forEach(other -> sources.addAll(forward(other)));
                continue;
            }
            sources.addAll(sources(set, DocumentNode.scalar("sql", block.text(), EMPTY), block.comments()));
            changes(block)
                    .forEach(change ->
                            sources.addAll(sources(set, change, sources.isEmpty() ? block.comments() : EMPTY)));
        }
        return sources;
    }

    private List<ChangeSet> referenced(ChangeSet set, DocumentNode rollback) {
        String id = rollback.value("changeSetId").orElse("");
        List<ChangeSet> candidates = byId.getOrDefault(id, List.of()).stream()
                .filter(other -> rollback.value("changeSetAuthor")
                        .map(author -> other.id().equalsIgnoreCase(author + ":" + id))
                        .orElse(true))
                .toList();
        if (candidates.isEmpty()) {
            unread.add(set.region(rollback).missing("The changeSet " + id + ", which this rollback runs,"));
        }
        String path = rollback.value("changeSetPath").orElse(set.file().path());
        List<ChangeSet> inFile = candidates.stream()
                .filter(other -> other.file().path().endsWith(path))
                .toList();
        // If no file matches, changeSetPath may be a logicalFilePath instead of a real path, so keep all candidates.
        return inFile.isEmpty() ? candidates : inFile;
    }

    private List<SqlSource> modified(ChangeSet set, List<SqlSource> sources, boolean isRollback) {
        List<SqlSource> modified = sources;
        for (DocumentNode modify : named(set, "modifySql")) {
            if (environment.applies(modify) && (!isRollback || modify.is("applyToRollback"))) {
                try {
                    modified = modified.stream()
                            .map(source -> ModifySql.apply(modify, source))
                            .toList();
                } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                    unread.add(set.region(modify)
                            .unread(
                                    UnreadPart.Kind.EXECUTED,
                                    "This modifySql cannot be applied: " + e.getMessage() + ".",
                                    "Correct it, or write the final SQL in an sql change."));
                }
            }
        }
        return modified;
    }

    private static List<DocumentNode> named(ChangeSet set, String name) {
        return changes(set.node()).stream()
                .filter(node -> node.name().equals(name))
                .toList();
    }

    private List<SqlSource> sources(ChangeSet set, DocumentNode change, SqlText above) {
        SqlText comments = SqlText.concat(above, change.comments());
        if (SqlChanges.containsSql(change)) {
            if (change.value("path").isEmpty()) {
                return text(set, change, set.file(), SqlChanges.body(change), set.fileComments(), comments);
            }
            return load(set, change, "path")
                    .map(file -> text(
                            set,
                            change,
                            file,
                            ledger.project().filter(file.file(), SqlText.of(file.text())),
                            EMPTY,
                            EMPTY))
                    .orElse(List.of());
        }
        Optional<List<SqlText>> statements = LoadData.isLoadData(change)
                ? Optional.of(List.of(LoadData.keepingPlaceholders(change, load(set, change, "file"), unread::add)))
                : LiquibaseSql.keepingPlaceholders(change, set.quoting());
        if (statements.isEmpty()) {
            if (javaSource(change).isEmpty()) {
                unread.add(UnknownChanges.describe(set, change));
            }
            return List.of();
        }
        // Liquibase's <addColumn> with a value becomes two statements, ALTER TABLE and UPDATE. A fencing:allow comment
        // on the change is meant for the UPDATE, so the comments are attached to that statement.
        Predicate<SqlText> updates = text -> text.text().startsWith("UPDATE ");
        boolean anyUpdates = statements.get().stream().anyMatch(updates);
        List<SqlSource> sources = new ArrayList<>();
        for (SqlText text : statements.get()) {
            boolean commented = anyUpdates ? updates.test(text) : sources.isEmpty();
            sources.add(new SqlSource(
                    set.file().path(),
                    join(
                            set.fileComments(),
                            commented ? comments : EMPTY,
                            set.properties().expand(text)),
                    dialect(set, change, set.file(), text)));
        }
        return sources;
    }

    private List<SqlSource> text(
            ChangeSet set, DocumentNode change, TextFile file, SqlText body, SqlText fileComments, SqlText comments) {
        SqlText text = set.properties().expand(SqlChanges.statement(change, body));
        String delimiter = change.value("endDelimiter").orElse(";");
        List<SqlText> parts = Delimiters.split(text, delimiter, !change.isFalse("splitStatements"));
        Dialect chosen = dialect(set, change, file, text);
        Dialect dialect = EarlierSplits.addTo(
                chosen,
                () -> EarlierScripts.ofLiquibase(text, Delimiters.end(delimiter), parts, chosen)
                        .map(part -> new SqlSource(file.path(), part, chosen)));
        SqlText header = LineComments.before(text.text(), 0, "--").within(text);
        List<SqlSource> sources = new ArrayList<>();
        for (SqlText part : parts) {
            sources.add(new SqlSource(
                    file.path(), join(fileComments, sources.isEmpty() ? comments : header, part), dialect));
        }
        return sources;
    }

    private static SqlText join(SqlText fileComments, SqlText comments, SqlText text) {
        // With no comments to prepend, return the text itself, which avoids copying a large SQL file.
        SqlText above = SqlText.concat(fileComments, comments);
        return above.length() == 0 ? text : SqlText.concat(above, text);
    }

    private Dialect dialect(ChangeSet set, DocumentNode change, TextFile file, SqlText text) {
        boolean splitsAtMarkers = !change.isFalse("splitStatements")
                && change.value("endDelimiter").orElse("").isBlank();
        return dialects.of(
                change.value("dbms")
                        .or(() -> set.node().value("dbms"))
                        .filter(dbms -> dbms.matches("\\w+"))
                        .map(dbms -> dbms + ".sql")
                        .orElse(file.path()),
                text,
                new ScriptRunner(change.is("stripComments"), splitsAtMarkers));
    }

    private Optional<TextFile> load(ChangeSet set, DocumentNode change, String attribute) {
        Optional<Path> path = resolve(set, change, attribute);
        if (path.isEmpty()) {
            unread.add(set.region(change)
                    .missing("The file " + change.value(attribute).orElse("")));
        }
        Optional<TextFile> file = path.flatMap(found -> ledger.load(found, change.value("encoding")));
        file.ifPresent(found -> {
            ledger.analysed(found);
            files.add(found.path());
        });
        return file;
    }

    private Optional<Path> resolve(ChangeSet set, DocumentNode change, String attribute) {
        return resolver
                .referenced(set.file(), change.value(attribute).orElse(""), change.is("relativeToChangelogFile"))
                .stream()
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Returns the path of the Java file that implements a {@code customChange}. The Java analysis checks that file. */
    private Optional<String> javaSource(DocumentNode change) {
        return UnknownChanges.className(change)
                .map(name -> "/" + name.replaceFirst("\\$.*", "").replace('.', '/') + ".java")
                .flatMap(ending -> javaSources.stream()
                        .map(TextFile::path)
                        .filter(path -> ("/" + path).endsWith(ending))
                        .findFirst());
    }
}
