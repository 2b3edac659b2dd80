package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Batches;
import dev.fencing.java.libraries.Operation.Binds;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.FetchesResult;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Returns;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.WritesRow;

/** {@code java.sql} */
final class PlainJdbc {

    static final String ROWS = "java.sql.ResultSet";

    static final Library LIBRARY = Library.named("JDBC")
            .types("javax.sql.DataSource", "java.sql.DriverManager")
            .method(new Returns("java.sql.Connection"), "getConnection")
            .types("java.sql.Connection")
            .method(new Prepares(0), "prepareStatement", "prepareCall")
            .method(new Returns("java.sql.Statement"), "createStatement")
            .method(new Returns("java.sql.PreparedStatement"), "prepareStatement")
            .method(new Returns("java.sql.CallableStatement"), "prepareCall")
            .types("javax.sql.rowset.RowSetProvider")
            .method(new Returns("javax.sql.rowset.RowSetFactory"), "newFactory")
            .types("javax.sql.rowset.RowSetFactory")
            .method(new Returns("javax.sql.RowSet"), "create*")
            .types("java.sql.Statement", "java.sql.PreparedStatement", "java.sql.CallableStatement")
            .method(new Runs(0, new Values.None(), Outcome.COUNT), "executeUpdate", "executeLargeUpdate")
            .method(
                    new Executes(Outcome.COUNT),
                    "executeUpdate",
                    "executeLargeUpdate",
                    "executeBatch",
                    "executeLargeBatch")
            .method(new Runs(0, new Values.None(), Outcome.ROWS), "executeQuery")
            .method(new Executes(Outcome.ROWS), "executeQuery")
            .method(new Runs(0, new Values.None(), Outcome.FLAG), "execute")
            .method(new Executes(Outcome.FLAG), "execute")
            .method(new Runs(0, new Values.None(), Outcome.LATER), "addBatch")
            .method(new Batches(), "addBatch")
            .method(new FetchesResult(), "getUpdateCount", "getLargeUpdateCount", "getResultSet", "getMoreResults")
            .method(new Binds(new Values.One()), "set*")
            .method(new Returns(ROWS), "executeQuery", "getResultSet")
            .method(new Returns("java.sql.Connection"), "getConnection")
            .types(ROWS, "javax.sql.RowSet", "javax.sql.rowset.JdbcRowSet", "javax.sql.rowset.CachedRowSet")
            .method(new WritesRow(), "updateRow", "insertRow", "deleteRow", "acceptChanges")
            .types("javax.sql.RowSet", "javax.sql.rowset.JdbcRowSet", "javax.sql.rowset.CachedRowSet")
            .method(new Prepares(0), "setCommand")
            .build();

    private PlainJdbc() {}
}
