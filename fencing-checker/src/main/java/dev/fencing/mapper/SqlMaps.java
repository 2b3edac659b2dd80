package dev.fencing.mapper;

import dev.fencing.sql.SqlText;
import dev.fencing.xml.XmlNode;
import dev.fencing.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The files of iBATIS 2, {@code <sqlMap>}, in the words of MyBatis, which came of it: {@code #sku:VARCHAR#} is
 * {@code #{sku}}, and {@code <isNotNull prepend="AND" property="sku">} is an {@code <if>}.
 */
public final class SqlMaps {

    private static final Pattern VALUE = Pattern.compile("#([\\w.\\[\\]]{1,200})(?::[^#\\n]{0,200})?#");
    private static final Pattern TEXT = Pattern.compile("\\$([\\w.\\[\\]]{1,200})\\$");
    private static final Pattern MARK = Pattern.compile("##|\\$\\$");
    private static final Pattern OF_MYBATIS = Pattern.compile("#\\{([^}]{1,200})}");

    /** Each test with its opposite. */
    private static final Map<String, String> OPPOSITES = Map.of(
            "isNull", "isNotNull",
            "isEmpty", "isNotEmpty",
            "isNotEqual", "isEqual",
            "isLessEqual", "isGreaterThan",
            "isLessThan", "isGreaterEqual",
            "isNotPropertyAvailable", "isPropertyAvailable",
            "isNotParameterPresent", "isParameterPresent");

    private SqlMaps() {}

    /** The file's root as that of a mapper. */
    public static Element asMapper(Element root) {
        return new Element("mapper", root.attributes(), inWords(root.children()), root.start(), root.end());
    }

    /** What is said of a statement in the words of MyBatis, in those of its file. */
    public static String inItsWords(String said) {
        return OF_MYBATIS.matcher(said).replaceAll("#$1#").replace("<if> or <choose>", "dynamic element");
    }

    private static List<XmlNode> inWords(List<XmlNode> children) {
        List<XmlNode> all = new ArrayList<>();
        for (XmlNode child : children) {
            if (child instanceof XmlNode.Text text) {
                all.add(new XmlNode.Text(parameters(text.text()), text.start()));
            } else if (child instanceof Element element) {
                all.add(inWords(element));
            } else {
                all.add(child);
            }
        }
        return all;
    }

    private static SqlText parameters(SqlText text) {
        return text.replace(VALUE, match -> Optional.of("#{" + match.group(1) + "}"))
                .replace(TEXT, match -> Optional.of("${" + match.group(1) + "}"))
                .replace(MARK, match -> Optional.of(match.group().substring(1)));
    }

    private static Element inWords(Element element) {
        List<XmlNode> body = inWords(element.children());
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

    /** A body behind what is prepended; that takes the place of what the first element in it would prepend. */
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

    /** The same for all elements that are decided together. */
    private static String test(Element element) {
        String positive = OPPOSITES.getOrDefault(element.name(), element.name());
        String what = element.attribute("property").orElse("")
                + "." + element.attribute("compareValue").orElse("")
                + "." + element.attribute("compareProperty").orElse("");
        String test = positive + "." + what.replaceAll("[^\\w.]", "_");
        return positive.equals(element.name()) ? test : "!" + test;
    }
}
