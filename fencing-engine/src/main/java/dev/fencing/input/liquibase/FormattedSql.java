package dev.fencing.input.liquibase;

import dev.fencing.input.file.InputLedger;
import dev.fencing.input.format.DocumentNode;
import dev.fencing.input.format.TextFile;
import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses an SQL changelog into the tree that its XML form would give. A file without the {@code --liquibase formatted
 * sql} header is one changeSet.
 *
 * @see <a href="https://docs.liquibase.com/concepts/changelogs/sql-format.html">Liquibase: formatted SQL</a>
 */
public final class FormattedSql {

    private static final SqlText EMPTY = SqlText.of("");
    private static final Pattern HEADER = Pattern.compile("(?i)\\s*+--[ \\t]*+liquibase[ \\t]*+formatted.*+");
    private static final Pattern LINE = Pattern.compile("[^\\r\\n]*+(?:\\r\\n|[\\r\\n])|[^\\r\\n]++");
    private static final Pattern DIRECTIVE = Pattern.compile("(?i)\\s*+--\\s*+([a-z-]++)[ \\t]++([^\\r\\n]*+)\\s*+");
    private static final Pattern CHANGE_SET = Pattern.compile("(\"[^\"]++\"|[^:]++):\\s*+(\"[^\"]++\"|\\S++)");
    private static final Pattern ATTRIBUTE =
            Pattern.compile("\\b([A-Za-z]++):(?:\\s++(?![A-Za-z]++:))?(\"[^\"]*+\"|\\S++)");
    private static final Pattern IGNORE_LINES = Pattern.compile("(?i)--\\s*+ignoreLines:(start|end|\\d{1,9})\\R?");
    private static final Pattern ROLLBACK_BLOCK = Pattern.compile("(?i)\\s*+/\\*\\s*+liquibase\\s*+rollback\\s*+");
    private static final Pattern ALLOWANCE = Pattern.compile("\\s*+--\\s*+fencing:allow\\s");
    private static final Pattern FILE_ALLOWANCE = Pattern.compile("\\s*+(?:--|/\\*)\\s*+fencing:allow-file");

    private final SqlText whole;
    private final List<DocumentNode> entries = new ArrayList<>();
    private final SqlText.Builder fileComments = SqlText.builder();
    private OpenChangeSet current = new OpenChangeSet(Map.of(), EMPTY, 0);

    /**
     * The {@code fencing:allow} comment lines that were just read and are not yet attached to anything. They belong to
     * the next line, which may be SQL or a directive such as {@code --changeset}.
     */
    private SqlText.Builder pending = SqlText.builder();

    private FormattedSql(String text) {
        this.whole = SqlText.of(text);
    }

    /** Whether a file starts with the {@code --liquibase formatted sql} header. */
    public static boolean hasHeader(String text) {
        return HEADER.matcher(text).lookingAt();
    }

    static DocumentNode read(TextFile file, InputLedger ledger) {
        FormattedSql reader = new FormattedSql(file.text());
        Map<String, SqlText> attributes = new HashMap<>();
        Matcher header = HEADER.matcher(file.text());
        if (header.lookingAt()) {
            Optional.ofNullable(attributes(reader.whole.slice(0, header.end())).get("logicalFilePath"))
                    .ifPresent(path -> attributes.put("logicalFilePath", path));
            reader.lines(file, ledger);
        } else {
            reader.entries.add(new DocumentNode(
                    "changeSet",
                    Map.of("id", SqlText.of("raw"), "author", SqlText.of("includeAll")),
                    List.of(DocumentNode.scalar("sql", reader.whole, EMPTY)),
                    EMPTY,
                    EMPTY,
                    0,
                    reader.whole.length()));
        }
        return new DocumentNode(
                "databaseChangeLog",
                attributes,
                reader.entries,
                EMPTY,
                reader.fileComments.build(),
                0,
                reader.whole.length());
    }

    private void lines(TextFile file, InputLedger ledger) {
        int ignored = 0;
        boolean inRollback = false;
        Matcher lines = LINE.matcher(whole.text());
        while (lines.find()) {
            SqlText line = whole.slice(lines.start(), lines.end());
            Matcher ignore = IGNORE_LINES.matcher(line.text());
            String count = ignore.matches() ? ignore.group(1).toLowerCase(Locale.ROOT) : "";
            if (ignored > 0 || count.equals("end")) {
                ignored = count.equals("end") ? 0 : ignored - 1;
            } else if (!count.isEmpty()) {
                ignored = count.equals("start") ? Integer.MAX_VALUE : Integer.parseInt(count);
                ledger.exclude(file.path() + "::ignoreLines", "ignored by Liquibase");
            } else if (inRollback) {
                inRollback = !line.text().stripTrailing().endsWith("*/");
                current.rollback.append(
                        inRollback ? line : line.slice(0, line.text().lastIndexOf("*/")));
            } else if (ROLLBACK_BLOCK.matcher(line.text()).matches()) {
                inRollback = true;
                current.undo(EMPTY);
            } else if (ALLOWANCE.matcher(line.text()).lookingAt()) {
                pending.append(line);
            } else if (current.isPreamble()
                    && FILE_ALLOWANCE.matcher(line.text()).lookingAt()) {
                fileComments.append(line);
            } else if (!directive(line)) {
                current.body.append(takePending()).append(line);
                if (current.isPreamble()
                        && !line.text().isBlank()
                        && !line.text().strip().startsWith("--")) {
                    ledger.exclude(file.path() + "::preamble", "Liquibase ignores text before the first changeSet");
                }
            }
        }
        current.body.append(takePending());
        close(whole.length());
    }

