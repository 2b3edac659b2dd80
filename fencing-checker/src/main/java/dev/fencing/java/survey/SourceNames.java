package dev.fencing.java.survey;

import dev.fencing.java.program.mapping.Attribute;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sqlrules.survey.TableKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Names what the survey has found in SQL as the sources do. */
record SourceNames(ProgramIndex module) {

    /** Returns the columns of a table's entities, by their attributes in lower case. */
    Map<String, String> columns(String table) {

        Map<String, String> columns = new HashMap<>();
        entitiesOf(table)
                .flatMap(entity -> module.hierarchy(entity.in()).stream())
                .flatMap(ProgramIndex.Known::fields)
                .forEach(each -> columns.put(each.field().name().toLowerCase(Locale.ROOT), column(each)));
        return columns;
    }

    Optional<String> column(Entity entity, String attribute) {
        return module.field(entity.className(), attribute)
                .filter(field -> !field.isStatic())
                .map(this::column);
    }

    /** Adds the keys of a table's entity to those of its schema. */
    TableKeys keys(String table, TableKeys ofSchema) {
        List<List<String>> unique = entitiesOf(table)
                .flatMap(entity -> module.hierarchy(entity.in()).stream())
                .flatMap(this::uniqueKeys)
                .filter(key -> !key.isEmpty())
                .toList();
        return new TableKeys(
                ofSchema.primary().isEmpty() ? key(table) : ofSchema.primary(),
                ofSchema.isUnique().or(columns -> unique.stream().anyMatch(columns::containsAll)));
    }

    private Stream<List<String>> uniqueKeys(ProgramIndex.Known type) {
        Stream<Annotation> constraints = type.type().annotations().stream()
                .flatMap(each -> each.value("uniqueConstraints").stream())
                .flatMap(each -> Trees.elements(each).stream())
                .flatMap(each ->
                        each instanceof Expression.Annotated nested ? Stream.of(nested.annotation()) : Stream.empty());
        return Stream.concat(
                type.fields()
                        .filter(each -> Attribute.of(module, each).has("unique", "true"))
                        .map(each -> List.of(column(each))),
                constraints.map(each -> module.strings(each, "columnNames", type).stream()
                        .map(Names::snakeCase)
                        .toList()));
    }

    private Stream<Entity> entitiesOf(String table) {
        return List.copyOf(Entities.of(module).all()).stream()
                .filter(entity ->
                        entity.rows().stream().anyMatch(each -> each.name().equals(table)));
    }

    /** Returns the key of a table's entity; nothing if a part of it is unknown. */
    private List<String> key(String table) {
        List<KnownField> parts = entitiesOf(table)
                .limit(1)
                .flatMap(entity -> module.hierarchy(entity.in()).stream())
                .flatMap(ProgramIndex.Known::fields)
                .flatMap(this::keyParts)
                .toList();
        return parts.stream().anyMatch(each -> Attribute.of(module, each).isAssociation())
                ? List.of()
                : parts.stream().map(this::column).toList();
    }

    private Stream<KnownField> keyParts(KnownField field) {
        Attribute attribute = Attribute.of(module, field);
        if (attribute.annotation("EmbeddedId").isPresent()) {
            // A further annotation may rename the columns.
            return module.hierarchyOf(module.typeOf(field))
                    .flatMap(ProgramIndex.Known::fields)
                    .filter(each -> !each.isStatic() && attribute.annotations().size() == 1);
        }
        return attribute.annotation("Id").or(() -> attribute.annotation("TableId")).stream()
                .map(any -> field);
    }

    private String column(KnownField field) {
        return Entities.of(module)
                .column(field.in().type().qualifiedName(), field.field().name())
                .toLowerCase(Locale.ROOT);
    }
}
