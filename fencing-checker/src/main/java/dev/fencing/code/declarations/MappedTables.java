package dev.fencing.code.declarations;

import dev.fencing.code.models.mapping.Entities;
import dev.fencing.code.models.mapping.Entities.Entity;
import dev.fencing.code.resolve.ProgramIndex;
import dev.fencing.code.resolve.StaticType;
import dev.fencing.code.types.Repositories;
import dev.fencing.table.TableName;
import java.util.stream.Stream;

/** Lists the tables of a program's entities and repositories. This type is internal. */
public final class MappedTables {
    private MappedTables() {}

    /** An entity without an explicit name has one for each naming strategy. */
    public static Stream<TableName> in(ProgramIndex module) {
        Entities entities = Entities.of(module);
        Stream<Entity> stored = module.allTypes()
                .filter(in -> !in.type().supertypes().isEmpty())
                .flatMap(in ->
                        new Repositories(module).entity(StaticType.of(in.type().qualifiedName())).stream())
                .filter(type -> !type.isVariable())
                .flatMap(type -> entities.ofRows(type.name()).stream());
        return Stream.concat(entities.all().stream(), stored).flatMap(entity -> entity.tables().stream());
    }
}
