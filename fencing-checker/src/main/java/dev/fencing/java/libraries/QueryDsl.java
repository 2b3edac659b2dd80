package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.AddsColumns;
import dev.fencing.java.libraries.Operation.AddsValues;
import dev.fencing.java.libraries.Operation.Assigns;
import dev.fencing.java.libraries.Operation.Batches;
import dev.fencing.java.libraries.Operation.Builds;
import dev.fencing.java.libraries.Operation.Combines;
import dev.fencing.java.libraries.Operation.Compares;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Names;
import dev.fencing.java.libraries.Operation.Negates;
import dev.fencing.java.libraries.Operation.NoEffect;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Restricts;
import dev.fencing.java.libraries.Operation.Same;
import dev.fencing.java.libraries.Operation.Verb;
import dev.fencing.java.libraries.Operation.Writes;
import dev.fencing.java.libraries.Operation.WritesTable;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code com.querydsl}: statements that are built call by call, of generated classes for entities or for tables. */
public final class QueryDsl {

    private static final String CORE = "com.querydsl.core.";
    private static final String JPA = "com.querydsl.jpa.";
    private static final String SQL = "com.querydsl.sql.";
    private static final String FACTORY = JPA + "JPQLQueryFactory";

    /** The type of statement builders. */
    static final String CLAUSE = CORE + "dml.UpdateClause";

    /** The type of conditions, columns and values. */
    static final String EXPRESSION = CORE + "types.Expression";

    /** A mutable condition. */
    public static final String BUILDER = CORE + "BooleanBuilder";

    /** An entity whose attributes are named by strings. */
    private static final String PATHS = CORE + "types.dsl.PathBuilder";

    private static final Set<String> TABLES = Set.of(SQL + "RelationalPath", SQL + "RelationalPathBase");
    private static final Set<String> ENTITIES =
            Set.of(CORE + "types.EntityPath", CORE + "types.dsl.EntityPathBase", CORE + "types.dsl.BeanPath", PATHS);

    static final Library LIBRARY = Library.named("QueryDSL")
            .types(
                    FACTORY,
                    JPA + "impl.JPAQueryFactory",
                    JPA + "hibernate.HibernateQueryFactory",
                    SQL + "SQLCommonQueryFactory",
                    SQL + "AbstractSQLQueryFactory",
                    SQL + "SQLQueryFactory",
                    SQL + "mysql.MySQLQueryFactory",
                    SQL + "postgresql.PostgreSQLQueryFactory",
                    SQL + "oracle.OracleQueryFactory",
                    SQL + "mssql.SQLServerQueryFactory",
                    "org.springframework.data.jpa.repository.support.QuerydslRepositorySupport")
            .method(new Builds(Verb.UPDATE), "update")
            .method(new Builds(Verb.DELETE), "delete")
            .method(new Builds(Verb.INSERT), "insert", "insertIgnore")
            .method(new WritesTable(0), "merge", "replace", "insertOnDuplicateKeyUpdate")
            .types(JPA + "impl.JPAUpdateClause", JPA + "hibernate.HibernateUpdateClause")
            .method(new Builds(Verb.UPDATE, 1), "<init>")
            .types(JPA + "impl.JPADeleteClause", JPA + "hibernate.HibernateDeleteClause")
            .method(new Builds(Verb.DELETE, 1), "<init>")
            .types(JPA + "impl.JPAInsertClause", JPA + "hibernate.HibernateInsertClause")
            .method(new Builds(Verb.INSERT, 1), "<init>")
            .types(SQL + "dml.SQLUpdateClause")
            .method(new Builds(Verb.UPDATE, 2), "<init>")
            .types(SQL + "dml.SQLDeleteClause")
            .method(new Builds(Verb.DELETE, 2), "<init>")
            .types(SQL + "dml.SQLInsertClause")
            .method(new Builds(Verb.INSERT, 2), "<init>")
            .types(SQL + "dml.SQLMergeClause")
            .method(new WritesTable(2), "<init>")
            .types(CLAUSE)
            .method(new Assigns(), "set", "setNull", "populate")
            .method(new AddsColumns(), "columns")
            .method(new AddsValues(), "values")
            .method(new Restricts("AND"), "where")
            .method(new Batches(), "addBatch")
            .method(new NoEffect(), "limit", "setLockMode", "isEmpty", "getSQL", "toString")
            .method(new Executes(Outcome.COUNT), "execute")
            .method(new Executes(Outcome.ROWS), "executeWithKey", "executeWithKeys")
            .parts(
                    EXPRESSION,
                    CORE + "types.Predicate",
                    CORE + "types.dsl.BooleanExpression",
                    CORE + "types.dsl.NumberExpression",
                    CORE + "types.dsl.NumberPath",
                    BUILDER)
            .method(new Compares("<"), "lt")
            .method(new Compares("<="), "loe")
            .method(new Compares(">"), "gt")
            .method(new Compares(">="), "goe")
            .method(new Compares("="), "eq")
            .method(new Compares("<>"), "ne")
            .method(new Compares("IS NULL"), "isNull")
            .method(new Compares("IS NOT NULL"), "isNotNull")
            .method(new Combines("AND"), "and", "getValue")
            .method(new Combines("OR"), "or")
            .method(new Negates(), "not")
            .method(new Operation.Narrows(), "andNot", "andAnyOf")
            .types(BUILDER)
            .method(new Combines("AND"), "<init>")
            .types(PATHS)
            .method(new Names(""), "get*")
            .types(CORE + "types.ExpressionUtils", CORE + "types.dsl.Expressions")
            .method(new Combines("AND"), "allOf", "and")
            .method(new Combines("OR"), "anyOf", "or")
            .method(new Same(), "constant", "asNumber")
            .method(new Writes(), "booleanTemplate", "predicateTemplate")
            .build();

    private QueryDsl() {}

    /** Whether a method makes an expression of raw text. */
    public static boolean isTemplate(String method) {
        return method.endsWith("Template");
    }

    /** Returns the kind of statement that a builder type builds. */
    public static Optional<Verb> begins(String result) {
        return isOwn(result)
                ? Stream.of(Verb.values())
                        .filter(verb -> result.toUpperCase(Locale.ROOT).endsWith(verb + "CLAUSE"))
                        .findFirst()
                : Optional.empty();
    }

    /** Whether a generated class with these supertypes represents a table. */
    public static boolean isTable(List<String> supertypes) {
        return supertypes.stream().anyMatch(TABLES::contains);
    }

    /** Whether a generated class with these supertypes represents an entity. */
    public static boolean isEntity(List<String> supertypes) {
        return supertypes.stream().anyMatch(ENTITIES::contains);
    }

    /** Whether a type belongs to the library, and so may represent any table. */
    public static boolean isOwn(String type) {
        return type.startsWith("com.querydsl.");
    }

    /** Returns the operations of a query factory method, for receivers of unknown type. */
    public static List<Operation> onFactory(String method) {
        return LIBRARY.operations(FACTORY, method);
    }
}
