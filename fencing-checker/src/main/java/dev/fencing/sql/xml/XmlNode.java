package dev.fencing.sql.xml;

import dev.fencing.sql.SqlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node of an XML file, with its source position. */
public sealed interface XmlNode {

    /** Returns the start offset in the file, in UTF-16 units from 0. */
    int start();

    /**
     * An element.
     *
     * @param name the name without its namespace prefix
     */
    record Element(String name, Map<String, String> attributes, List<XmlNode> children, int start, int end)
            implements XmlNode {

        public Element {
            attributes = Map.copyOf(attributes);
            children = List.copyOf(children);
        }

        public Optional<String> attribute(String wanted) {
            return Optional.ofNullable(attributes.get(wanted));
        }

        public List<Element> elements() {
            return children.stream()
                    .filter(Element.class::isInstance)
                    .map(Element.class::cast)
                    .toList();
        }

        /** Returns the first child element with this name. */
        public Optional<Element> child(String wanted) {
            return elements().stream()
                    .filter(each -> each.name().equals(wanted))
                    .findFirst();
        }

        /** Returns the element's own text, without that of child elements. */
        public SqlText text() {
            SqlText.Builder text = SqlText.builder();
            for (XmlNode child : children) {
                if (child instanceof Text piece) {
                    text.append(piece.text());
                }
            }
            return text.build();
        }
    }

    /** Character data with references resolved. An undeclared entity becomes a hole. */
    record Text(SqlText text, int start) implements XmlNode {}

    /** A comment, without its delimiters. */
    record Comment(String text, int start, int end) implements XmlNode {}
}
