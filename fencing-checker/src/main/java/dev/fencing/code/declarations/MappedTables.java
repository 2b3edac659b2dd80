package dev.fencing.code.declarations;

import dev.fencing.code.models.mapping.ClassMappings;
import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.models.mapping.EntityTables;
import dev.fencing.code.models.mapping.NameFacts;
import dev.fencing.code.models.mapping.PrimaryNames;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.ProgramIndex.Known;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.types.Repositories;
import dev.fencing.table.TableName;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the tables of a program's entities and repositories. This type is internal. */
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

    /** Returns a warning for each class whose declarations may not protect its rows. */
    public static List<String> doubts(ProgramIndex module, boolean seesBuild) {
        ClassMappings mappings = new ClassMappings(module);
        EntityTables tables = EntityTables.of(module);
        Stream<String> ofEntities = module.allTypes()
                .filter(in -> !tables.doubtful(in).isEmpty() && isStored(module, in))
                .map(in -> "Cannot tell whether the rows of " + in.type().qualifiedName() + " are in "
                        + tables.doubtful(in).stream().map(TableName::toString).collect(Collectors.joining(" or "))
                        + ", so writes of that entity are checked only as writes of "
                        + new PrimaryNames(mappings).provisional(in)
                        + ": give its real table name in its mapping, or move the declarations of other tables to a"
                        + " class that is not an entity.");
        Stream<String> ofSuperclasses = module.allTypes()
                .filter(in -> seesBuild
                        && mappings.declaresForEntities(in).findAny().isPresent()
                        && Entities.of(module).below(in.type().qualifiedName()).stream()
                                .allMatch(each -> each.in().isSame(in)))
                .map(in -> "No entity extends " + in.type().qualifiedName() + ", which has no table of its own, so its"
                        + " declaration protects nothing: name the table in the annotation, or remove it.");
        return Stream.concat(ofEntities, ofSuperclasses).toList();
    }

    private static boolean isStored(ProgramIndex module, Known type) {
        String name = type.type().qualifiedName();
        return Entities.of(module).of(name).isPresent()
                || module.mentions().filesWith(type.type().name()).stream()
                        .flatMap(file -> Known.in(file).stream())
                        .flatMap(in -> new Repositories(module)
                                .entity(StaticType.of(in.type().qualifiedName())).stream())
                        .anyMatch(stored -> stored.name().equals(name));
    }
}
