package dev.fencing.input.orm;

import dev.fencing.sql.tables.MappedRelation;
import dev.fencing.sql.xml.XmlComments;
import dev.fencing.sql.xml.XmlNode;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the relations along which an ORM cascades the updates or deletes of a mapped class. JPA's {@code orm.xml}
 * declares them with {@code <cascade>} or {@code orphan-removal}, and Hibernate's {@code *.hbm.xml} with a
 * {@code cascade} attribute.
 */
final class CascadeMappings {

    private static final Set<String> RELATIONS = Set.of("one-to-many", "one-to-one", "many-to-one", "many-to-many");
    private static final Set<String> COLLECTIONS = Set.of("set", "list", "bag", "idbag", "map", "array");

    /** The cascade types that can update or delete related rows. Those that only insert, lock or read are omitted. */
    private static final Set<String> WRITING_CASCADES = Set.of(
            "cascade-all",
            "cascade-remove",
            "cascade-merge",
            "all",
            "all-delete-orphan",
            "delete-orphan",
            "delete",
            "remove",
            "merge",
            "save-update");

    private final String path;
    private final String defaultCascade;
    private final UnaryOperator<String> qualified;

    /**
     * Creates a reader for one mapping file.
     *
     * @param qualified converts a class name in the file to its fully qualified name
     */
    CascadeMappings(String path, Element root, UnaryOperator<String> qualified) {
        this.path = path;
        this.defaultCascade = root.attribute("default-cascade").orElse("");
        this.qualified = qualified;
    }

    List<MappedRelation> of(Element type) {
        List<MappedRelation> found = new ArrayList<>();
        collect(type, found);
        return found;
    }

    /** Adds the cascading relations below an element. The recursion is bounded by the XML parser's depth limit. */
    private void collect(Element in, List<MappedRelation> found) {
        List<XmlNode> children = in.children();
        for (int i = 0; i < children.size(); i++) {
            if (!(children.get(i) instanceof Element child) || MappedClasses.CLASSES.contains(child.name())) {
                continue;
            }
            boolean isRelation = RELATIONS.contains(child.name()) || COLLECTIONS.contains(child.name());
            if (isRelation && cascades(child)) {
                found.add(new MappedRelation(
                        child.attribute("name").orElse(""),
                        target(child).map(qualified),
                        path,
                        child.start(),
                        XmlComments.before(children, i)));
            } else if (!isRelation) {
                collect(child, found);
            }
        }
    }

    private boolean cascades(Element relation) {
        Stream<String> elements = relation.elements().stream()
                .filter(each -> each.name().equals("cascade"))
                .flatMap(each -> each.elements().stream())
                .map(Element::name);
        Stream<String> words = Arrays.stream(
                        relation.attribute("cascade").orElse(defaultCascade).split(",", -1))
                .map(each -> each.strip().toLowerCase(Locale.ROOT));
        return relation.attribute("orphan-removal").filter("true"::equals).isPresent()
                || Stream.concat(elements, words).anyMatch(WRITING_CASCADES::contains);
    }

    /**
     * Returns the class that a relation points to. In a Hibernate collection such as {@code <set>}, a nested element
     * such as {@code <one-to-many>} names the class.
     */
    private static Optional<String> target(Element relation) {
        return relation.attribute("target-entity")
                .or(() -> relation.attribute("class"))
                .or(() -> relation.elements().stream()
                        .filter(each -> RELATIONS.contains(each.name()))
                        .flatMap(each -> each.attribute("class").stream())
                        .findFirst());
    }
}
