package dev.fencing.code.models.orm;

import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.resolve.Generics;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.state.EnclosingMember;
import dev.fencing.code.types.Repositories;
import dev.fencing.text.Alternative;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Expands <code>#{#entityName}</code> in a Spring Data {@code @Query}. It stands for the name of the repository's
 * entity.
 */
public record EntityNames(ProgramIndex module) {

    private static final Pattern ENTITY_NAME = Pattern.compile("#\\{\\s*+#entityName\\s*+}");

    /**
     * Returns one copy of the query for each entity that the repository may store. A generic base repository may store
     * several.
     */
    public List<Alternative> filledIn(Alternative query, EnclosingMember place) {
        if (!query.atUse().text().contains("#entityName")) {
            return List.of(query);
        }
        Optional<StaticType> rows = new Repositories(module).entity(StaticType.of(place.className()));
        List<Alternative> all = rows.stream()
                .flatMap(this::names)
                .distinct()
                .map(name -> new Alternative(
                        query.atUse().replace(ENTITY_NAME, name),
                        query.atHome().replace(ENTITY_NAME, name),
                        query.constants(),
                        query.parameters()))
                .toList();
        return all.isEmpty() ? List.of(query) : all;
    }

    private Stream<String> names(StaticType rows) {
        Entities entities = Entities.of(module);
        return new Generics(module)
                .possibleTypes(rows).stream()
                        .flatMap(type ->
                                !rows.isVariable() ? entities.ofRows(type).stream() : entities.below(type).stream())
                        .map(Entities.Entity::name);
    }
}
