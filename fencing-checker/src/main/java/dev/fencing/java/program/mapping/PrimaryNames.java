package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.program.mapping.ClassMappings.Inheritance;
import dev.fencing.java.program.resolve.Names;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.EntityName;
import dev.fencing.sql.tables.Identifier;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Derives the name of a class's primary table from its mapping, before a naming strategy or prefix applies. */
public record PrimaryNames(ClassMappings mappings) {

    /**
     * Returns the name that a class's mapping gives its primary table. In a hierarchy that shares one table, that is
     * the table of the topmost entity.
     */
    public EntityName of(Known entity) {
        List<Known> line = mappings.line(entity);
        Known owner = mappings.isEntity(entity) && mappings.inheritance(line) == Inheritance.SINGLE_TABLE
                ? line.stream()
                        .filter(mappings::isEntity)
                        .reduce((below, above) -> above)
                        .orElse(entity)
                : mappings.inheritsTable(entity)
                        .filter(any -> !mappings.isEntity(entity))
                        .orElse(entity);
        Optional<Annotation> table = owner.type().annotations().stream()
                .filter(each -> each.is("Table") || EntityMapping.isTable(mappings.type(owner, each)))
                .findFirst();
        Optional<String> written = table.flatMap(each -> mappings.nameOrValue(each, owner));
        boolean isPrefixed = !mappings.isEntity(entity)
                && !Trees.hasAnnotation(entity.type().annotations(), "Entity")
                && !mappings.isAbstract(entity)
                && !mappings.hasAnywhere(entity, EntityMapping::excludesPrefix)
                && (written.isEmpty()
                        || Attribute.constants(table.orElseThrow(), "keepGlobalPrefix")
                                .contains("true"));
        return new EntityName(
                table.flatMap(each -> mappings.text(each, "schema", owner)).map(Identifier::parse),
                Identifier.parse(written.orElseGet(() -> isPrefixed
                        // MyBatis-Plus begins a word at each capital, so SMSCredit is s_m_s_credit.
                        ? entity.type()
                                .name()
                                .replaceAll("(?<=.)(?=\\p{Lu})", "_")
                                .toLowerCase(Locale.ROOT)
                        : defaultName(mappings.isEntity(entity) ? owner : entity))),
                false,
                isPrefixed
                        ? EntityName.Kind.PREFIXED
                        : mappings.isAbstract(entity) ? EntityName.Kind.ABSTRACT : EntityName.Kind.JPA);
    }

    /** Returns the name that a class declares if its annotation gives none, before a strategy or prefix applies. */
    public String provisional(Known type) {
        EntityName mapped = of(type);
        if (mapped.kind() == EntityName.Kind.PREFIXED
                && mappings.inheritsTable(type).isEmpty()) {
            // Nothing shows that MyBatis-Plus maps this class.
            return Names.snakeCase(type.type().name());
        }
        return isClassName(type, mapped)
                ? Names.snakeCase(mapped.table().text())
                : mapped.table().toString();
    }

    /** Whether {@link #of} is the name of a class, because no annotation names the table. */
    boolean isClassName(Known entity, EntityName name) {
        return mappings.line(entity).stream()
                .anyMatch(each -> name.table().text().equals(each.type().name())
                        && each.type().annotations().stream()
                                .filter(annotation -> annotation.is("Entity")
                                        || annotation.is("Table")
                                        || EntityMapping.isTable(mappings.type(each, annotation)))
                                .allMatch(annotation ->
                                        mappings.nameOrValue(annotation, each).isEmpty()));
    }

    private String defaultName(Known entity) {
        return entity.type().annotations().stream()
                .filter(each -> each.is("Entity"))
                .flatMap(each -> mappings.text(each, "name", entity).stream())
                .findFirst()
                .orElse(entity.type().name());
    }
}
