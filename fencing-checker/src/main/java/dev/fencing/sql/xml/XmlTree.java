package dev.fencing.sql.xml;

import dev.fencing.sql.SqlText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a tree of elements from the events of the XML parser. */
final class XmlTree {

    private final Deque<Open> open = new ArrayDeque<>();

    XmlTree() {
        open.push(new Open("", Map.of(), new ArrayList<>(), 0));
    }

    /** Starts an element. */
    void open(String name, Map<String, String> attributes, int start) {
        open.push(new Open(name, attributes, new ArrayList<>(), start));
    }

    /** Ends the innermost open element. */
    void close(int end) {
        Open closed = open.pop();
        add(new XmlNode.Element(closed.name, closed.attributes, closed.children, closed.start, end));
    }

    /** Adds the character data between two offsets of the file. */
    void text(String file, int start, int end) {
        add(new XmlNode.Text(XmlReferences.resolved(file, start, end), start));
    }

    /** Adds the CDATA section between two offsets of the file. */
    void cdata(String file, int start, int end) {
        int from = Math.min(end, start + "<![CDATA[".length());
        int to = Math.max(from, end - "]]>".length());
        add(new XmlNode.Text(
                SqlText.builder().append(file.substring(from, to), from).build(), start));
    }

    void comment(String text, int start, int end) {
        add(new XmlNode.Comment(text, start, end));
    }

    private void add(XmlNode node) {
        open.element().children.add(node);
    }

    /** Returns the number of open elements. */
    int depth() {
        return open.size() - 1;
    }

    /** Returns the root element, once it is closed. Comments before it become its first children. */
    Optional<XmlNode.Element> root() {
        List<XmlNode> children = new ArrayList<>();
        for (XmlNode node : open.getLast().children) {
            if (node instanceof XmlNode.Element root) {
                children.addAll(root.children());
                return Optional.of(
                        new XmlNode.Element(root.name(), root.attributes(), children, root.start(), root.end()));
            }
            if (node instanceof XmlNode.Comment) {
                children.add(node);
            }
        }
        return Optional.empty();
    }

    /** An element whose end tag has not been reached. */
    private record Open(String name, Map<String, String> attributes, List<XmlNode> children, int start) {}
}
