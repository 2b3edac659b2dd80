package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Assigns;
import dev.fencing.java.libraries.Operation.Compares;
import dev.fencing.java.libraries.Operation.CreatesWrapper;
import dev.fencing.java.libraries.Operation.Narrows;
import dev.fencing.java.libraries.Operation.NoEffect;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Restricts;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.RunsPart;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.libraries.Operation.Writes;
import dev.fencing.java.libraries.Operation.WritesEntity;
import dev.fencing.java.libraries.Operation.WritesOwn;
import java.util.List;
import java.util.Set;

/** {@code com.baomidou.mybatisplus}: mappers, services and active records with generated SQL. */
public final class MyBatisPlus {

    private static final String EXTENSION = "com.baomidou.mybatisplus.extension.";
    private static final String CORE = "com.baomidou.mybatisplus.core.";

    /** Newer versions have the classes that need Spring here, and older ones in {@link #EXTENSION}. */
    private static final String SPRING = "com.baomidou.mybatisplus.spring.";

    private static final String RUNNER = SPRING + "toolkit.SqlRunner";
    private static final String OLDER_RUNNER = EXTENSION + "toolkit.SqlRunner";
    private static final String MAPPER = CORE + "mapper.BaseMapper";

    /** The static counterpart of a service. */
    static final String DB = EXTENSION + "toolkit.Db";

    /** The base class of condition wrappers. */
    static final String WRAPPER = CORE + "conditions.AbstractWrapper";

    static final Set<String> SERVICES = Set.of(
            EXTENSION + "service.IService",
            EXTENSION + "service.impl.ServiceImpl",
            EXTENSION + "repository.IRepository",
            EXTENSION + "repository.AbstractRepository",
            EXTENSION + "repository.CrudRepository",
            SPRING + "service.IService",
            SPRING + "service.impl.ServiceImpl",
            SPRING + "repository.CrudRepository");
    private static final Set<String> OTHERS = Set.of(
            MAPPER,
            EXTENSION + "activerecord.Model",
            SPRING + "activerecord.Model",
            EXTENSION + "activerecord.AbstractModel");

    private static final List<String> OF_MAPPERS = List.of(
            "insert",
            "insertOrUpdate",
            "update",
            "updateById",
            "delete",
            "deleteById",
            "deleteByMap",
            "deleteByIds",
            "deleteBatchIds");

    static final Library LIBRARY = Library.named("MyBatis-Plus")
            .types(MAPPER)
            .method(new RunsPart(Verb.UPDATE), "update")
            .method(new RunsPart(Verb.DELETE), "delete")
            .types(OTHERS.toArray(String[]::new))
            .method(new WritesOwn(), OF_MAPPERS.toArray(String[]::new))
            // The mapper of a service counts as the service; see LibraryTypes.isFieldOfItself.
            .types(SERVICES.toArray(String[]::new))
            .method(new CreatesWrapper(true), "update", "lambdaUpdate")
            .method(new RunsPart(Verb.UPDATE), "update")
            .method(new RunsPart(Verb.DELETE), "delete", "remove")
            .method(new WritesOwn(), OF_MAPPERS.toArray(String[]::new))
            .method(new WritesOwn(), "remove", "save*", "remove*", "updateBatchById", "lambdaUpdate", "ktUpdate")
            .types(DB)
            .method(new CreatesWrapper(true), "update", "lambdaUpdate")
            .method(new RunsPart(Verb.UPDATE), "update")
            .method(new RunsPart(Verb.DELETE), "remove")
            .method(new WritesEntity(0), "update", "remove", "save*", "update*", "removeBy*", "ktUpdate")
            // The entity's class follows a key, which may be a string.
            .method(new WritesEntity(1), "removeBy*")
            .types(RUNNER, SPRING + "activerecord.Model")
            .method(new Returns(RUNNER), "db", "sql")
            .types(OLDER_RUNNER, EXTENSION + "activerecord.Model", EXTENSION + "activerecord.AbstractModel")
            .method(new Returns(OLDER_RUNNER), "db", "sql")
            .types(RUNNER, OLDER_RUNNER)
            .method(new Runs(0, new Values.None(), Outcome.COUNT), "insert", "update", "delete")
            .types(EXTENSION + "toolkit.ChainWrappers")
            .method(new CreatesWrapper(true), "updateChain", "lambdaUpdateChain")
            .method(new WritesEntity(0), "ktUpdateChain")
            .types(
                    EXTENSION + "conditions.update.UpdateChainWrapper",
                    EXTENSION + "conditions.update.LambdaUpdateChainWrapper")
            .method(new CreatesWrapper(true), "<init>")
            .types(CORE + "toolkit.Wrappers")
            .method(new CreatesWrapper(false), "update", "lambdaUpdate", "query", "lambdaQuery", "emptyWrapper")
            .types(
                    CORE + "conditions.update.UpdateWrapper",
                    CORE + "conditions.update.LambdaUpdateWrapper",
                    CORE + "conditions.query.QueryWrapper",
                    CORE + "conditions.query.LambdaQueryWrapper")
            .method(new CreatesWrapper(false), "<init>")
            .types(WRAPPER)
            .method(new Assigns(), "set")
            .method(new Writes(), "setSql", "setIncrBy", "setDecrBy")
            .method(new Restricts("AND"), "apply", "and", "nested")
            .method(new Restricts("OR"), "or")
            .method(new Compares("<"), "lt")
            .method(new Compares("<="), "le")
            .method(new Compares(">"), "gt")
            .method(new Compares(">="), "ge")
            .method(new Compares("="), "eq")
            .method(new Compares("<>"), "ne")
            .method(new Compares("IS NULL"), "isNull")
            .method(new Compares("IS NOT NULL"), "isNotNull")
            .method(new Narrows(), "in", "notIn", "between", "notBetween", "like*", "notLike*", "exists", "notExists")
            .method(new Narrows(), "allEq", "eqOrIsNull", "not", "setEntity", "eqSql", "inSql", "notInSql")
            .method(new Narrows(), "gtSql", "geSql", "ltSql", "leSql")
            .method(new NoEffect(), "lambda", "select", "orderBy*", "groupBy", "having", "first", "last", "comment")
            .method(new NoEffect(), "setEntityClass", "getSql*", "checkSqlInjection", "getWrapper", "toString")
            .method(new NoEffect(), "isEmptyOf*", "nonEmptyOf*", "isNonEmptyOf*")
            .method(new RunsPart(Verb.UPDATE), "update")
            .method(new RunsPart(Verb.DELETE), "remove")
            .build();

    private MyBatisPlus() {}

    /** Whether a type that extends this one is for an entity, which is among its type arguments. */
    public static boolean isRepository(String qualifiedType) {
        return SERVICES.contains(qualifiedType) || OTHERS.contains(qualifiedType);
    }

    static boolean isWrapper(String qualifiedType) {
        return qualifiedType.startsWith("com.baomidou.mybatisplus.") && qualifiedType.endsWith("Wrapper");
    }

    /** Returns the position of the raw query that a wrapper's method puts in parentheses, or -1. */
    public static int subquery(String method) {
        return method.equals("exists") || method.equals("notExists") ? 0 : method.endsWith("Sql") ? 1 : -1;
    }

    /** Whether a mapper that declares a method of this name anew means the library's own, and it writes. */
    public static boolean writes(String method) {
        return OF_MAPPERS.contains(method);
    }
}
