package dev.fencing.runtime;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.internal.jdbc.H2;
import dev.fencing.runtime.internal.jdbc.Jdbc;
import dev.fencing.runtime.internal.jdbc.OwnWork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** A job table and a fenced table in a schema of their own, on one of the databases. */
final class JobService {

    static final Duration MINUTE = Duration.ofMinutes(1);
    static final FencedRows STOCK = FencedRows.of("inventory").ofOneJob().where("sku = :sku");

    private static final String SET_QUANTITY =
            "UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch ";

    static final FencedStatement SET_ONCE = FencedStatement.update(SET_QUANTITY + "< :epoch", STOCK);
    static final FencedStatement SET = FencedStatement.update(SET_QUANTITY + "<= :epoch", STOCK.reentrant());

    static final FencedStatement SET_NUMBERED = FencedStatement.update("""
            UPDATE inventory SET quantity = :quantity, writer_epoch = :epoch, writer_seq = :seq
             WHERE sku = :sku AND (writer_epoch < :epoch OR writer_epoch = :epoch AND writer_seq < :seq)
            """, STOCK.sequenceColumn("writer_seq"));

    static final FencedStatement DELETE = FencedStatement.delete(
            "DELETE FROM inventory WHERE sku = :sku AND writer_epoch <= :epoch", STOCK.reentrant());

    final TestDatabase database;
    final DataSource dataSource;
    final String schema;

    private JobService(TestDatabase database, String schema, DataSource dataSource) {
        this.database = database;
        this.schema = schema;
        this.dataSource = dataSource;
    }

    static JobService on(TestDatabase database) throws SQLException {
        return on(database, "");
    }

    /**
     * Creates the tables in a new schema.
     *
     * @param options what to add to the JDBC URL
     */
    static JobService on(TestDatabase database, String options) throws SQLException {
        String schema = TestDatabase.freshSchema();
        return on(database, schema, database.open(schema, options));
    }

    static JobService on(TestDatabase database, String schema, DataSource dataSource) throws SQLException {
        JobService service = new JobService(database, schema, dataSource);
        service.execute(service.ddl("""
                CREATE TABLE jobs (
                    id BIGINT PRIMARY KEY,
                    status VARCHAR(16) NOT NULL,
                    run_at {timestamp} NOT NULL,
                    lease_epoch BIGINT DEFAULT 0 NOT NULL,
                    lease_expires_at {timestamp} NULL,
                    worker VARCHAR(100) NULL)"""));
        service.execute("CREATE TABLE inventory (sku VARCHAR(40) PRIMARY KEY, quantity INT NOT NULL,"
                + " writer_epoch BIGINT DEFAULT 0 NOT NULL, writer_seq BIGINT DEFAULT 0 NOT NULL)");
        return service;
    }

    /** Creates the runtime's tables from the DDL in its jar, and the inventory table. */
    static JobService withShippedTables(TestDatabase database) throws SQLException, IOException {
        JobService service = on(database);
        service.execute("DROP TABLE jobs");
        String name = switch (database) {
            case POSTGRESQL -> "postgresql";
            case MARIADB, MYSQL_DRIVER -> database.isRealMySql() ? "mysql" : "mariadb";
            case H2 -> "h2";
        };
        try (InputStream script = Arbiter.class.getResourceAsStream("schema/" + name + ".sql");
                Connection connection = service.dataSource.getConnection()) {
            for (String statement : new String(script.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(";\\R", -1)) {
                Jdbc.execute(connection, statement);
            }
        }
        return service;
    }

    /** Creates the tables with a due job 7, and an item A with quantity 10. */
    static JobService withJobAndItem(TestDatabase database) throws SQLException {
        JobService service = on(database);
        service.enqueue(7);
        service.stock("A", 10);
        return service;
    }

    long quantity() throws SQLException {
        return number("SELECT quantity FROM inventory WHERE sku = 'A'");
    }

    /** A pool that starts on first use, so that the test can still configure it. */
    HikariDataSource pool(int size) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(dataSource);
        pool.setMaximumPoolSize(size);
        return pool;
    }

    /** Reads an item's quantity under a row lock and writes back one more, without an epoch. */
    static long increment(FencedTransaction transaction, String sku) throws SQLException {
        try (PreparedStatement read =
                transaction.connection().prepareStatement("SELECT quantity FROM inventory WHERE sku = ? FOR UPDATE")) {
            read.setString(1, sku);
            try (ResultSet row = read.executeQuery()) {
                return row.next()
                        ? Jdbc.update(
                                transaction.connection(),
                                "UPDATE inventory SET quantity = ? WHERE sku = ?",
                                row.getInt(1) + 1,
                                sku)
                        : 0;
            }
        }
    }

    /** Returns a service for the same schema that uses a connection pool. */
    JobService pooled() {
        return new JobService(database, schema, TestDatabase.pooled(dataSource));
    }

    String ddl(String sql) {
        String timestamp = database.isMariaDb() ? "TIMESTAMP(6)" : "TIMESTAMP WITH TIME ZONE";
        return sql.replace("{timestamp}", timestamp);
    }

    /** Creates a shared counter named {@code job_epoch}, in the form that the database needs. */
    JobTable sharedCounter() throws SQLException {
        createSharedCounter();
        return JobTable.newBuilder("jobs").sharedCounter("job_epoch").build();
    }

    void createSharedCounter() throws SQLException {
        if (database == TestDatabase.POSTGRESQL) {
            execute("CREATE SEQUENCE job_epoch CACHE 1 NO CYCLE");
        } else {
            execute("CREATE TABLE job_epoch (epoch BIGINT NOT NULL)");
            execute("INSERT INTO job_epoch VALUES (0)");
        }
    }

