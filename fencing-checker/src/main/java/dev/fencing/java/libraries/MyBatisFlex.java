package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.MayWrite;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.WritesEntity;
import dev.fencing.java.libraries.Operation.WritesOwn;
import java.util.Set;

/** {@code com.mybatisflex}: mappers and services with generated SQL. */
final class MyBatisFlex {

    private static final String FLEX = "com.mybatisflex.";

    private static final Set<String> REPOSITORIES = Set.of(
            FLEX + "core.BaseMapper",
            FLEX + "core.service.IService",
            FLEX + "core.activerecord.Model",
            FLEX + "core.activerecord.MapperModel",
            FLEX + "spring.service.impl.ServiceImpl");

    static final Library LIBRARY = Library.named("MyBatis-Flex")
            .types(REPOSITORIES.toArray(String[]::new))
            .method(new WritesOwn(), "insert*", "update*", "delete*", "save*", "remove*")
            .types(FLEX + "core.update.UpdateChain")
            .method(new WritesEntity(0), "of", "create")
            .types(FLEX + "core.row.Db")
            .method(new Returns(FLEX + "core.row.RowMapperInvoker"), "invoker")
            .types(FLEX + "core.row.Db", FLEX + "core.row.RowMapperInvoker")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT), "insertBySql", "updateBySql", "deleteBySql")
            // The table is named by the first argument, or by the second after a schema.
            .method(new MayWrite(), "insert*", "update*", "delete*", "executeBatch")
            .build();

    private MyBatisFlex() {}

    /** Whether a type that extends this one is for an entity, which is among its type arguments. */
    static boolean isRepository(String qualifiedType) {
        return REPOSITORIES.contains(qualifiedType);
    }
}
