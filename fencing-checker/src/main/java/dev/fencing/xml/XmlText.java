package dev.fencing.xml;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses XML that is embedded in a string: one root element and no document type.
 *
 * <p>Malformed XML is rejected. No external resource is opened, and the time is linear.
 */
public final class XmlText {

    private static final int MAX_DEPTH = 200;
    private static final String NAME = "[\\p{L}_:][\\p{L}\\p{N}_:.-]*+";
    private static final Pattern START = Pattern.compile("<(" + NAME + ")");
    private static final Pattern ATTRIBUTE = Pattern.compile("\\s++(" + NAME + ")\\s*+=\\s*+(\"[^\"<]*+\"|'[^'<]*+')");
    private static final Pattern START_ENDS = Pattern.compile("\\s*+(/?)>");
    private static final Pattern END = Pattern.compile("</(" + NAME + ")\\s*+>");
    private static final Pattern LOOSE_AMPERSAND = Pattern.compile("&(?!#?\\w{1,60};)");

    private final String text;
    private final XmlTree tree = new XmlTree();
    private int at;

    private XmlText(String text) {
        this.text = text;
    }

    /** Returns the root element; empty if the XML is malformed or nested too deeply. */
    public static Optional<XmlNode.Element> read(String text) {
        XmlText parser = new XmlText(text);
        while (parser.at < text.length()) {
            if (!parser.next() || parser.tree.depth() > MAX_DEPTH) {
                return Optional.empty();
            }
        }
        return parser.tree.depth() == 0 ? parser.tree.root() : Optional.empty();
    }

    /** Parses the next node; returns false if it is malformed. */
    private boolean next() {
        if (text.charAt(at) != '<') {
            return characters();
        } else if (text.startsWith("<!--", at)) {
            return comment();
        } else if (text.startsWith("<![CDATA[", at)) {
            return cdata();
        } else if (text.startsWith("</", at)) {
            return end();
        }
        return start();
    }

    private boolean characters() {
        int next = text.indexOf('<', at);
        int end = next < 0 ? text.length() : next;
        boolean malformed = LOOSE_AMPERSAND
                .matcher(text)
                .region(at, end)
                .useTransparentBounds(true)
                .find();
        if (tree.depth() > 0) {
            tree.text(text, at, end);
        } else if (!text.substring(at, end).isBlank()) {
            return false;
        }
        at = end;
        return !malformed;
    }

    private boolean comment() {
        int end = text.indexOf("-->", at + "<!--".length());
        if (end < 0) {
            return false;
        }
        tree.comment(text.substring(at + "<!--".length(), end), at, end + "-->".length());
        at = end + "-->".length();
        return true;
    }

    private boolean cdata() {
        int end = text.indexOf("]]>", at);
        if (end < 0 || tree.depth() == 0) {
            return false;
        }
        tree.cdata(text, at, end + "]]>".length());
        at = end + "]]>".length();
        return true;
    }

    private boolean end() {
        Optional<Matcher> end = consume(END);
        if (end.isEmpty() || !local(end.get().group(1)).equals(tree.name())) {
            return false;
        }
        tree.close(at);
        return true;
    }

    private boolean start() {
        int start = at;
        boolean second = tree.depth() == 0 && tree.root().isPresent();
        Optional<Matcher> name = consume(START);
        if (name.isEmpty() || second) {
            return false;
        }
        Map<String, String> attributes = new HashMap<>();
        for (Optional<Matcher> next = consume(ATTRIBUTE); next.isPresent(); next = consume(ATTRIBUTE)) {
            String value = XmlReferences.resolved(
                            text, next.get().start(2) + 1, next.get().end(2) - 1)
                    .text();
            attributes.put(local(next.get().group(1)), value);
        }
        Optional<Matcher> end = consume(START_ENDS);
        if (end.isEmpty()) {
            return false;
        }
        tree.open(local(name.get().group(1)), attributes, start);
        if (!end.get().group(1).isEmpty()) {
            tree.close(at);
        }
        return true;
    }

    private static String local(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    /** Matches a pattern at the current position and, if it matches, advances past it. */
    private Optional<Matcher> consume(Pattern pattern) {
        Matcher matcher = pattern.matcher(text).region(at, text.length());
        if (!matcher.lookingAt()) {
            return Optional.empty();
        }
        at = matcher.end();
        return Optional.of(matcher);
    }
}
