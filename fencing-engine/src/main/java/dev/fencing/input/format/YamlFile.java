package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.SyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Parses YAML or JSON into {@link DocumentNode}s, with aliases and merge keys resolved. */
public final class YamlFile {

    static final int MAX_DEPTH = 200;

    private static final int MAX_ALIASED_NODES = 1_000_000;
    private static final SqlText EMPTY = SqlText.of("");
    private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");
    private static final Pattern JSON = Pattern.compile("\\s*+[\\[{]");

    private final String text;
    private final SqlText parsed;
    private final YamlPositions positions;
    private final Iterator<Event> events;
    private final boolean hasComments;
    private final boolean omitsNulls;
    private final Map<Anchor, Value> anchors = new HashMap<>();
    private long aliasedNodes;

    /**
     * A parsed YAML value that is not yet attached to a key.
     *
     * @param size the number of nodes in it with aliases expanded, to enforce {@link #MAX_ALIASED_NODES}
     * @param height its nesting depth with aliases expanded, to enforce {@link #MAX_DEPTH}
     */
    private record Value(DocumentNode node, boolean isScalar, long size, int height) {}

    private YamlFile(String text, SqlText parsed, boolean omitsNulls) {
        this.omitsNulls = omitsNulls;
        this.text = text;
        this.parsed = parsed;
        this.positions = new YamlPositions(parsed.text());
        this.events = events(parsed.text()).iterator();
        this.hasComments = text.contains("#") && !JSON.matcher(text).lookingAt();
    }

    /**
     * Parses a YAML file and returns the root node of each document in it (documents are separated by {@code ---}).
     *
     * @param omitsNulls whether a key without a value, or with {@code null}, counts as absent and not as text
     */
    public static List<DocumentNode> read(String text, boolean omitsNulls) throws SyntaxException {
        YamlFile file = new YamlFile(text, FilterTokens.hide(SqlText.of(text)), omitsNulls);
        List<DocumentNode> documents = new ArrayList<>();
        try {
            while (file.events.hasNext()) {
                if (file.events.next() instanceof NodeEvent root) {
                    documents.add(named(file.value(root, 0).node(), "", 0, file.comments(0)));
                }
            }
        } catch (YamlEngineException e) {
            throw syntaxError(e, file.positions, file.parsed);
        }
        return documents;
    }

    static SyntaxException syntaxError(YamlEngineException e, YamlPositions positions, SqlText parsed) {
        if (e instanceof MarkedYamlEngineException marked) {
            return new SyntaxException(
                    String.valueOf(marked.getProblem()).replaceAll("\\s+", " "),
                    parsed.sourceOffset(
                            marked.getProblemMark().map(positions::offset).orElse(0)));
        }
        return new SyntaxException(String.valueOf(e.getMessage()).replaceAll("\\s+", " "), 0);
    }

    static SyntaxException tooDeep(int offset) {
        return new SyntaxException("it is nested more than " + MAX_DEPTH + " levels deep", offset);
    }

