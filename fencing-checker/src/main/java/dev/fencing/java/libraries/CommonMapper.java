package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.ReturnsWriter;
import dev.fencing.java.libraries.Operation.WritesOwn;
import java.util.Set;

/** {@code tk.mybatis} and its successor {@code io.mybatis}: mappers with generated SQL. */
final class CommonMapper {

    private static final String TK = "tk.mybatis.mapper.common.";
    private static final String IO = "io.mybatis.mapper.";

    private static final Set<String> MAPPERS = Set.of(
            TK + "Mapper",
            TK + "BaseMapper",
            TK + "ExampleMapper",
            TK + "ConditionMapper",
            TK + "IdsMapper",
            TK + "MySqlMapper",
            TK + "SqlServerMapper",
            // The interfaces that declare the methods. An application can also compose its base mapper from them.
            TK + "SaveMapper",
            TK + "base.delete.DeleteByPrimaryKeyMapper",
            TK + "base.delete.DeleteMapper",
            TK + "base.insert.InsertMapper",
            TK + "base.insert.InsertSelectiveMapper",
            TK + "base.update.UpdateByPrimaryKeyMapper",
            TK + "base.update.UpdateByPrimaryKeySelectiveMapper",
            TK + "condition.DeleteByConditionMapper",
            TK + "condition.UpdateByConditionMapper",
            TK + "condition.UpdateByConditionSelectiveMapper",
            TK + "example.DeleteByExampleMapper",
            TK + "example.UpdateByExampleMapper",
            TK + "example.UpdateByExampleSelectiveMapper",
            TK + "ids.DeleteByIdsMapper",
            TK + "special.InsertListMapper",
            TK + "special.InsertUseGeneratedKeysMapper",
            TK + "sqlserver.InsertMapper",
            TK + "sqlserver.InsertSelectiveMapper",
            IO + "base.EntityMapper",
            IO + "example.ExampleMapper",
            IO + "Mapper",
            IO + "BaseMapper");

    private static final Set<String> READERS =
            Set.of("list", "page", "offset", "cursor", "stream", "one", "first", "top", "count", "example");

    static final Library LIBRARY = Library.named("tk.mybatis")
            .types(MAPPERS.toArray(String[]::new))
            .method(new WritesOwn(), "insert*", "update*", "delete*", "save*")
            .types(IO + "BaseMapper")
            .method(new ReturnsWriter(READERS), "wrapper")
            .build();

    private CommonMapper() {}

    /** Whether a type that extends this one is for an entity, which is among its type arguments. */
    static boolean isRepository(String qualifiedType) {
        return MAPPERS.contains(qualifiedType);
    }
}
