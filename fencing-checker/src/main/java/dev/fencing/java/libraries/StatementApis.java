package dev.fencing.java.libraries;

import java.util.List;
import java.util.Set;

/** How the database libraries run statements on connections. */
public final class StatementApis {

    /** The code by which MyBatis is made to batch its updates. */
    public static final String BATCH_EXECUTOR = "ExecutorType.BATCH";

    private static final String SPRING_JDBC = "org.springframework.jdbc.";
    private static final NamePattern SESSION = new NamePattern(
            "(jakarta|javax)\\.persistence\\.EntityManager|org\\.hibernate\\.(Stateless)?Session|org\\.apache\\.ibatis\\.session\\.SqlSession");
    private static final NamePattern CONNECTION =
            new NamePattern("java\\.sql\\.Connection|org\\.(jdbi\\.v3\\.core|skife\\.jdbi\\.v2)\\.Handle");
    private static final NamePattern CONTROLLED = new NamePattern(
            "(java\\.sql|jakarta|javax|org\\.(hibernate|jdbi|skife|jooq|apache\\.ibatis|mybatis|springframework\\.(transaction|jdbc|orm))|dev\\.fencing)\\..*");
    private static final NamePattern CONTROLS = new NamePattern(
            "commit|rollback\\w*|setAutoCommit|begin\\w*|abort|startTransaction|(in|use)Transaction|transaction(Result)?"
                    + "|prepareCall|create(Named)?StoredProcedure\\w+|create(Call|Script)|executeSqlScript");
    private static final NamePattern SWITCHES = new NamePattern("getTransaction|suspend|resume|unbindResource\\w*");
    private static final NamePattern MAY_EXECUTE =
            new NamePattern("(execute|update|query|fetch|map|list|get\\w*Result)\\w*");
    private static final NamePattern CALLS_PROCEDURE = new NamePattern("execute\\w*|call");
    private static final NamePattern OPENS_SESSION = new NamePattern("createEntityManager|open(Stateless)?Session");
    private static final NamePattern JDBI =
            new NamePattern("org\\.(jdbi\\.v3\\.core\\.Jdbi|skife\\.jdbi\\.v2\\.I?DBI)");

    private StatementApis() {}

    /** Whether a call with this operation sends a statement at once. */
    public static boolean sends(Operation operation) {
        return (operation.executes()
                        && !(operation instanceof Operation.Prepares)
                        && !(operation instanceof Operation.PreparesNamed))
                || operation instanceof Operation.RunsEach
                || operation instanceof Operation.RunsFiles;
    }

    /** Whether a method that has no operation sends a statement that the library generates. */
    public static boolean sends(String type, String method) {
        return (SESSION.matches(type) && method.matches("find|get|load|flush|lock|refresh"))
                || LibraryTypes.takesStatementId(type, method)
                || (type.startsWith(SPRING_JDBC + "core.simple.") && method.startsWith("execute"));
    }

    /** Whether a method of a type that is not known may execute a statement. */
    public static boolean mayExecute(String method) {
        return MAY_EXECUTE.matches(method);
    }

    /** Whether the SQL of a call may be any, if none is known for it. */
    public static boolean takesAnySql(String type, Operation operation) {
        return (operation instanceof Operation.Runs runs && !runs.overloaded())
                || operation instanceof Operation.RunsFiles
                || (operation instanceof Operation.Executes && type.startsWith("java.sql."));
    }

    /** Whether a method begins or ends a transaction, or runs a procedure or script, which may. */
    public static boolean controls(List<String> types, String method) {
        return (CONTROLS.matches(method)
                        && types.stream().anyMatch(type -> CONTROLLED.matches(type) || !type.contains(".")))
                || (CALLS_PROCEDURE.matches(method)
                        && types.stream()
                                .anyMatch(
                                        type -> type.endsWith(".SimpleJdbcCall") || type.endsWith(".StoredProcedure")))
                || (SWITCHES.matches(method)
                        && types.stream()
                                .anyMatch(type ->
                                        type.endsWith("TransactionManager") || type.endsWith("SynchronizationManager")))
                || (method.equals("call") && types.stream().anyMatch(type -> type.startsWith(SPRING_JDBC)));
    }

    /** Whether a library's method runs its statement on another thread, or only when its result is consumed. */
    public static boolean runsLater(String method) {
        return method.endsWith("Async")
                || method.equals("fetchLater")
                || method.equals("subscribe")
                || method.startsWith("fetchStream");
    }

