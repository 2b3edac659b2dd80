package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.ReturnsName;
import dev.fencing.java.libraries.Operation.WritesTable;

/** The statement objects that a custom change returns for Liquibase to run. */
final class Liquibase {

    private static final String CORE = "liquibase.statement.core.";
    private static final String DATABASE = "liquibase.database.Database";

    static final Library LIBRARY = Library.named("Liquibase")
            .types(CORE + "UpdateStatement")
            .method(new WritesTable(2, "UPDATE"), "<init>")
            .types(CORE + "DeleteStatement")
            .method(new WritesTable(2, "DELETE"), "<init>")
            .types(CORE + "InsertStatement", CORE + "InsertSetStatement")
            .method(new WritesTable(2, "INSERT"), "<init>")
            .types(CORE + "InsertOrUpdateStatement")
            .method(new WritesTable(2, "INSERT or UPDATE"), "<init>")
            .types(DATABASE)
            .method(new ReturnsName(0), "correctObjectName")
            .method(new ReturnsName(2), "escapeTableName")
            .types(CORE + "RawSqlStatement", CORE + "RawParameterizedSqlStatement")
            .method(new Prepares(0), "<init>")
            .build();

    private Liquibase() {}
}
