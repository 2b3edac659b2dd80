package dev.fencing.java.program.declarations;

import dev.fencing.java.program.mapping.ClassMappings;
import dev.fencing.java.program.mapping.Entities;
import dev.fencing.java.program.mapping.Entities.Entity;
import dev.fencing.java.program.mapping.EntityTables;
import dev.fencing.java.program.mapping.NameFacts;
import dev.fencing.java.program.mapping.OwnTables;
import dev.fencing.java.program.mapping.PrimaryNames;
import dev.fencing.java.program.resolve.ProgramIndex;
import dev.fencing.java.program.resolve.ProgramIndex.Known;
import dev.fencing.java.program.resolve.StaticType;
import dev.fencing.java.program.types.Repositories;
import dev.fencing.java.syntax.tree.Annotation;
import dev.fencing.java.syntax.tree.Span;
import dev.fencing.sql.tables.TableName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the tables of a program's entities and repositories. */
public final class MappedTables {
    private MappedTables() {}

    /**
     * Tells a program what its build knows about the names of tables, before anything else reads it.
     *
     * @param prefixes the table prefixes of MyBatis-Plus
     * @param isCreated whether the migrations create or rely on a table of a lower-case name
     */
    public static void configure(ProgramIndex module, List<String> prefixes, Predicate<String> isCreated) {
        new NameFacts(prefixes, isCreated).applyTo(module);
    }

    /** An entity without an explicit name has one for each naming strategy. */
    public static Stream<TableName> in(ProgramIndex module) {
        Entities entities = Entities.of(module);
        Stream<Entity> stored = module.allTypes()
                .filter(in -> !in.type().supertypes().isEmpty())
                .flatMap(in ->
                        new Repositories(module).entity(StaticType.of(in.type().qualifiedName())).stream())
                .filter(type -> !type.isVariable())
                .flatMap(type -> entities.ofRows(type.name()).stream());
        return Stream.concat(entities.all().stream(), stored)
                .flatMap(entity -> EntityTables.of(module).likely(entity.tables()));
    }

    /** A declaration that protects nothing. */
    public record Mistake(Span at, String message, String fix) {}

    /** Judges the declarations on a class. This needs a view of the whole build. */
    public static Optional<Mistake> mistakeOf(ProgramIndex module, Known type) {
        ClassMappings mappings = new ClassMappings(module);
        Optional<Span> at = mappings.declarations(type.type().annotations(), type)
                .map(Annotation::span)
                .findFirst();
        if (at.isEmpty()) {
            return Optional.empty();
        }
        String name = type.type().name();
        if (mappings.declaresForEntities(type).findAny().isPresent()
                && Entities.of(module).below(type.type().qualifiedName()).stream()
                        .allMatch(each -> each.in().isSame(type))) {
            return Optional.of(new Mistake(
                    at.get(),
                    "No entity extends " + name
                            + ", which has no table of its own, so its declaration protects nothing.",
                    "Name the table in the annotation, or remove it."));
        }
        List<TableName> others = EntityTables.of(module).own().misnamed(type);
        if (others.isEmpty() || !isStored(module, type)) {
            return Optional.empty();
        }
        String own = new PrimaryNames(mappings).provisional(type);
        return Optional.of(new Mistake(
                at.get(),
                name + " maps the table " + own + ", but declares "
                        + others.stream().map(TableName::toString).collect(Collectors.joining(" and "))
                        + ", so this does not protect its rows.",
                "Use the table's real name in both the mapping and the declaration."));
    }

    /** Returns a note for each class whose declarations may not protect its rows, unless it gets a finding. */
    public static List<String> doubts(ProgramIndex module, boolean seesBuild) {
        ClassMappings mappings = new ClassMappings(module);
        OwnTables tables = EntityTables.of(module).own();
        return module.allTypes()
                .filter(in -> !tables.doubtful(in).isEmpty() && isStored(module, in))
                .filter(in -> !seesBuild || mistakeOf(module, in).isEmpty())
                .map(in -> "Cannot tell whether the rows of " + in.type().qualifiedName() + " are in "
                        + tables.doubtful(in).stream().map(TableName::toString).collect(Collectors.joining(" or "))
                        + ", so writes of that entity are checked only as writes of "
                        + new PrimaryNames(mappings).provisional(in)
                        + ": give its real table name in its mapping, or move the declarations of other tables to a"
                        + " class that is not an entity.")
                .toList();
    }

    static boolean isStored(ProgramIndex module, Known type) {
        String name = type.type().qualifiedName();
        return Entities.of(module).of(name).isPresent()
                || module.mentions().filesWith(type.type().name()).stream()
                        .flatMap(file -> Known.in(file).stream())
                        .flatMap(in -> new Repositories(module)
                                .entity(StaticType.of(in.type().qualifiedName())).stream())
                        .anyMatch(stored -> stored.name().equals(name));
    }
}
