package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.AddsClause;
import dev.fencing.java.libraries.Operation.BeginsClauses;
import dev.fencing.java.libraries.Operation.BeginsRow;
import dev.fencing.java.libraries.Operation.Clause;
import dev.fencing.java.libraries.Operation.EndsGroup;
import dev.fencing.java.libraries.Operation.NoEffect;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Renders;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.Values;
import java.util.List;
import java.util.Set;

/** {@code org.apache.ibatis}: the SQL builder and the provider annotations. */
public final class MyBatis {

    private static final String JDBC = "org.apache.ibatis.jdbc.";
    private static final String ANNOTATIONS = "org.apache.ibatis.annotations.";

    private static final Set<String> PROVIDERS = Set.of(
            ANNOTATIONS + "UpdateProvider",
            ANNOTATIONS + "InsertProvider",
            ANNOTATIONS + "DeleteProvider",
            ANNOTATIONS + "SelectProvider");

    static final Library LIBRARY = Library.named("MyBatis")
            .types(JDBC + "SQL", JDBC + "AbstractSQL")
            .method(new BeginsClauses(), "<init>")
            .method(new AddsClause(Clause.UPDATE), "UPDATE")
            .method(new AddsClause(Clause.DELETE), "DELETE_FROM")
            .method(new AddsClause(Clause.INSERT), "INSERT_INTO")
            .method(new AddsClause(Clause.SELECT), "SELECT", "SELECT_DISTINCT")
            .method(new AddsClause(Clause.FROM), "FROM")
            .method(new AddsClause(Clause.JOIN), "JOIN")
            .method(new AddsClause(Clause.INNER_JOIN), "INNER_JOIN")
            .method(new AddsClause(Clause.OUTER_JOIN), "OUTER_JOIN")
            .method(new AddsClause(Clause.LEFT_OUTER_JOIN), "LEFT_OUTER_JOIN")
            .method(new AddsClause(Clause.RIGHT_OUTER_JOIN), "RIGHT_OUTER_JOIN")
            .method(new AddsClause(Clause.SET), "SET")
            .method(new AddsClause(Clause.WHERE), "WHERE")
            .method(new AddsClause(Clause.VALUES), "VALUES")
            .method(new AddsClause(Clause.COLUMNS), "INTO_COLUMNS")
            .method(new AddsClause(Clause.ROW), "INTO_VALUES")
            .method(new BeginsRow(), "ADD_ROW")
            .method(new EndsGroup("AND"), "AND")
            .method(new EndsGroup("OR"), "OR")
            .method(
                    new NoEffect(),
                    "getSelf",
                    "GROUP_BY",
                    "HAVING",
                    "ORDER_BY",
                    "LIMIT",
                    "OFFSET",
                    "OFFSET_ROWS",
                    "FETCH_FIRST_ROWS_ONLY")
            .method(new Renders(), "toString")
            .types(JDBC + "SqlRunner")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT), "update", "delete")
            .method(new Runs(0, new Values.InOrder(1), Outcome.ROWS), "insert", "selectOne", "selectAll")
            .method(new Runs(0, new Values.None(), Outcome.NOTHING), "run")
            .build();

    private MyBatis() {}

    /** Returns the operations of a method of the SQL builder. */
    public static List<Operation> step(String method) {
        return LIBRARY.operations(JDBC + "SQL", method);
    }

    /** Whether an interface with this annotation, or that extends this type, has its statements in a mapper file. */
    public static boolean isMapper(String type) {
        return type.equals(ANNOTATIONS + "Mapper") || isGeneric(type);
    }

    /** Whether a type is a base mapper whose SQL an extension of MyBatis generates. */
    static boolean isGeneric(String type) {
        return MyBatisPlus.isRepository(type) || MyBatisFlex.isRepository(type) || CommonMapper.isRepository(type);
    }

    /** Whether an annotation names a method that returns the SQL. */
    public static boolean isProvider(String type) {
        return PROVIDERS.contains(type);
    }
}
