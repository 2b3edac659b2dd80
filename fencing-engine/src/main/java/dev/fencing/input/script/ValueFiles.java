package dev.fencing.input.script;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Region;
import dev.fencing.input.format.DialectChoice;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.LineComments;
import dev.fencing.input.format.PropertiesFile;
import dev.fencing.input.format.StatementText;
import dev.fencing.input.format.TemplateGroup;
import dev.fencing.input.format.TextFile;
import dev.fencing.input.format.XmlEntities;
import dev.fencing.input.format.YamlValues;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import dev.fencing.sql.xml.XmlFile;
import dev.fencing.sqlrules.check.UnreadPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds SQL among the named values in properties, YAML, JSON and other XML files, such as Spring bean definitions. */
public final class ValueFiles {

    /**
     * The maximum size, in characters, of a file that is parsed. Parsing takes many times a file's size in memory, so a
     * larger file is recorded as unread and only searched as text.
     */
    private static final int MAX_LENGTH = 16_000_000;

    private ValueFiles() {}

    /**
     * Returns the values in a file that are SQL writes. Each is preceded by the comments directly above it, which may
     * hold a {@code fencing:allow}.
     */
    public static List<SqlSource> statements(TextFile file, InputLedger ledger, DialectChoice dialects) {
        if (file.text().length() > MAX_LENGTH) {
            ledger.unread(Region.of(file)
                    .unread(
                            UnreadPart.Kind.UNKNOWN,
                            String.format(
                                    Locale.ROOT,
                                    "This file exceeds the limit of %,d characters for a data file.",
                                    MAX_LENGTH),
                            "Move its SQL to a smaller file."));
            return List.of();
        }
        Predicate<SqlText> isStatement =
                text -> StatementText.isWrite(ledger.project().filter(file.file(), text), dialects, file.path());

        List<SqlText> texts = switch (file.extension()) {
            case "xml" -> xml(file, ledger, isStatement);
            case "properties" ->
                commented(
                        PropertiesFile.entries(file.text()).stream()
                                .map(Map.Entry::getValue)
                                .toList(),
                        isStatement,
                        value -> LineComments.before(file.text(), value.sourceOffset(0), "#"));
            case "stg" ->
                TemplateGroup.values(file.text()).stream().filter(isStatement).toList();
            default ->
                commented(
                        YamlValues.of(file.text(), (error, from) -> ledger.unparsed(file, from, error)),
                        isStatement,
                        value -> YamlValues.comments(file.text(), value));
        };
        return texts.stream()
                .map(text -> ledger.project().filter(file.file(), text))
                .map(text -> new SqlSource(file.path(), text, dialects.of(file.path(), text)))
                .toList();
    }

    private static List<SqlText> commented(
            List<SqlText> values, Predicate<SqlText> isStatement, UnaryOperator<SqlText> comments) {
        return values.stream()
                .filter(isStatement)
                .map(value -> SqlText.concat(comments.apply(value), value))
                .toList();
    }

    private static List<SqlText> xml(TextFile file, InputLedger ledger, Predicate<SqlText> isStatement) {
        List<SqlText> found = new ArrayList<>();
        try {
            collect(DocumentNode.of(XmlFile.read(XmlEntities.expand(file.text()))), SqlText.of(""), isStatement, found);
        } catch (SyntaxException e) {
            ledger.unparsed(file, 0, e);
        }
        return found;
    }

    /**
     * Collects the SQL in the attributes and text of a node and its descendants. The recursion is bounded by the XML
     * parser's depth limit.
     */
    private static void collect(DocumentNode node, SqlText above, Predicate<SqlText> isStatement, List<SqlText> found) {
        SqlText comments = SqlText.concat(above, node.comments());
        Stream.concat(node.attributes().values().stream(), Stream.of(node.text()))
                .filter(isStatement)
                .forEach(value -> found.add(SqlText.concat(comments, value)));
        node.children().forEach(child -> collect(child, comments, isStatement, found));
    }
}
