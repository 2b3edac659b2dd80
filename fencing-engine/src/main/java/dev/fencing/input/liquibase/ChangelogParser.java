package dev.fencing.input.liquibase;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.format.YamlFile;
import dev.fencing.sql.SqlFiles;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses changelogs in XML, YAML, JSON and SQL into the same {@link DocumentNode} tree. Each file is parsed only once.
 */
final class ChangelogParser {

    static final Set<String> EXTENSIONS = Set.of("xml", "yaml", "yml", "json", "sql");

    private static final String ROOT = "databaseChangeLog";

    private final InputLedger ledger;
    private final Map<String, Optional<DocumentNode>> parsed = new HashMap<>();

    ChangelogParser(InputLedger ledger) {
        this.ledger = ledger;
    }

    /**
     * Returns the root node of a changelog. If the file cannot be parsed, records the reason in the ledger and returns
     * empty.
     */
    Optional<DocumentNode> parse(TextFile file) {
        return parsed.computeIfAbsent(file.path(), path -> {
            ledger.analysed(file);
            return read(file);
        });
    }

    private Optional<DocumentNode> read(TextFile file) {
        if (SqlFiles.hasSqlExtension(file.name())) {
            return Optional.of(FormattedSql.read(file, ledger));
        }
        if (file.extension().equals("xml")) {
            return ledger.xml(file)
                    .flatMap(root -> root.name().equals(ROOT) ? Optional.of(DocumentNode.of(root)) : unknown(file));
        }
        if (!EXTENSIONS.contains(file.extension())) {
            return unknown(file);
        }
        try {
            List<DocumentNode> documents = YamlFile.read(file.text(), true);
            if (documents.stream()
                    .anyMatch(document ->
                            document.sql(ROOT).isEmpty() && !document.children().isEmpty())) {
                return unknown(file);
            }
            List<DocumentNode> entries = documents.stream()
                    .flatMap(document -> document.children(ROOT).stream())
                    .flatMap(root -> root.children().stream())
                    .toList();
            return Optional.of(new DocumentNode(
                    ROOT,
                    Map.of(),
                    entries,
                    SqlText.of(""),
                    LineComments.before(file.text(), 0, "#"),
                    0,
                    file.text().length()));
        } catch (SyntaxException e) {
            ledger.corrupt(file, e);
            return Optional.empty();
        }
    }

    private Optional<DocumentNode> unknown(TextFile file) {
        ledger.unread(Region.of(file)
                .unread(
                        UnreadPart.Kind.EXECUTED,
                        "Liquibase runs this file, which is not a changelog in a known format.",
                        "Write it as a changelog in XML, YAML, JSON or SQL."));
        return Optional.empty();
    }
}
