package dev.fencing.input.orm;

import dev.fencing.input.format.TextFile;
import dev.fencing.sql.tables.MappedClass;
import dev.fencing.sql.tables.TableName;
import dev.fencing.sql.xml.XmlNode.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds which classes JPA's {@code orm.xml} or Hibernate's {@code *.hbm.xml} maps to which tables. */
public final class MappedClasses {

    static final Set<String> CLASSES = Set.of("entity", "class", "subclass", "joined-subclass", "union-subclass");
    private static final Set<String> TABLES = Set.of("table", "secondary-table", "collection-table", "join");
    private static final Set<String> ATTRIBUTES =
            Set.of("id", "basic", "version", "property", "timestamp", "many-to-one", "key-property");

    private final String packageName;
    private final Optional<String> schema;
    private final CascadeMappings relations;
    private final List<MappedClass> found = new ArrayList<>();

    private MappedClasses(TextFile file, Element root, String packageName, Optional<String> schema) {
        this.relations = new CascadeMappings(file.path(), root, this::qualified);
        this.packageName = packageName;
        this.schema = schema;
    }

    /** Returns the mapped classes in file order. */
    public static List<MappedClass> in(TextFile file, Element root) {
        String packageName = root.attribute("package")
                .or(() -> root.child("package").map(MappedClasses::text))
                .orElse("");
        Optional<String> schema =
                root.attribute("schema").or(() -> root.child("schema").map(MappedClasses::text));
        MappedClasses reader = new MappedClasses(file, root, packageName, schema);
        reader.addClassesIn(root);
        return reader.found;
    }

    private static String text(Element element) {
        return element.text().text().strip();
    }

    /** Adds the classes mapped below an element. The recursion is bounded by the XML parser's depth limit. */
    private void addClassesIn(Element element) {
        for (Element each : element.elements()) {
            if (CLASSES.contains(each.name())) {
                add(each);
            }
            addClassesIn(each);
        }
    }

    /**
     * Adds one mapped class. JPA's {@code <entity>} has the Java class in {@code class} and the entity name in
     * {@code name}; Hibernate's {@code <class>} has them in {@code name} and {@code entity-name}.
     */
    private void add(Element element) {
        boolean entity = element.name().equals("entity");
        Optional<String> type = element.attribute(entity ? "class" : "name");
        Optional<String> name = element.attribute(entity ? "name" : "entity-name");
        type.map(each -> each.replace('$', '.')).map(this::qualified).ifPresent(qualified -> {
            String simple = qualified.substring(qualified.lastIndexOf('.') + 1);
            found.add(new MappedClass(
                    qualified,
                    name.orElse(simple),
                    tables(element),
                    attributes(element),
                    isReadOnly(element),
                    element.child("sql-update").map(Element::text),
                    relations.of(element),
                    entity
                            ? Optional.empty()
                            : Optional.of(namesBelow(element).collect(Collectors.toUnmodifiableSet()))));
        });
    }

    /**
     * Whether a class is mapped with {@code mutable} set to false. That is an attribute in {@code *.hbm.xml}, and a
     * child element in Hibernate's extension of {@code orm.xml}.
     */
    private static boolean isReadOnly(Element element) {
        return element.attribute("mutable")
                .or(() -> element.child("mutable").map(MappedClasses::text))
                .filter("false"::equals)
                .isPresent();
    }

    /** Returns the names of all nested elements, among which are the properties of every kind. */
    private static Stream<String> namesBelow(Element element) {
        return element.elements().stream()
                .flatMap(each -> Stream.concat(
                        each.attribute("name").filter(name -> !name.isEmpty()).stream(), namesBelow(each)));
    }

    private String qualified(String type) {
        boolean isQualified = type.contains(".") && !Character.isUpperCase(type.charAt(0));
        return isQualified || packageName.isEmpty() ? type : packageName + "." + type;
    }

    private List<TableName> tables(Element element) {
        Stream<String> own = element.attribute("table").stream().map(name -> inSchema(element, name));
        Stream<String> named = element.elements().stream()
                .filter(each -> TABLES.contains(each.name()))
                .flatMap(each -> each.attribute("name").or(() -> each.attribute("table")).stream()
                        .map(name -> inSchema(each, name)));
        return Stream.concat(own, named)
                .flatMap(name -> TableName.parse(name).stream())
                .toList();
    }

    private String inSchema(Element element, String table) {
        return element.attribute("schema")
                .or(() -> schema)
                .map(each -> each + "." + table)
                .orElse(table);
    }

    private static Map<String, String> attributes(Element element) {
        List<Element> all = Stream.concat(
                        element.elements().stream(),
                        element.elements().stream()
                                .filter(each -> each.name().equals("attributes"))
                                .flatMap(each -> each.elements().stream()))
                .filter(each -> ATTRIBUTES.contains(each.name()))
                .toList();
        Map<String, String> attributes = new HashMap<>();
        for (Element each : all) {
            Optional<String> column =
                    each.attribute("column").or(() -> each.child("column").flatMap(inside -> inside.attribute("name")));
            each.attribute("name")
                    .ifPresent(name -> attributes.put(column.orElse(name).toLowerCase(Locale.ROOT), name));
        }
        return attributes;
    }
}