    /** Returns the YAML parser's events for a text. Parsing is lazy, so a syntax error is thrown during iteration. */
    static Iterable<Event> events(String text) {
        // The buffer holds the whole text, because with a smaller one the parser takes quadratic time on a long line.
        LoadSettings settings = LoadSettings.builder()
                .setAllowDuplicateKeys(true)
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.max(1_024, text.length()))
                .build();
        // JSON may be indented with tabs, which the YAML parser rejects, so they are replaced with spaces.
        return new Parse(settings).parseString(JSON.matcher(text).lookingAt() ? text.replace('\t', ' ') : text);
    }

    private Value value(Event event, int depth) throws SyntaxException {
        if (event instanceof AliasEvent alias) {
            return aliased(alias, depth);
        }
        Value value;
        if (event instanceof ScalarEvent scalar) {
            SqlText content = FilterTokens.restore(
                    positions.text(scalar, scalar.getStartMark().orElseThrow()).within(parsed));
            int end = parsed.sourceOffset(positions.offset(scalar.getEndMark().orElseThrow()));
            value = new Value(new DocumentNode("", Map.of(), List.of(), content, EMPTY, start(event), end), true, 1, 0);
        } else if (depth >= MAX_DEPTH) {
            throw tooDeep(start(event));
        } else {
            value = collection(event, depth + 1);
        }
        ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor, value));
        return value;
    }

    private Value aliased(AliasEvent alias, int depth) throws SyntaxException {
        Value value = anchors.get(alias.getAlias());
        if (value == null) {
            throw new SyntaxException("the alias *" + alias.getAlias() + " has no anchor before it", start(alias));
        }
        if (depth + value.height() > MAX_DEPTH) {
            throw tooDeep(start(alias));
        }
        aliasedNodes += value.size();
        if (aliasedNodes > MAX_ALIASED_NODES) {
            throw new SyntaxException("its aliases expand to more than " + MAX_ALIASED_NODES + " nodes", start(alias));
        }
        return value;
    }

    private Value collection(Event opening, int depth) throws SyntaxException {
        Map<String, SqlText> attributes = new HashMap<>();
        List<DocumentNode> children = new ArrayList<>();
        List<DocumentNode> merged = new ArrayList<>();
        SqlText.Builder comments = SqlText.builder();
        long size = 1;
        int height = 0;
        int end = start(opening);
        for (Event event = events.next(); !(event instanceof CollectionEndEvent); event = events.next()) {
            Value value = value(event, depth);
            if (opening instanceof MappingStartEvent) {
                String key = value.node().text().text();
                Event content = events.next();
                value = value(content, depth);
                if (omitsNulls
                        && content instanceof ScalarEvent scalar
                        && scalar.isPlain()
                        && NULL.matcher(scalar.getValue()).matches()) {
                    comments.append(comments(start(event)));
                    continue;
                }
                if (key.equals("<<")) {
                    merged.add(value.node());
                } else if (value.isScalar()) {
                    attributes.put(key, value.node().text());
                    comments.append(comments(start(event)));
                } else {
                    children.add(named(value.node(), key, start(event), comments(start(event))));
                }
            } else if (value.isScalar()) {
                children.add(named(value.node(), "", start(event), comments(start(event))));
            } else {
                children.addAll(entries(value.node()));
            }
            size += value.size();
            height = Math.max(height, value.height());
            end = Math.max(end, value.node().end());
        }
        Set<String> keys = new HashSet<>(attributes.keySet());
        children.forEach(child -> keys.add(child.name()));
        merged.forEach(other -> entries(other).stream()
                .filter(entry -> keys.add(entry.name()))
                .forEach(entry -> {
                    if (entry.children().isEmpty() && entry.attributes().isEmpty()) {
                        attributes.put(entry.name(), entry.text());
                    } else {
                        children.add(entry);
                    }
                }));
        return new Value(
                new DocumentNode("", attributes, children, EMPTY, comments.build(), start(opening), end),
                false,
                size,
                height + 1);
    }

    /**
     * Returns the entries of a YAML mapping as nodes. The caller adds the entries of a list item such as {@code -
     * changeSet: …} directly to the list's node, so that a YAML changelog gives the same tree as its XML form.
     */
    private static List<DocumentNode> entries(DocumentNode item) {
        List<DocumentNode> entries = new ArrayList<>(item.children());
        item.attributes().forEach((name, value) -> entries.add(DocumentNode.scalar(name, value, item.comments())));
        return entries;
    }

    private static DocumentNode named(DocumentNode node, String name, int start, SqlText above) {
        SqlText comments = SqlText.concat(above, node.comments());
        return new DocumentNode(
                name, node.attributes(), node.children(), node.text(), comments, start, Math.max(start, node.end()));
    }

    private SqlText comments(int at) {
        return hasComments ? LineComments.before(text, at, "#") : EMPTY;
    }

    private int start(Event event) {
        return parsed.sourceOffset(event.getStartMark().map(positions::offset).orElse(0));
    }
}
