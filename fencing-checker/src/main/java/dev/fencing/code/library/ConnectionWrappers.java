package dev.fencing.code.library;

import java.util.Set;

/** Library objects that execute everything on the connection, or the wrapper of one, that they are created from. */
public final class ConnectionWrappers {

    private static final Set<String> FACTORIES = Set.of(
            "org.springframework.jdbc.datasource.SingleConnectionDataSource#<init>",
            "org.springframework.jdbc.core.JdbcTemplate#<init>",
            "org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate#<init>",
            "org.springframework.jdbc.core.simple.SimpleJdbcInsert#<init>",
            "org.springframework.jdbc.core.simple.JdbcClient#create",
            "org.jooq.impl.DSL#using",
            "org.jdbi.v3.core.Jdbi#create",
            "org.jdbi.v3.core.Jdbi#open");

    private ConnectionWrappers() {}

    /** Whether a method, or the constructor {@code <init>}, wraps its first argument. */
    public static boolean wraps(String type, String method) {
        return FACTORIES.contains(type + "#" + method);
    }

    /** Whether a method of a connection or wrapper commits. jOOQ commits after a transaction callback. */
    public static boolean commits(String method) {
        return Set.of("commit", "transaction", "transactionResult").contains(method);
    }
}
