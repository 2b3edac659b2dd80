package dev.fencing.input.orm;

import dev.fencing.table.MappedRelation;
import dev.fencing.xml.XmlComments;
import dev.fencing.xml.XmlNode;
import dev.fencing.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads of a mapped class the relations that hand on to others what is done to its objects: JPA's by an element in
 * {@code <cascade>} or by {@code orphan-removal}, Hibernate's by an attribute.
 */
final class CascadeMappings {

    private static final Set<String> RELATIONS = Set.of("one-to-many", "one-to-one", "many-to-one", "many-to-many");
    private static final Set<String> COLLECTIONS = Set.of("set", "list", "bag", "idbag", "map", "array");

    /** Each but those that only add, lock or read. */
    private static final Set<String> PASSED_ON = Set.of(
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
    private final String usual;
    private final UnaryOperator<String> qualified;

    /** @param qualified gives a class that the file names its whole name */
    CascadeMappings(String path, Element root, UnaryOperator<String> qualified) {
        this.path = path;
        this.usual = root.attribute("default-cascade").orElse("");
        this.qualified = qualified;
    }

    List<MappedRelation> of(Element type) {
        List<MappedRelation> found = new ArrayList<>();
        collect(type, found);
        return found;
    }

    /** The reader of XML bounds how deep elements nest. */
    private void collect(Element in, List<MappedRelation> found) {
        List<XmlNode> children = in.children();
        for (int i = 0; i < children.size(); i++) {
            if (!(children.get(i) instanceof Element child) || MappedClasses.CLASSES.contains(child.name())) {
                continue;
            }
            boolean relates = RELATIONS.contains(child.name()) || COLLECTIONS.contains(child.name());
            if (relates && handsOn(child)) {
                found.add(new MappedRelation(
                        child.attribute("name").orElse(""),
                        target(child).map(qualified),
                        path,
                        child.start(),
                        XmlComments.before(children, i)));
            } else if (!relates) {
                collect(child, found);
            }
        }
    }

    private boolean handsOn(Element relation) {
        Stream<String> elements = relation.elements().stream()
                .filter(each -> each.name().equals("cascade"))
                .flatMap(each -> each.elements().stream())
                .map(Element::name);
        Stream<String> words = Arrays.stream(
                        relation.attribute("cascade").orElse(usual).split(",", -1))
                .map(each -> each.strip().toLowerCase(Locale.ROOT));
        return relation.attribute("orphan-removal").filter("true"::equals).isPresent()
                || Stream.concat(elements, words).anyMatch(PASSED_ON::contains);
    }

    /** A collection of Hibernate's names the class in the relation that it holds. */
    private static Optional<String> target(Element relation) {
        return relation.attribute("target-entity")
                .or(() -> relation.attribute("class"))
                .or(() -> relation.elements().stream()
                        .filter(each -> RELATIONS.contains(each.name()))
                        .flatMap(each -> each.attribute("class").stream())
                        .findFirst());
    }
}
