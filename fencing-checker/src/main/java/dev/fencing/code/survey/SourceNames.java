package dev.fencing.code.survey;

import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.ProgramIndex;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Names what the survey has found in SQL as the sources do. */
public record SourceNames(ProgramIndex module) {

    /** Returns the columns of a table's entities, by their attributes in lower case. */
    public Map<String, String> columns(String table) {
        Entities entities = Entities.of(module);
        Map<String, String> columns = new HashMap<>();
        List.copyOf(entities.all()).stream()
                .filter(entity ->
                        entity.rows().stream().anyMatch(each -> each.name().equals(table)))
                .flatMap(entity -> module.hierarchy(entity.in()).stream())
                .forEach(in -> in.type()
                        .fields()
                        .forEach(field -> columns.put(
                                field.name().toLowerCase(Locale.ROOT),
                                entities.column(in.type().qualifiedName(), field.name())
                                        .toLowerCase(Locale.ROOT))));
        return columns;
    }
}
