package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Binds;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.Values;

/** {@code org.jdbi.v3} and {@code org.skife.jdbi.v2}: handles and their statements. */
final class Jdbi {

    private static final String CORE = "org.jdbi.v3.core.";

    private static final String OLD = "org.skife.jdbi.v2.";

    static final Library LIBRARY = Library.named("JDBI")
            .types(CORE + "Jdbi")
            .method(new Returns(CORE + "Jdbi"), "create")
            .method(new Passes(CORE + "Handle"), "withHandle", "useHandle", "inTransaction", "useTransaction")
            .types(CORE + "Handle")
            .method(new Passes(CORE + "Handle"), "inTransaction", "useTransaction")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT), "execute")
            .method(new Prepares(0), "createUpdate", "createQuery", "createCall", "createScript", "prepareBatch")
            .method(new Prepares(0, new Values.InOrder(1)), "select")
            .method(new Returns(CORE + "statement.Batch"), "createBatch")
            .types(CORE + "statement.Batch")
            .method(new Runs(0, new Values.None(), Outcome.LATER), "add")
            .method(new Returns(CORE + "statement.Batch"), "add")
            .types(
                    CORE + "statement.Update",
                    CORE + "statement.PreparedBatch",
                    CORE + "statement.Query",
                    CORE + "statement.SqlStatement",
                    CORE + "statement.Call",
                    CORE + "statement.Script")
            .method(new Binds(new Values.OneFromZero()), "bind", "bindByType")
            .method(new Binds(new Values.ByName(0)), "bindMap", "bindBean", "bindMethods", "bindFields")
            .method(new Operation.Batches(), "add")
            .method(new Executes(Outcome.COUNT), "execute")
            .method(new Executes(Outcome.ROWS), "executeAndReturnGeneratedKeys", "mapTo", "mapToMap", "map")
            .types(OLD + "DBI", OLD + "IDBI")
            .method(new Passes(OLD + "Handle"), "withHandle", "useHandle", "inTransaction", "useTransaction")
            .types(OLD + "Handle")
            .method(new Passes(OLD + "Handle"), "inTransaction", "useTransaction")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT), "execute", "insert", "update")
            .method(new Prepares(0), "createStatement", "createQuery", "createCall", "createScript", "prepareBatch")
            .method(new Prepares(0, new Values.InOrder(1)), "select")
            .method(new Returns(OLD + "Batch"), "createBatch")
            .types(OLD + "Batch")
            .method(new Runs(0, new Values.None(), Outcome.LATER), "add")
            .method(new Returns(OLD + "Batch"), "add")
            .types(OLD + "Update", OLD + "PreparedBatch", OLD + "Query", OLD + "Call", OLD + "Script")
            .method(new Binds(new Values.OneFromZero()), "bind")
            .method(new Binds(new Values.ByName(0)), "bindFromMap", "bindFromProperties")
            .method(new Executes(Outcome.COUNT), "execute")
            .method(new Executes(Outcome.ROWS), "executeAndReturnGeneratedKeys", "mapTo", "map", "list", "first")
            .build();

    private Jdbi() {}
}
