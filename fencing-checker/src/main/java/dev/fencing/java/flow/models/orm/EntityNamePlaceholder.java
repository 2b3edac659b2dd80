package dev.fencing.java.flow.models.orm;

import dev.fencing.java.flow.state.EnclosingMember;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.resolve.BuildVisibility;
import dev.fencing.java.program.resolve.Generics;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.scope.SourceText;
import dev.fencing.java.values.strings.Alternative;
import dev.fencing.java.values.strings.Expansion;
import dev.fencing.java.values.strings.TextExpression;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Expands <code>#{#entityName}</code> in a Spring Data {@code @Query}. It stands for the name of the repository's
 * entity.
 */
public record EntityNamePlaceholder(ProgramIndex module) {

    private static final Pattern ENTITY_NAME = Pattern.compile("#\\{\\s*+#entityName\\s*+}");
    private static final Pattern AS_TARGET =
            Pattern.compile("(?i)\\s*+(?:(?:update|versioned|delete|from|insert|into)\\s++)++" + ENTITY_NAME);

    /**
     * Returns one copy of the query for each entity that the repository may store. A generic base repository may store
     * several.
     */
    public List<Alternative> filledIn(Alternative query, EnclosingMember place) {
        if (!query.atUse().text().contains("#entityName")) {
            return List.of(query);
        }
        List<Alternative> all = stored(place)
                .map(Entities.Entity::name)
                .distinct()
                .map(name -> new Alternative(
                        query.atUse().replace(ENTITY_NAME, name),
                        query.atHome().replace(ENTITY_NAME, name),
                        query.constants(),
                        query.parameters()))
                .toList();
        return all.isEmpty() ? List.of(query) : all;
    }

    /** Returns the entities that a query of a generic base repository may write, if the repository decides which. */
    public List<Entities.Entity> targets(TextExpression query, EnclosingMember place) {
        boolean isOpen = rows(place.className()).filter(StaticType::isVariable).isPresent()
                && Expansion.of(query).stream()
                        .allMatch(each -> AS_TARGET.matcher(each.atUse().text()).lookingAt());
        return isOpen ? stored(place).toList() : List.of();
    }

    private Stream<Entities.Entity> stored(EnclosingMember place) {
        List<Entities.Entity> all =
                rows(place.className()).stream().flatMap(this::entities).toList();
        // Under javac, a later module may extend a public repository for another entity.
        boolean seesAll = BuildVisibility.of(module) == BuildVisibility.WHOLE_BUILD
                || !SourceText.hasModifier(place.in().file(), place.in().type().span(), "public");
        List<Entities.Entity> extended = module.implementations().named(place.className()).stream()
                .flatMap(each -> rows(each.type().qualifiedName()).stream())
                .flatMap(this::entities)
                .filter(all::contains)
                .toList();
        return (seesAll && !extended.isEmpty() ? extended : all).stream();
    }

    private Optional<StaticType> rows(String repository) {
        return new Repositories(module).entity(StaticType.of(repository));
    }

    private Stream<Entities.Entity> entities(StaticType rows) {
        Entities entities = Entities.of(module);
        return new Generics(module)
                .possibleTypes(rows).stream()
                        .flatMap(type ->
                                !rows.isVariable() ? entities.ofRows(type).stream() : entities.below(type).stream());
    }
}