    /** Whether a method only describes the rows of a query, which runs when a method of its result asks for them. */
    public static boolean describesRows(String type, String method) {
        return type.contains("JdbcClient")
                ? method.equals("query")
                : type.contains(".jdbi.") && method.matches("map\\w*|executeAndReturnGeneratedKeys");
    }

    /** Whether a method of a connection's object returns one that can take other connections. */
    public static boolean leadsToPool(String method, String result) {
        return method.equals("derive")
                || method.equals("getJdbi")
                || method.endsWith("Factory")
                || result.endsWith("Factory");
    }

    /** Whether such a method returns to a savepoint. */
    public static boolean undoesPart(String method, int arguments) {
        return method.equals("rollbackToSavepoint") || (method.equals("rollback") && arguments > 0);
    }

    /** Whether an object of a type keeps one connection, even between transactions. */
    public static boolean keepsConnection(String type) {
        return CONNECTION.matches(type);
    }

    /** Whether a method returns a connection or session that Spring does not manage. */
    public static boolean opensConnection(String type, String method) {
        return OPENS_SESSION.matches(method)
                || (method.equals("getConnection")
                        && (type.endsWith("DataSource") || type.equals("java.sql.DriverManager")))
                || (method.equals("open") && hasOwnConnections(type));
    }

    /** Whether a method passes its callback a handle, or an object on one, without a transaction. */
    public static boolean lendsHandle(String type, String method) {
        return hasOwnConnections(type) && method.matches("(with|use)(Handle|Extension)");
    }

    /** Whether the statements of a type never join Spring's transaction by themselves. */
    public static boolean hasOwnConnections(String type) {
        return JDBI.matches(type) || keepsConnection(type);
    }

    /** Whether a method returns the connection of Spring's transaction. */
    public static boolean returnsThreadConnection(String type, String method) {
        return type.equals(SPRING_JDBC + "datasource.DataSourceUtils") && method.endsWith("etConnection");
    }

    public static boolean releasesThreadConnection(String type, String method) {
        return type.equals(SPRING_JDBC + "datasource.DataSourceUtils") && method.endsWith("eleaseConnection");
    }

    /** Whether a value of this type, although made from a connection, gives a library no way to end its transaction. */
    public static boolean isPartOfStatement(String type) {
        return !keepsConnection(type)
                && !type.endsWith("Status")
                && !type.startsWith("org.jooq.DSL")
                && !type.endsWith("Configuration")
                && type.contains(".");
    }

    /** Whether a template executes the statement that its callback returns. */
    public static boolean executesPrepared(String method) {
        return Set.of("update", "batchUpdate", "query").contains(method);
    }

    /** Whether a method that returns update counts returns that of one statement, and at once. */
    public static boolean returnsOneCount(String method) {
        return Set.of("update", "execute", "executeUpdate", "executeLargeUpdate")
                .contains(method);
    }

    public static boolean isRowMapper(String type) {
        return type.startsWith(SPRING_JDBC) && type.endsWith("RowMapper");
    }

    public static boolean isOfMapper(String annotation) {
        return annotation.startsWith("org.apache.ibatis.annotations.");
    }

    public static boolean callsProcedure(String annotation) {
        return annotation.matches("org\\..*\\.(Procedure|SqlCall|SqlScript)");
    }

    /** Whether a mapper with this annotation, given by its simple name, keeps results between transactions. */
    public static boolean cachesQueries(String annotation) {
        return annotation.startsWith("CacheNamespace");
    }

    /** Whether a library implements the interfaces that extend this type. */
    public static boolean isRepository(String type) {
        return SpringData.isRepository(type);
    }

    /** Whether a type is a JDBC template or client of Spring, or a step of one. */
    public static boolean isOfTemplate(String type) {
        return type.startsWith("org.springframework.jdbc.core.");
    }

    /** Whether a statement that a library generates for a method of this name is a query. */
    public static boolean onlyReads(String method) {
        return method.matches("(find|get|read|query|select|count|exists|fetch|list).*");
    }

    /** Whether an annotation, given by its simple name, says that its method writes. */
    public static boolean marksWrite(String annotation) {
        return annotation.matches("Modifying|(Insert|Update|Delete)Provider");
    }

    public static boolean setsSavepoint(String method) {
        return method.equals("setSavepoint") || method.equals("createSavepoint");
    }
}
