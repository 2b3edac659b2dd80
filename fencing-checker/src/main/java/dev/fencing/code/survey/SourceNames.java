package dev.fencing.code.survey;

import dev.fencing.code.calls.CallGraph;
import dev.fencing.code.checks.advice.PathMessages;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.tree.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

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

    /** Returns the method at an offset of a source file. */
    public Optional<String> methodAt(String path, int offset) {
        return module.files().stream()
                .filter(file -> file.path().equals(path))
                .flatMap(file -> CallGraph.of(module).members(file).stream())
                .filter(member ->
                        member.field().isEmpty() && member.method().span().contains(new Span(offset, offset)))
                .map(PathMessages::name)
                .findFirst();
    }
}
