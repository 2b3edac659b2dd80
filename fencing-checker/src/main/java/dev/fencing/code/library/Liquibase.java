package dev.fencing.code.library;

import dev.fencing.code.library.Operation.Prepares;
import dev.fencing.code.library.Operation.WritesTable;

/** The statement objects that a custom change returns for Liquibase to run. */
final class Liquibase {

    private static final String CORE = "liquibase.statement.core.";

    static final Library LIBRARY = Library.named("Liquibase")
            .types(
                    CORE + "UpdateStatement",
                    CORE + "DeleteStatement",
                    CORE + "InsertStatement",
                    CORE + "InsertSetStatement",
                    CORE + "InsertOrUpdateStatement")
            .method(new WritesTable(2), "<init>")
            .types(CORE + "RawSqlStatement", CORE + "RawParameterizedSqlStatement")
            .method(new Prepares(0), "<init>")
            .build();

    private Liquibase() {}
}
