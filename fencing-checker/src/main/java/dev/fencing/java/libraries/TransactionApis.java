package dev.fencing.java.libraries;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How Spring, Jakarta, JDBI and jOOQ run code in a transaction. */
public final class TransactionApis {

    private static final Pattern JOINING = Pattern.compile(
            "org\\.springframework\\.(jdbc\\.core\\..*Jdbc(Template|Operations|Client|Insert|DaoSupport)|data\\.jdbc\\.core\\.JdbcAggregate\\w+|orm\\..*Template)"
                    + "|(jakarta|javax)\\.persistence\\.EntityManager|org\\.hibernate\\.Session|org\\.jooq\\.DSLContext"
                    + "|org\\.apache\\.ibatis\\.session\\.SqlSession|org\\.mybatis\\.spring\\.SqlSessionTemplate|com\\.querydsl\\.jpa\\..*Factory");

    public static final String ANNOTATION = "Transactional";

    private TransactionApis() {}

    /** Whether a method runs its callback in a transaction that is bound to the thread. */
    public static boolean bindsToThread(String receiverType, String method) {
        return (receiverType.endsWith("TransactionTemplate") || receiverType.endsWith("TransactionOperations"))
                && method.startsWith("execute");
    }

    /** Whether a call may begin, run or flush a transaction, judging only by the names. It proves nothing. */
    public static boolean mayFlush(String receiverType, String method) {
        return (receiverType + method).contains("Transaction") || method.equals("flush");
    }

    /** Whether a call may begin a transaction by hand, judging only by the names. It proves nothing. */
    public static boolean begins(String receiverType, String method) {
        return method.startsWith("begin")
                || method.equals("setAutoCommit")
                || (receiverType.endsWith("TransactionManager") && method.equals("getTransaction"));
    }

    /** Whether a method passes its callback a handle that is in a transaction. */
    public static boolean passesHandle(String method) {
        return Stream.of("inTransaction", "useTransaction", "transaction", "transactionResult")
                .anyMatch(method::equals);
    }

    /** Whether objects of a type keep one session, even between transactions. */
    public static boolean isSession(String type) {
        return type.endsWith("Connection") || type.endsWith("Handle");
    }

    /** Whether a callback with that handle becomes a savepoint inside another transaction, rather than joining it. */
    public static boolean nestsBySavepoint(String method) {
        return method.startsWith("transaction");
    }

    /** Whether objects of a library's type take their connection from Spring. A plain connection does not. */
    public static boolean joins(String type) {
        return JOINING.matcher(type).matches();
    }

    /**
     * Whether a type is likely to be a template, a repository or a mapper, judging only by its name. It proves nothing.
     */
    public static boolean looksLikeDatabase(String type) {
        return Stream.of(
                        "JdbcTemplate",
                        "JdbcOperations",
                        "JdbcClient",
                        "EntityManager",
                        "DSLContext",
                        "Repository",
                        "Mapper")
                .anyMatch(type::endsWith);
    }

    /** Whether calls on objects of a type are likely to run queries, judging only by its name. */
    public static boolean mayQuery(String type) {
        return looksLikeDatabase(type) || type.endsWith("QueryFactory");
    }

    /** Whether a method of a connection or transaction manager may release locks. */
    public static boolean ends(String method) {
        return ConnectionWrappers.commits(method) || method.equals("rollback") || method.equals("setAutoCommit");
    }
}
