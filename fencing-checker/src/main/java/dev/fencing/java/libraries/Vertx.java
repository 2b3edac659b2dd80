package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Lists;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Values;

/** The SQL client of Vert.x. */
final class Vertx {

    static final Library LIBRARY = Library.named("Vert.x")
            .types("io.vertx.sqlclient.Pool", "io.vertx.sqlclient.SqlClient", "io.vertx.sqlclient.SqlConnection")
            .method(new Prepares(0), "query", "preparedQuery", "prepare")
            .method(new Passes("io.vertx.sqlclient.SqlConnection"), "withConnection", "withTransaction")
            .types("io.vertx.sqlclient.Query", "io.vertx.sqlclient.PreparedQuery")
            .method(new Executes(Outcome.COUNT, new Values.InOrder(0)), "execute")
            .method(new Executes(Outcome.COUNT, new Values.InOrder(0)), "executeBatch")
            .types("io.vertx.sqlclient.Tuple")
            .method(new Lists(), "tuple", "of", "wrap", "from")
            .build();

    private Vertx() {}
}
