package dev.fencing.java.libraries;

import java.util.Map;

/** {@code org.mybatis.dynamic.sql}. */
public final class MyBatisDynamicSql {

    public static final String BUILDER = "org.mybatis.dynamic.sql.SqlBuilder";
    public static final String UTILITIES = "org.mybatis.dynamic.sql.util.mybatis3.MyBatis3Utils";

    /** The conditions that are always rendered, unlike {@code isLessThanWhenPresent}. */
    public static final Map<String, String> COMPARISONS = Map.of(
            "isEqualTo",
            "=",
            "isLessThan",
            "<",
            "isLessThanOrEqualTo",
            "<=",
            "isGreaterThan",
            ">",
            "isGreaterThanOrEqualTo",
            ">=");

    public static final Library LIBRARY = Library.named("MyBatis Dynamic SQL")
            .types(BUILDER, UTILITIES)
            .method(new Operation.Builds(Operation.Verb.UPDATE), "update")
            .method(new Operation.Builds(Operation.Verb.DELETE), "deleteFrom")
            .method(new Operation.Builds(Operation.Verb.INSERT), "insert*", "generalInsert")
            .build();

    private MyBatisDynamicSql() {}
}