    /**
     * Processes a line if it is a Liquibase directive, such as {@code --changeset ann:1}, and returns whether it was.
     * An ordinary comment such as {@code -- include all rows} is not a directive.
     */
    private boolean directive(SqlText line) {
        Matcher directive = DIRECTIVE.matcher(line.text());
        if (!directive.matches()) {
            return false;
        }
        String name = directive.group(1).toLowerCase(Locale.ROOT);
        SqlText rest = line.slice(directive.start(2), directive.end(2));
        Map<String, SqlText> attributes = attributes(rest);
        Matcher changeSet = CHANGE_SET.matcher(rest.text());
        if (name.equals("changeset") && changeSet.lookingAt()) {
            close(line.sourceOffset(0));
            // Liquibase reads this attribute only in its other formats.
            attributes.remove("runOrder");
            attributes.put("author", unquoted(rest, changeSet, 1));
            attributes.put("id", unquoted(rest, changeSet, 2));
            current = new OpenChangeSet(attributes, takePending(), line.sourceOffset(0));
        } else if (name.equals("rollback") && attributes.containsKey("changeSetId")) {
            current.children.add(node("rollback", attributes, List.of(), line));
        } else if (name.equals("rollback")) {
            current.undo(SqlText.concat(takePending(), rest));
        } else if (name.equals("rollbacksqlfile")) {
            current.children.add(
                    node("rollback", Map.of(), List.of(node("sqlFile", attributes, List.of(), line)), line));
        } else if (name.equals("preconditions")) {
            current.children.add(new DocumentNode(
                    "preConditions",
                    attributes,
                    List.of(),
                    EMPTY,
                    EMPTY,
                    line.sourceOffset(0),
                    line.sourceOffset(line.length())));
        } else if (name.equals("precondition-sql-check")) {
            DocumentNode check =
                    DocumentNode.scalar("sqlCheck", rest.slice(rest.text().indexOf(' ') + 1, rest.length()), EMPTY);
            current.children.add(new DocumentNode(
                    "preConditions", Map.of(), List.of(check), EMPTY, EMPTY, check.start(), check.end()));
        } else if ((name.equals("include") && attributes.containsKey("file"))
                || (name.equals("property") && !attributes.isEmpty())) {
            current.following.add(node(name, attributes, List.of(), line));
        } else if (name.equals("includeall") && attributes.containsKey("path")) {
            current.following.add(node("includeAll", attributes, List.of(), line));
        } else {
            return false;
        }
        return true;
    }

    private DocumentNode node(String name, Map<String, SqlText> attributes, List<DocumentNode> children, SqlText line) {
        return new DocumentNode(
                name,
                attributes,
                children,
                EMPTY,
                takePending(),
                line.sourceOffset(0),
                line.sourceOffset(line.length()));
    }

    private SqlText takePending() {
        SqlText comments = pending.build();
        pending = SqlText.builder();
        return comments;
    }

    private void close(int end) {
        if (!current.isPreamble()) {
            List<DocumentNode> children = new ArrayList<>(current.children);
            children.add(current.sql(current.body, "endDelimiter", "splitStatements", end));
            children.add(new DocumentNode(
                    "rollback",
                    Map.of(),
                    List.of(current.sql(current.rollback, "rollbackEndDelimiter", "rollbackSplitStatements", end)),
                    EMPTY,
                    EMPTY,
                    current.start,
                    end));
            entries.add(new DocumentNode(
                    "changeSet", current.attributes, children, EMPTY, current.comments, current.start, end));
        }
        entries.addAll(current.following);
    }

    private static Map<String, SqlText> attributes(SqlText line) {
        Map<String, SqlText> attributes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Matcher attribute = ATTRIBUTE.matcher(line.text());
        while (attribute.find()) {
            // Liquibase runs a changeSet with a space or a quote after "ignore:".
            if (!attribute.group().matches("(?is)ignore:\\W.*")) {
                attributes.put(attribute.group(1), unquoted(line, attribute, 2));
            }
        }
        return attributes;
    }

    private static SqlText unquoted(SqlText line, Matcher match, int group) {
        int quote = match.group(group).matches("\".*\"") ? 1 : 0;
        return line.slice(match.start(group) + quote, match.end(group) - quote);
    }

    /**
     * Collects the lines of the changeSet that is being parsed. An instance without attributes holds the text before
     * the first changeSet.
     */
    private static final class OpenChangeSet {

        private final Map<String, SqlText> attributes;
        private final SqlText comments;
        private final int start;
        private final SqlText.Builder body = SqlText.builder();
        private final SqlText.Builder rollback = SqlText.builder();
        private final List<DocumentNode> children = new ArrayList<>();
        private final List<DocumentNode> following = new ArrayList<>();

        OpenChangeSet(Map<String, SqlText> attributes, SqlText comments, int start) {
            this.attributes = attributes;
            this.comments = comments;
            this.start = start;
        }

        boolean isPreamble() {
            return attributes.isEmpty();
        }

        void undo(SqlText line) {
            if (rollback.length() > 0) {
                rollback.appendAt("\n", line.sourceOffset(0));
            }
            rollback.append(line);
        }

        DocumentNode sql(SqlText.Builder text, String delimiter, String splits, int end) {
            return new DocumentNode(
                    "sql",
                    Map.of(
                            "endDelimiter",
                            attributes.getOrDefault(delimiter, EMPTY),
                            "stripComments",
                            attributes.getOrDefault("stripComments", SqlText.of("true")),
                            "splitStatements",
                            attributes.getOrDefault(splits, EMPTY)),
                    List.of(),
                    text.build(),
                    EMPTY,
                    start,
                    end);
        }
    }
}
