package dev.fencing.java.libraries;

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
            "org.jooq.impl.DefaultConnectionProvider#<init>",
            "org.jooq.impl.DefaultDSLContext#<init>",
            "org.jdbi.v3.core.Jdbi#create",
            "org.jdbi.v3.core.Jdbi#open");

    private static final Set<String> CONFIGURATIONS =
            Set.of("org.jooq.Configuration", "org.jooq.impl.DefaultConfiguration");

    private static final Set<String> SETTINGS =
            Set.of("org.jooq.SQLDialect", "org.jooq.conf.Settings", "java.time.Clock");

    private ConnectionWrappers() {}

    /** Whether a method may give a configuration the connection in its argument, whose type may be unknown. */
    public static boolean reconfigures(String type, String method, String argument) {
        return CONFIGURATIONS.contains(type)
                && (method.equals("derive") || method.equals("set"))
                && !SETTINGS.contains(argument);
    }

    /** Whether a method, or the constructor {@code <init>}, wraps its first argument. */
    public static boolean wraps(String type, String method) {
        return FACTORIES.contains(type + "#" + method);
    }

    /** Whether a method of a connection or wrapper commits. jOOQ commits after a transaction callback. */
    public static boolean commits(String method) {
        return Set.of("commit", "transaction", "transactionResult").contains(method);
    }
}
