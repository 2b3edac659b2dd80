package dev.fencing.java.program.mapping;

import dev.fencing.java.libraries.EntityMapping;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.ProgramIndex.KnownField;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Expression;
import dev.fencing.java.syntax.tree.Trees;
import dev.fencing.sql.tables.MappedClass;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the mapping annotations of a class, and its place in a hierarchy of entities. */
public record ClassMappings(ProgramIndex module) {

    /** How entities that extend each other share tables. */
    enum Inheritance {
        /** All are rows of the topmost one's table. */
        SINGLE_TABLE,
        /** A row is spread over the tables of the entity and of all that it extends. */
        JOINED,
        /** Each class has its own table with all columns. */
        TABLE_PER_CLASS
    }

    /** Returns the {@code @FencedTable} and {@code @ClaimTable} annotations, without their containers. */
    public Stream<Annotation> declarations(List<Annotation> annotations, Known in) {
        return annotations.stream()
                .flatMap(each -> each.type().endsWith("FencedTable.Tables")
                                || each.type().endsWith("ClaimTable.Tables")
                        ? each.value("value").stream().flatMap(value -> contained(value).stream())
                        : Stream.of(each))
                .filter(each -> module.names(in.file()).isOurs(each, "FencedTable")
                        || module.names(in.file()).isOurs(each, "ClaimTable"));
    }

    /** Returns the declarations of a class without a table that name none, and so apply to the entities below it. */
    public Stream<Annotation> declaresForEntities(Known type) {
        return declarations(type.type().annotations(), type)
                .filter(each -> text(each, "value", type).isEmpty() && isAbstract(type));
    }

    /** Returns the superclasses of an entity that has a table, the nearest first. */
    public Stream<Known> above(Known entity) {
        return isEntity(entity) && !(isAbstract(entity) && entity.isAbstract())
                ? line(entity).stream().skip(1)
                : Stream.empty();
    }

    /** Returns the entity and its mapped superclasses. */
    List<Known> line(Known entity) {
        return Stream.concat(
                        Stream.of(entity),
                        module.withSupertypes(entity.type().qualifiedName()).stream()
                                .skip(1)
                                .flatMap(type -> module.mappedType(type).stream()))
                .toList();
    }

    Inheritance inheritance(List<Known> line) {
        // The strategy in a mapping file is not read, so every table may be written.
        boolean mapped = line.stream()
                .anyMatch(each -> module.mapped(each.type().qualifiedName()).isPresent());
        for (Known each : line) {
            for (Annotation annotation : each.type().annotations()) {
                if (EntityMapping.isInheritance(type(each, annotation))) {
                    String strategy =
                            annotation.value("strategy").map(Trees::nameOf).orElse("");
                    return switch (strategy) {
                        case "JOINED" -> Inheritance.JOINED;
                        case "TABLE_PER_CLASS" -> Inheritance.TABLE_PER_CLASS;
                        default -> Inheritance.SINGLE_TABLE;
                    };
                }
            }
        }
        return mapped ? Inheritance.JOINED : Inheritance.SINGLE_TABLE;
    }

    boolean isTopmost(Known entity, List<Known> line) {
        return line.subList(line.indexOf(entity) + 1, line.size()).stream().noneMatch(this::isEntity);
    }

    /** Returns the nearest class whose table annotation applies to its subclasses. */
    Optional<Known> inheritsTable(Known type) {
        return line(type).stream()
                .filter(each -> has(each, EntityMapping::isInheritedTable))
                .findFirst();
    }

    /** Whether the rows of a class are all in the tables of its subclasses. Of a compiled root, that is assumed. */
    boolean isAbstract(Known type) {
        return has(type, EntityMapping::isMappedSuperclass)
                || (isEntity(type)
                        && inheritance(line(type)) == Inheritance.TABLE_PER_CLASS
                        && (type.file().text().isEmpty() || type.isAbstract()));
    }

    /** Whether the class itself has a mapping. */
    boolean isMapped(Known known) {
        return isEntity(known) || has(known, EntityMapping::isTable);
    }

    boolean isEntity(Known known) {
        return has(known, EntityMapping::isEntity)
                || module.mapped(known.type().qualifiedName()).isPresent();
    }

    /** Whether an annotation of a class is of a kind. */
    boolean has(Known known, Predicate<String> kind) {
        return known.type().annotations().stream().anyMatch(each -> kind.test(type(known, each)));
    }

    /** Whether a class, a superclass or one of their fields has an annotation of a kind. */
    boolean hasAnywhere(Known type, Predicate<String> kind) {
        return line(type).stream().anyMatch(each -> has(each, kind))
                || fields(type)
                        .anyMatch(each ->
                                each.field().annotations().stream().anyMatch(mark -> kind.test(type(each.in(), mark))));
    }

    Stream<KnownField> fields(Known type) {
        return line(type).stream().flatMap(Known::fields);
    }

    /** Returns the name of an entity in queries. */
    String name(Known known) {
        Optional<MappedClass> mapped = module.mapped(known.type().qualifiedName());
        if (mapped.isPresent()) {
            return mapped.get().name();
        }
        return known.type().annotations().stream()
                .filter(each -> EntityMapping.isEntity(type(known, each)))
                .flatMap(each -> text(each, "name", known).stream())
                .findFirst()
                .orElse(known.type().name());
    }

    /** {@code @SecondaryTables({@SecondaryTable(name = "a"), @SecondaryTable(name = "b")})} */
    static List<Annotation> contained(Expression value) {
        return Trees.elements(value).stream()
                .filter(Expression.Annotated.class::isInstance)
                .map(each -> ((Expression.Annotated) each).annotation())
                .toList();
    }

    String type(Known in, Annotation annotation) {
        return module.names(in.file()).qualified(annotation.type(), "");
    }

    /** Returns the value of an annotation element, unless it is blank. */
    public Optional<String> text(Annotation annotation, String element, Known in) {
        return module.strings(annotation, element, in).stream().findFirst().filter(found -> !found.isBlank());
    }

    Optional<String> nameOrValue(Annotation annotation, Known in) {
        return text(annotation, "name", in).or(() -> text(annotation, "value", in));
    }
}
