package dev.fencing.sql.mybatis;

import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.StatementDigest;
import dev.fencing.sql.xml.XmlComments;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the body of a mapper statement, including the fragments that it refers to. */
final class MapperTreeReader {

    private static final int MAX_DEPTH = 32;
    private static final int MAX_PARTS = 20_000;
    private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]{1,200})}");
    private static final Pattern OPTIONS = Pattern.compile("#\\{\\s*([\\w.\\[\\]]+)\\s*([,:][^}]{0,1000})?}");

    private final Function<String, List<Element>> fragments;
    private final Set<String> gaps = new LinkedHashSet<>();
    private final LocalParameters locals = new LocalParameters();
    private final Map<String, Integer> tests = new HashMap<>();
    private final DynamicTags tags = new DynamicTags();
    private int choices;
    private int parts;

    MapperTreeReader(Function<String, List<Element>> fragments) {
        this.fragments = fragments;
    }

    /**
     * Returns the reasons why parts of the statement could not be parsed, such as an {@code <include>} of a missing
     * fragment.
     */
    Set<String> gaps() {
        return gaps;
    }

    LocalParameters locals() {
        return locals;
    }

    StatementDigest tags() {
        return tags.digest();
    }

    MapperTree body(Element element) {
        element.attribute("lang")
                .filter(lang -> !lang.matches("(?i)(?:.*\\.)?(?:xml|raw)(?:LanguageDriver)?"))
                .ifPresent(lang -> gaps.add("the language driver " + lang + " is not supported"));
        return sequence(element, Map.of(), 0);
    }

    private MapperTree sequence(Element element, Map<String, String> properties, int depth) {
        List<MapperTree> parts = new ArrayList<>();
        for (XmlNode child : element.children()) {
            if (child instanceof XmlNode.Text text) {
                parts.add(new MapperTree.Plain(plain(text.text(), properties)));
            } else if (child instanceof XmlNode.Comment comment) {
                parts.add(new MapperTree.Plain(XmlComments.sql(comment)));
            } else if (child instanceof Element dynamic) {
                parts.add(dynamic(withProperties(dynamic, properties), properties, depth + 1));
            }
        }
        return new MapperTree.Sequence(parts);
    }

    private MapperTree dynamic(Element element, Map<String, String> properties, int depth) {
        // Nested includes can grow exponentially, so an element past the limits is treated as unknown SQL (a hole).
        if (depth > MAX_DEPTH || parts++ > MAX_PARTS) {
            return hole(
                    element,
                    "it is nested more than " + MAX_DEPTH + " levels deep or has more than " + MAX_PARTS + " elements");
        }
        tags.add(element);
        return switch (element.name()) {
            case "if" -> either(element, element, sequence(element, properties, depth), nothing());
            case "choose" -> choose(element, properties, depth);
            case "where" ->
                trimmed(
                        element,
                        properties,
                        depth,
                        "WHERE",
                        List.of("AND ", "OR ", "AND\n", "OR\n", "AND\r", "OR\r", "AND\t", "OR\t"),
                        List.of());
            case "set" -> trimmed(element, properties, depth, "SET", List.of(","), List.of(","));
            case "trim" -> trim(element, properties, depth);
            case "foreach" ->
                new MapperTree.Repeated(
                        sequence(element, properties, depth),
                        element.attribute("open").orElse(""),
                        element.attribute("separator").orElse(""),
                        element.attribute("close").orElse(""),
                        element.start());
            case "include" -> include(element, properties, depth);
            case "bind", "selectKey" -> {
                locals.define(element);
                yield nothing();
            }
            case "property" -> nothing();
            default -> hole(element, "the element <" + element.name() + "> is unknown");
        };
    }

    private MapperTree choose(Element element, Map<String, String> properties, int depth) {
        List<MapperTree> alternatives = new ArrayList<>();
        boolean always = false;
        for (Element branch : element.elements()) {
            tags.add(branch);
            alternatives.add(sequence(branch, properties, depth + 1));
            always |= branch.name().equals("otherwise");
        }
        if (!always) {
            alternatives.add(nothing());
        }
        return alternatives.size() == 2
                ? either(element, element.elements().get(0), alternatives.get(0), alternatives.get(1))
                : new MapperTree.Choice(choices++, alternatives, element.start());
    }

    /** Creates a two-way choice. All choices with the same test expression take the same alternative. */
    private MapperTree either(Element element, Element tested, MapperTree ifTrue, MapperTree otherwise) {
        PartCondition test = PartCondition.of(tested.attribute("test").orElse(""));
        int number = tests.computeIfAbsent(test.text(), text -> choices++);
        return new MapperTree.Choice(
                number, test.negated() ? List.of(otherwise, ifTrue) : List.of(ifTrue, otherwise), element.start());
    }

    private MapperTree trim(Element element, Map<String, String> properties, int depth) {
        return new MapperTree.Trimmed(
                sequence(element, properties, depth),
                element.attribute("prefix").orElse(""),
                element.attribute("suffix").orElse(""),
                overrides(element, "prefixOverrides"),
                overrides(element, "suffixOverrides"),
                element.start());
    }

    private MapperTree trimmed(
            Element element,
            Map<String, String> properties,
            int depth,
            String prefix,
            List<String> prefixes,
            List<String> suffixes) {
        MapperTree body = sequence(element, properties, depth);
        if (prefix.equals("WHERE")
                && element.text().text().isBlank()
                && element.elements().stream().allMatch(child -> child.name().equals("foreach"))) {
            // This <where> contains only <foreach> elements. For empty collections MyBatis drops the whole WHERE
            // clause.
            body = new MapperTree.Choice(choices++, List.of(body, nothing()), element.start());
        }
        return new MapperTree.Trimmed(body, prefix, "", prefixes, suffixes, element.start());
    }

    private static List<String> overrides(Element element, String attribute) {
        return element.attribute(attribute).stream()
                .flatMap(list -> Pattern.compile("\\|").splitAsStream(list))
                .filter(part -> !part.isEmpty())
                .toList();
    }

    private MapperTree include(Element element, Map<String, String> properties, int depth) {
        Map<String, String> inner = new HashMap<>(properties);
        for (Element property : element.elements()) {
            inner.put(
                    property.attribute("name").orElse(""),
                    withProperties(property, properties).attribute("value").orElse(""));
        }
        String id = element.attribute("refid").orElse("");
        List<MapperTree> found = fragments.apply(id).stream()
                .map(fragment -> sequence(fragment, inner, depth))
                .toList();
        if (found.isEmpty()) {
            return hole(element, "the fragment " + id + " was not found");
        }
        return found.size() == 1 ? found.get(0) : new MapperTree.Choice(choices++, found, element.start());
    }

    /**
     * Substitutes the {@code <property>} values of the enclosing {@code <include>} in an element's attributes. MyBatis
     * replaces <code>${name}</code> there as well as in SQL text.
     */
    private static Element withProperties(Element element, Map<String, String> properties) {
        Map<String, String> attributes = new HashMap<>(element.attributes());
        attributes.replaceAll(
                (name, value) -> plain(SqlText.of(value), properties).text());
        return new Element(element.name(), attributes, element.children(), element.start(), element.end());
    }

    /**
     * Replaces each <code>${name}</code> with the {@code <property>} value from the enclosing {@code <include>}, and
     * removes options such as {@code jdbcType} from parameters.
     */
    static SqlText plain(SqlText text, Map<String, String> properties) {
        SqlText filled = text;
        if (!properties.isEmpty()) {
            filled = replaced(
                    filled,
                    PROPERTY,
                    match -> properties.getOrDefault(match.group(1).strip(), match.group()));
        }
        return replaced(filled, OPTIONS, match -> "#{" + match.group(1) + "}");
    }

    private interface Replacement {
        String of(Matcher match);
    }

    private static SqlText replaced(SqlText text, Pattern pattern, Replacement replacement) {
        SqlText.Builder replaced = SqlText.builder();
        Matcher match = pattern.matcher(text.text());
        int from = 0;
        while (match.find()) {
            replaced.append(text.slice(from, match.start()));
            replaced.appendWithHoles(replacement.of(match), text.sourceOffset(match.start()));
            from = match.end();
        }
        return replaced.append(text.slice(from, text.length())).build();
    }

    private static MapperTree nothing() {
        return new MapperTree.Sequence(List.of());
    }

    private MapperTree hole(Element element, String reason) {
        gaps.add(reason);
        return new MapperTree.Plain(SqlText.builder().hole(element.start()).build());
    }
}
