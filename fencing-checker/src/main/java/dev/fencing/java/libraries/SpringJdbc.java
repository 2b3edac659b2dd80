package dev.fencing.java.libraries;

import dev.fencing.java.libraries.Operation.Binds;
import dev.fencing.java.libraries.Operation.Executes;
import dev.fencing.java.libraries.Operation.Opens;
import dev.fencing.java.libraries.Operation.Outcome;
import dev.fencing.java.libraries.Operation.Passes;
import dev.fencing.java.libraries.Operation.Prepares;
import dev.fencing.java.libraries.Operation.Runs;
import dev.fencing.java.libraries.Operation.RunsEach;
import dev.fencing.java.libraries.Operation.RunsFiles;
import dev.fencing.java.libraries.Operation.Values;
import dev.fencing.java.libraries.Operation.WrapsValues;
import dev.fencing.java.libraries.Operation.WritesTable;

/** {@code org.springframework.jdbc}: the templates, the client and the simple insert. */
public final class SpringJdbc {

    private static final String CORE = "org.springframework.jdbc.core.";

    private static final String CONNECTION = "java.sql.Connection";
    private static final String INIT = "org.springframework.jdbc.datasource.init.";
    private static final String IO = "org.springframework.core.io.";

    static final Library LIBRARY = Library.named("Spring JDBC")
            .types(CORE + "JdbcTemplate", CORE + "JdbcOperations")
            .method(new RunsEach(), "batchUpdate")
            .method(new Runs(0, new Values.InOrder(1), Outcome.COUNT), "update", "batchUpdate")
            .method(new Runs(0, new Values.InOrder(1), Outcome.ROWS), "query", "queryFor*")
            .method(new Runs(0, new Values.None(), Outcome.NOTHING), "execute")
            .method(new Passes(CONNECTION), "update", "batchUpdate", "query", "execute", "call")
            .types(CORE + "ConnectionCallback", CORE + "PreparedStatementCreator", CORE + "CallableStatementCreator")
            .method(new Passes(CONNECTION), "*")
            .types(CORE + "StatementCallback")
            .method(new Passes("java.sql.Statement"), "*")
            .types(
                    CORE + "PreparedStatementCallback",
                    CORE + "CallableStatementCallback",
                    CORE + "PreparedStatementSetter",
                    CORE + "ParameterizedPreparedStatementSetter")
            .method(new Passes("java.sql.PreparedStatement"), "*")
            .types(CORE + "namedparam.NamedParameterJdbcTemplate", CORE + "namedparam.NamedParameterJdbcOperations")
            .method(new Runs(0, new Values.ByName(1), Outcome.COUNT), "update", "batchUpdate")
            .method(new Runs(0, new Values.ByName(1), Outcome.ROWS), "query", "queryFor*", "execute")
            .method(new Operation.Returns(CORE + "JdbcTemplate"), "getJdbcTemplate", "getJdbcOperations")
            .types(CORE + "support.JdbcDaoSupport", CORE + "namedparam.NamedParameterJdbcDaoSupport")
            .method(new Operation.Returns(CORE + "JdbcTemplate"), "getJdbcTemplate")
            .method(
                    new Operation.Returns(CORE + "namedparam.NamedParameterJdbcTemplate"),
                    "getNamedParameterJdbcTemplate")
            .method(new Operation.Returns(CONNECTION), "getConnection")
            .types(
                    CORE + "JdbcTemplate",
                    CORE + "support.JdbcDaoSupport",
                    CORE + "namedparam.NamedParameterJdbcDaoSupport")
            .method(new Operation.Returns("javax.sql.DataSource"), "getDataSource")
            .types("org.springframework.jdbc.datasource.DataSourceUtils")
            .method(new Operation.Returns(CONNECTION), "getConnection", "doGetConnection")
            .types(CORE + "simple.JdbcClient")
            .method(new Prepares(0), "sql")
            .method(new Operation.Returns(CORE + "simple.JdbcClient"), "create")
            .types(CORE + "simple.JdbcClient.StatementSpec")
            .method(new Binds(new Values.One()), "param")
            .method(new Binds(new Values.InOrder(0)), "param", "params")
            .method(new Binds(new Values.ByName(0)), "params", "paramSource")
            .method(new Executes(Outcome.COUNT), "update")
            .method(new Executes(Outcome.ROWS), "query")
            .types(CORE + "simple.JdbcClient.BatchSpec")
            .method(new Operation.BindsRows(false), "entry")
            .method(new Operation.BindsRows(true), "entries")
            .method(new Executes(Outcome.COUNT), "update")
            .types(
                    CORE + "simple.SimpleJdbcInsert",
                    CORE + "simple.SimpleJdbcInsertOperations",
                    CORE + "simple.AbstractJdbcInsert")
            .method(new WritesTable(0), "withTableName", "setTableName")
            .types(
                    "org.springframework.jdbc.datasource.SingleConnectionDataSource",
                    CORE + "BatchPreparedStatementSetter",
                    CORE + "SqlParameterValue",
                    CORE + "namedparam.SqlParameterSource",
                    CORE + "namedparam.MapSqlParameterSource")
            .types(
                    CORE + "namedparam.BeanPropertySqlParameterSource",
                    CORE + "namedparam.SimplePropertySqlParameterSource")
            .method(new WrapsValues(), "<init>")
            .types(CORE + "ArgumentPreparedStatementSetter", CORE + "ArgumentTypePreparedStatementSetter")
            .method(new WrapsValues(), "<init>")
            .types(CORE + "PreparedStatementCreatorFactory")
            .method(new Prepares(0), "<init>")
            .method(new Binds(new Values.InOrder(0)), "newPreparedStatementCreator", "newPreparedStatementSetter")
            .types(INIT + "ScriptUtils")
            .method(new RunsFiles(1, 2), "executeSqlScript")
            .types(INIT + "ResourceDatabasePopulator")
            .method(new RunsFiles(0, Integer.MAX_VALUE), "<init>", "addScript", "addScripts", "setScripts")
            .types(IO + "ClassPathResource", IO + "FileSystemResource", IO + "PathResource", IO + "UrlResource")
            .method(new Opens(true), "<init>")
            .types(IO + "support.EncodedResource")
            .method(new Opens(false), "<init>")
            .types(
                    IO + "ResourceLoader",
                    IO + "DefaultResourceLoader",
                    "org.springframework.context.ApplicationContext")
            .method(new Opens(true), "getResource")
            .types(CORE + "namedparam.SqlParameterSourceUtils")
            .method(new WrapsValues(), "createBatch")
            .build();

    private SpringJdbc() {}

    /** Whether a method of a statement's factory takes other SQL than the factory's own as its first argument. */
    public static boolean replacesSql(String method, int arguments) {
        return method.equals("newPreparedStatementCreator") && arguments == 2;
    }
}
