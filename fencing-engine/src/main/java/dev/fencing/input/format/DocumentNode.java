package dev.fencing.input.format;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.XmlComments;
import dev.fencing.sql.xml.XmlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node of an XML, YAML or JSON document: {@code <update tableName="stock">} and {@code update: {tableName: stock}}
 * give the same node.
 *
 * @param attributes its XML attributes, or its YAML or JSON entries that have scalar values
 * @param text its text content
 * @param comments the comments before it, converted to SQL comments; for the root, the {@code fencing:allow-file}
 *     comments
 * @param start where it starts in the file
 * @param end where it ends, exclusive
 */
public record DocumentNode(
        String name,
        Map<String, SqlText> attributes,
        List<DocumentNode> children,
        SqlText text,
        SqlText comments,
        int start,
        int end) {

    public DocumentNode {
        attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
        children = List.copyOf(children);
    }

    /** Returns a node that holds only text. */
    public static DocumentNode scalar(String name, SqlText text, SqlText comments) {
        return new DocumentNode(
                name, Map.of(), List.of(), text, comments, text.sourceOffset(0), text.sourceOffset(text.length()));
    }

    public static DocumentNode of(XmlNode.Element root) {
        return of(root, XmlComments.ofFile(root.children()));
    }

    /**
     * Returns a named value of this node, with its source position. It is taken from the attribute with this name
     * (ignoring case), or else from the text of the first child element with this name.
     */
    public Optional<SqlText> sql(String wanted) {
        for (Map.Entry<String, SqlText> attribute : attributes.entrySet()) {
            if (attribute.getKey().equalsIgnoreCase(wanted)) {
                return Optional.of(attribute.getValue());
            }
        }
        for (DocumentNode child : children) {
            if (child.name.equals(wanted)) {
                return Optional.of(child.text);
            }
        }
        return Optional.empty();
    }

    /** Returns the result of {@link #sql} as a string without surrounding whitespace, or empty if it is blank. */
    public Optional<String> value(String wanted) {
        return sql(wanted).map(SqlText::text).map(String::strip).filter(Predicate.not(String::isEmpty));
    }

    public boolean is(String wanted) {
        return value(wanted).filter(value -> value.matches("(?i)true|yes|on|1")).isPresent();
    }

    public boolean isFalse(String wanted) {
        return value(wanted)
                .filter(value -> value.matches("(?i)false|no|off|0"))
                .isPresent();
    }

    public List<DocumentNode> children(String wanted) {
        return children.stream().filter(child -> child.name.equals(wanted)).toList();
    }

    /**
     * Returns this node and every node below it. The recursion is bounded, because the parsers limit the nesting depth.
     */
    public Stream<DocumentNode> descendants() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(DocumentNode::descendants));
    }

    /** Returns a copy of this tree with a function applied to every attribute value and to the text of every node. */
    public DocumentNode map(UnaryOperator<SqlText> function) {
        Map<String, SqlText> mapped = new HashMap<>();
        attributes.forEach((key, value) -> mapped.put(key, function.apply(value)));
        return new DocumentNode(
                name,
                mapped,
                children.stream().map(child -> child.map(function)).toList(),
                function.apply(text),
                comments,
                start,
                end);
    }

    private static DocumentNode of(XmlNode.Element element, SqlText comments) {
        Map<String, SqlText> attributes = new HashMap<>();
        element.attributes()
                .forEach((name, value) -> attributes.put(
                        name, SqlText.builder().appendAt(value, element.start()).build()));
        List<DocumentNode> children = new ArrayList<>();
        for (int i = 0; i < element.children().size(); i++) {
            if (element.children().get(i) instanceof XmlNode.Element child) {
                children.add(of(child, XmlComments.before(element.children(), i)));
            }
        }
        return new DocumentNode(
                element.name(), attributes, children, element.text(), comments, element.start(), element.end());
    }
}
