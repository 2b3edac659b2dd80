package dev.fencing.runtime;

import com.mysql.cj.jdbc.MysqlConnectionPoolDataSource;
import dev.fencing.fixtures.database.DatabaseServer;
import dev.fencing.fixtures.database.MariaDbServer;
import dev.fencing.fixtures.database.MySqlServer;
import dev.fencing.fixtures.database.PostgreSqlServer;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.ConnectionPoolDataSource;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.h2.jdbcx.JdbcDataSource;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGConnectionPoolDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** The real databases that the tests run against, each started once. A test gets a schema of its own. */
enum TestDatabase {
    POSTGRESQL {
        @Override
        DataSource open(String schema, String options) throws SQLException {
            return openPostgres(server(this), schema, options);
        }
    },
    MARIADB {
        @Override
        DataSource open(String schema, String options) throws SQLException {
            DatabaseServer server = server(this);
            run(server.url(), "CREATE DATABASE IF NOT EXISTS " + schema);
            return new MariaDbDataSource("jdbc:mariadb://localhost:" + server.port() + "/" + schema
                    + "?user=root&sslMode=disable" + options);
        }
    },
    /** MySQL's driver: on MySQL in the profile {@code servers}, otherwise on MariaDB. */
    MYSQL_DRIVER {
        @Override
        DataSource open(String schema, String options) throws SQLException {
            MysqlConnectionPoolDataSource dataSource = new MysqlConnectionPoolDataSource();
            int port = server(isRealMySql() ? this : MARIADB).port();
            String server = "jdbc:mysql://127.0.0.1:" + port + "/";
            String login = "?user=root&sslMode=DISABLED";
            run(server + login, "CREATE DATABASE IF NOT EXISTS " + schema);
            dataSource.setUrl(server + schema + login + options);
            return dataSource;
        }
    },
    H2 {
        @Override
        DataSource open(String schema, String options) {
            JdbcDataSource dataSource = new JdbcDataSource();
            dataSource.setURL("jdbc:h2:mem:" + schema + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=10000" + options);
            return dataSource;
        }
    };

    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static final Map<TestDatabase, DatabaseServer> SERVERS = new EnumMap<>(TestDatabase.class);

    /** Opens a schema, creating it if it is not there. */
    abstract DataSource open(String schema, String options) throws SQLException;

    /** Wraps a data source from {@link #open} in a pool, for tests that need many connections. */
    static DataSource pooled(DataSource dataSource) {
        if (dataSource instanceof PGSimpleDataSource postgres) {
            PGConnectionPoolDataSource pool = new PGConnectionPoolDataSource();
            pool.setUrl(postgres.getURL());
            pool.setUser(postgres.getUser());
            return JdbcConnectionPool.create(pool);
        }
        return JdbcConnectionPool.create((ConnectionPoolDataSource) dataSource);
    }

    /** The name of a schema that no other test uses. */
    static String freshSchema() {
        return "s" + SCHEMAS.incrementAndGet();
    }

    boolean isRealMySql() {
        return this == MYSQL_DRIVER && Boolean.getBoolean("fencing.test.mysql");
    }

    /** The MariaDB or MySQL collation under which all different strings are unequal. */
    String exactCollation() {
        return isRealMySql() ? "utf8mb4_0900_bin" : "utf8mb4_nopad_bin";
    }

    boolean isMariaDb() {
        return this == MARIADB || this == MYSQL_DRIVER;
    }

    static DataSource openPostgres(DatabaseServer server, String schema, String options) throws SQLException {
        String url = server.url();
        run(url, "CREATE SCHEMA IF NOT EXISTS " + schema);
        PGSimpleDataSource dataSource = new PGSimpleDataSource();
        dataSource.setUrl(url + "&currentSchema=" + schema + options);
        return dataSource;
    }

    private static void run(String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            Jdbc.execute(connection, sql);
        }
    }

    /** Returns the server of a database, which stays borrowed until the JVM exits. */
    private static synchronized DatabaseServer server(TestDatabase database) {
        return SERVERS.computeIfAbsent(database, TestDatabase::start);
    }

    private static DatabaseServer start(TestDatabase database) {
        try {
            if (database == POSTGRESQL) {
                return PostgreSqlServer.startWith(Map.of("fsync", "off", "synchronous_commit", "on"));
            }
            DatabaseServer server = database == MARIADB
                    ? MariaDbServer.start()
                    : MySqlServer.startWith("--skip-log-bin", "--max-connections=300");
            run(server.url(), "SET GLOBAL innodb_flush_log_at_trx_commit = 2");
            return server;
        } catch (IOException | InterruptedException | SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
