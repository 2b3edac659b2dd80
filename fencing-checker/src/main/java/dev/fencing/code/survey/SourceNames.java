package dev.fencing.code.survey;

import dev.fencing.code.models.mapping.Attribute;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.KnownField;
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
        Entities entities = Entities.of(module);
        Map<String, String> columns = new HashMap<>();
        List.copyOf(entities.all()).stream()
                .filter(entity ->
                        entity.rows().stream().anyMatch(each -> each.name().equals(table)))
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

    /** Returns the key of a table's entity; nothing if a part of it is unknown. */
    List<String> key(String table) {
        List<KnownField> parts = List.copyOf(Entities.of(module).all()).stream()
                .filter(entity ->
                        entity.rows().stream().anyMatch(each -> each.name().equals(table)))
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
