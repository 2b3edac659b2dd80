package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Translates iBATIS 2 {@code <sqlMap>} files to the syntax of its successor, MyBatis: {@code #sku:VARCHAR#} becomes
 * {@code #{sku}}, and {@code <isNotNull prepend="AND" property="sku">} becomes an {@code <if>}.
 */
public final class SqlMaps {

    private static final Pattern VALUE = Pattern.compile("#([\\w.\\[\\]]{1,200})(?::[^#\\n]{0,200})?#");
    private static final Pattern TEXT = Pattern.compile("\\$([\\w.\\[\\]]{1,200})\\$");
    private static final Pattern ESCAPED_MARK = Pattern.compile("##|\\$\\$");

    /** Maps each conditional tag to its negation. */
    private static final Map<String, String> OPPOSITES = Map.of(
            "isNull", "isNotNull",
            "isEmpty", "isNotEmpty",
            "isNotEqual", "isEqual",
            "isLessEqual", "isGreaterThan",
            "isLessThan", "isGreaterEqual",
            "isNotPropertyAvailable", "isPropertyAvailable",
            "isNotParameterPresent", "isParameterPresent");

    private SqlMaps() {}

    /** Converts the root element of a file to a MyBatis mapper. */
    public static Element asMapper(Element root) {
        return new Element("mapper", root.attributes(), toMyBatis(root.children()), root.start(), root.end());
    }

    private static List<XmlNode> toMyBatis(List<XmlNode> children) {
        List<XmlNode> all = new ArrayList<>();
        for (XmlNode child : children) {
            if (child instanceof XmlNode.Text text) {
                all.add(new XmlNode.Text(parameters(text.text()), text.start()));
            } else if (child instanceof Element element) {
                all.add(toMyBatis(element));
            } else {
                all.add(child);
            }
        }
        return all;
    }

    private static SqlText parameters(SqlText text) {
        return text.replace(VALUE, match -> Optional.of("#{" + match.group(1) + "}"))
                .replace(TEXT, match -> Optional.of("${" + match.group(1) + "}"))
                .replace(ESCAPED_MARK, match -> Optional.of(match.group().substring(1)));
    }

    private static Element toMyBatis(Element element) {
        List<XmlNode> body = toMyBatis(element.children());
        if (element.name().equals("dynamic")) {
            return trimmed(element, body);
        }
        if (element.name().equals("iterate")) {
            String separator = element.attribute("conjunction").orElse("");
            Element each = new Element("foreach", Map.of("separator", separator), body, element.start(), element.end());
            return trimmed(element, List.of(each));
        }
        if (OPPOSITES.containsKey(element.name()) || OPPOSITES.containsValue(element.name())) {
            return new Element(
                    "if",
                    Map.of("test", test(element)),
                    List.of(trimmed(element, body)),
                    element.start(),
                    element.end());
        }
        return new Element(element.name(), element.attributes(), body, element.start(), element.end());
    }

    /**
     * Converts the {@code prepend}, {@code open} and {@code close} attributes to a {@code <trim>}. In {@code <dynamic
     * prepend="WHERE">}, or with {@code removeFirstPrepend}, iBATIS drops the {@code prepend} of the first nested
     * element, such as {@code AND}.
     */
    private static Element trimmed(Element element, List<XmlNode> body) {
        String prepend = element.attribute("prepend").orElse("");
        boolean first =
                element.attribute("removeFirstPrepend").filter("true"::equals).isPresent()
                        || (element.name().equals("dynamic") && !prepend.isEmpty());
        Map<String, String> attributes = Map.of(
                "prefix", (prepend + " " + element.attribute("open").orElse("")).strip(),
                "suffix", element.attribute("close").orElse(""),
                "prefixOverrides", first ? prepended(element) : "");
        return new Element("trim", attributes, body, element.start(), element.end());
    }

    private static String prepended(Element element) {
        Set<String> all = new LinkedHashSet<>();
        for (Element inner : element.elements()) {
            inner.attribute("prepend").filter(each -> !each.isBlank()).ifPresent(all::add);
        }
        return String.join("|", all);
    }

    /**
     * Returns a MyBatis test expression for an iBATIS conditional tag, such as {@code <isNull property="sku">}. The
     * expression is never evaluated. It only has to be equal for equal conditions, and negated for opposite ones.
     */
    private static String test(Element element) {
        String positive = OPPOSITES.getOrDefault(element.name(), element.name());
        String operands = element.attribute("property").orElse("")
                + "." + element.attribute("compareValue").orElse("")
                + "." + element.attribute("compareProperty").orElse("");
        String test = positive + "." + operands.replaceAll("[^\\w.]", "_");
        return positive.equals(element.name()) ? test : "!" + test;
    }
}
