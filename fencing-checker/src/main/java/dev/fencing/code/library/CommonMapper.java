package dev.fencing.code.library;

import dev.fencing.code.library.Operation.WritesOwn;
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
            IO + "Mapper",
            IO + "BaseMapper");

    static final Library LIBRARY = Library.named("tk.mybatis")
            .types(MAPPERS.toArray(String[]::new))
            .method(new WritesOwn(), "insert*", "update*", "delete*")
            .build();

    private CommonMapper() {}

    /** Whether a type that extends this one is for an entity, which is among its type arguments. */
    static boolean isRepository(String qualifiedType) {
        return MAPPERS.contains(qualifiedType);
    }
}