    /** A log of effects, in the job table's database. */
    EffectLog effects(Arbiter arbiter) throws SQLException {
        execute("CREATE TABLE IF NOT EXISTS fencing_effect (job_id BIGINT NOT NULL, step VARCHAR(100) NOT NULL,"
                + " epoch BIGINT NOT NULL, PRIMARY KEY (job_id, step))");
        return EffectLog.of(arbiter, "fencing_effect");
    }

    /** Resets the shared counter to its initial value. */
    void restartSharedCounter() throws SQLException {
        execute(
                database == TestDatabase.POSTGRESQL
                        ? "ALTER SEQUENCE job_epoch RESTART"
                        : "UPDATE job_epoch SET epoch = 0");
    }

    Arbiter arbiter() throws SQLException {
        return Arbiter.of(dataSource, JobTable.of("jobs"));
    }

    void enqueue(long... ids) throws SQLException {
        Arbiter arbiter = arbiter();
        long[] enqueued = inTransaction(connection -> {
            for (long id : ids) {
                arbiter.enqueue(connection, JobId.of(id), Duration.ZERO);
            }
            return ids;
        });
        if (enqueued.length == 0) {
            throw new IllegalArgumentException("no job to enqueue");
        }
    }

    Claim claim(long id) throws SQLException {
        return arbiter().claim(JobId.of(id), "worker", MINUTE).orElseThrow();
    }

    /** Returns a claim whose lease has expired. */
    Claim claimAndLapse(long id) throws SQLException {
        Claim claim = claim(id);
        lapse(id);
        return claim;
    }

    void lapse(long id) throws SQLException {
        String past =
                database.isMariaDb() ? "CURRENT_TIMESTAMP - INTERVAL 1 HOUR" : "CURRENT_TIMESTAMP - INTERVAL '1' HOUR";
        execute("UPDATE jobs SET lease_expires_at = " + past + " WHERE id = " + id);
    }

    void stock(String sku, int quantity) throws SQLException {
        execute("INSERT INTO inventory (sku, quantity) VALUES ('" + sku + "', " + quantity + ")");
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            Jdbc.execute(connection, sql);
        }
    }

    long number(String query) throws SQLException {
        return numbers(query).get(0);
    }

    List<Long> numbers(String query) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement statement = connection.prepareStatement(query);
                ResultSet rows = statement.executeQuery()) {
            List<Long> numbers = new ArrayList<>();
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
            return numbers;
        }
    }

    String text(String query) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement statement = connection.prepareStatement(query);
                ResultSet rows = statement.executeQuery()) {
            rows.next();
            return rows.getString(1);
        }
    }

    /** Runs the work in one transaction. */
    <T> T inTransaction(Jdbc.Work<T> work) throws SQLException {
        return OwnWork.inOwnTransaction(dataSource, work);
    }

    Connection transaction(int isolation) throws SQLException {
        Connection connection = dataSource.getConnection();
        connection.setTransactionIsolation(isolation);
        connection.setAutoCommit(false);
        return connection;
    }

    /** Returns an upsert that allows one write per row and claim. */
    static FencedStatement upsert(TestDatabase database) {
        String insert = "INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, :quantity, :epoch) ";
        String sql = switch (database) {
            case POSTGRESQL -> insert + """
                            ON CONFLICT (sku) DO UPDATE
                               SET quantity = EXCLUDED.quantity, writer_epoch = EXCLUDED.writer_epoch
                             WHERE inventory.writer_epoch < EXCLUDED.writer_epoch""";
            case MARIADB, MYSQL_DRIVER -> insert + """
                            ON DUPLICATE KEY UPDATE
                                quantity = IF(writer_epoch < VALUES(writer_epoch), VALUES(quantity), quantity),
                                writer_epoch = GREATEST(writer_epoch, VALUES(writer_epoch))""";
            case H2 -> """
                            MERGE INTO inventory t
                            USING (SELECT CAST(:sku AS VARCHAR(40)) AS sku, CAST(:quantity AS INT) AS quantity,
                                          CAST(:epoch AS BIGINT) AS epoch) s
                               ON t.sku = s.sku
                             WHEN MATCHED AND t.writer_epoch < s.epoch THEN
                                UPDATE SET quantity = s.quantity, writer_epoch = s.epoch
                             WHEN NOT MATCHED THEN
                                INSERT (sku, quantity, writer_epoch) VALUES (s.sku, s.quantity, s.epoch)""";
        };
        return FencedStatement.upsert(sql, STOCK);
    }

    /** Returns an insert that is fenced by the epoch in the job's row. */
    static FencedStatement insert(TestDatabase database) {
        String lock = switch (database) {
            case POSTGRESQL -> "FOR SHARE";
            case MARIADB, MYSQL_DRIVER -> "LOCK IN SHARE MODE";
            case H2 -> "FOR UPDATE";
        };
        return FencedStatement.insert(
                "INSERT INTO inventory (sku, quantity, writer_epoch) SELECT :sku, 1, :epoch FROM (SELECT 1) one WHERE EXISTS"
                        + " (SELECT 1 FROM jobs WHERE id = :job AND lease_epoch = :epoch " + lock + ")",
                JobTable.of("jobs"));
    }

    /** Writes row A, any number of times per claim. */
    WriteOutcome set(FencingToken token, int quantity) throws SQLException {
        return write(SET, token, quantity);
    }

    /** Writes row A once per claim. */
    WriteOutcome setOnce(FencingToken token, int quantity) throws SQLException {
        return write(SET_ONCE, token, quantity);
    }

    private WriteOutcome write(FencedStatement statement, FencingToken token, int quantity) throws SQLException {
        return inTransaction(connection ->
                statement.bind(token).set("quantity", quantity).set("sku", "A").execute(connection));
    }
}
