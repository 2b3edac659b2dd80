package dev.fencing.sql.xml;

import com.ctc.wstx.api.WstxInputProperties;
import com.ctc.wstx.stax.WstxInputFactory;
import dev.fencing.sql.SqlText;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import org.codehaus.stax2.XMLInputFactory2;
import org.codehaus.stax2.XMLStreamReader2;

/**
 * Parses an XML file into elements, keeping the source position of their text.
 *
 * <p>It opens no other file, whether a DTD or an external entity.
 */
public final class XmlFile {

    private static final int MAX_DEPTH = 200;

    private static final Set<Integer> MARKUP = Set.of(
            XMLStreamConstants.START_ELEMENT,
            XMLStreamConstants.END_ELEMENT,
            XMLStreamConstants.COMMENT,
            XMLStreamConstants.PROCESSING_INSTRUCTION);

    private XmlFile() {}

    /** Parses XML text and returns its root element. The caller may already have expanded entities in the text. */
    public static XmlNode.Element read(SqlText expanded) throws SyntaxException {
        String text = expanded.text();
        try {
            XmlNode.Element root =
                    root((XMLStreamReader2) factory().createXMLStreamReader(new StringReader(text)), text);
            return text.contains("<!ENTITY") ? within(root, expanded) : root;
        } catch (XMLStreamException e) {
            int offset = e.getLocation() == null ? 0 : e.getLocation().getCharacterOffset();
            String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new SyntaxException(
                    message.strip(), expanded.sourceOffset(Math.max(0, Math.min(offset, text.length()))));
        }
    }

    /**
     * Returns a copy of an element whose positions refer to the original file. The XML parser's positions refer to the
     * text after entities were expanded, which has a different length.
     */
    private static XmlNode.Element within(XmlNode.Element element, SqlText expanded) {
        List<XmlNode> children = new ArrayList<>();
        for (XmlNode child : element.children()) {
            int start = expanded.sourceOffset(child.start());
            if (child instanceof XmlNode.Element inner) {
                children.add(within(inner, expanded));
            } else if (child instanceof XmlNode.Text text) {
                children.add(new XmlNode.Text(text.text().within(expanded), start));
            } else if (child instanceof XmlNode.Comment comment) {
                children.add(new XmlNode.Comment(comment.text(), start, expanded.sourceOffset(comment.end())));
            }
        }
        return new XmlNode.Element(
                element.name(),
                element.attributes(),
                children,
                expanded.sourceOffset(element.start()),
                expanded.sourceOffset(element.end()));
    }

    private static XMLInputFactory factory() {
        WstxInputFactory factory = new WstxInputFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, false);
        factory.setProperty(XMLInputFactory2.P_REPORT_CDATA, true);
        factory.setProperty(XMLInputFactory2.P_LAZY_PARSING, false);
        factory.setProperty(WstxInputProperties.P_NORMALIZE_LFS, false);
        factory.setProperty(WstxInputProperties.P_MAX_ELEMENT_DEPTH, MAX_DEPTH);
        return factory;
    }

    private static XmlNode.Element root(XMLStreamReader2 reader, String text)
            throws XMLStreamException, SyntaxException {
        XmlTree tree = new XmlTree();
        int afterMarkup = 0;
        while (reader.hasNext()) {
            int event = reader.next();
            if (!MARKUP.contains(event)) {
                continue;
            }
            int start = (int) reader.getLocationInfo().getStartingCharOffset();
            int end = (int) reader.getLocationInfo().getEndingCharOffset();
            if (tree.depth() > 0) {
                characters(tree, text, afterMarkup, start);
            }
            afterMarkup = end;
            switch (event) {
                case XMLStreamConstants.START_ELEMENT -> tree.open(reader.getLocalName(), attributes(reader), start);
                case XMLStreamConstants.END_ELEMENT -> tree.close(end);
                case XMLStreamConstants.COMMENT -> tree.comment(reader.getText(), start, end);
                default -> {
                    // A processing instruction holds no SQL.
                }
            }
        }
        return tree.root().orElseThrow(() -> new SyntaxException("It has no root element", 0));
    }

    /**
     * Adds the text and CDATA sections between two XML tags or comments to the tree. They are copied directly from the
     * file, because the XML parser reports text in pieces that end wherever its buffer ends.
     */
    private static void characters(XmlTree tree, String text, int from, int to) {
        int at = from;
        while (at < to) {
            boolean isCdata = text.charAt(at) == '<';
            int end = isCdata ? text.indexOf("]]>", at) + "]]>".length() : text.indexOf('<', at);
            if (end <= at) {
                throw new IllegalStateException("The XML parser reported markup at a wrong position: " + to);
            }
            if (isCdata) {
                tree.cdata(text, at, end);
            } else {
                tree.text(text, at, end);
            }
            at = end;
        }
    }

    private static Map<String, String> attributes(XMLStreamReader2 reader) {
        Map<String, String> attributes = new HashMap<>();
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            attributes.put(reader.getAttributeLocalName(i), reader.getAttributeValue(i));
        }
        return attributes;
    }
}
