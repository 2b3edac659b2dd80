package bank;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.fencing.runtime.Arbiter;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencingDataSource;
import dev.fencing.runtime.LeaseKeeper;
import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.WriteScope;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;

/** The test's own way to the database, and what must hold for each way of writing. */
record Bank(String url) {

    /** The trigger stands in for enforcing guards. */
    void create() throws Exception {
        execute(new String(Arbiter.class.getResourceAsStream("schema/postgresql.sql").readAllBytes(), UTF_8));
        execute("""
                CREATE TABLE account (id bigint PRIMARY KEY, balance bigint NOT NULL);
                INSERT INTO account VALUES (1, 0);
                CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'Fenced out'; END $$;
                CREATE TRIGGER guard BEFORE UPDATE ON account FOR EACH ROW
                    WHEN (CONCAT(current_setting('fencing.epoch', true), current_setting('fencing.non_job', true)) = '')
                    EXECUTE FUNCTION refuse()
                """);
    }

    /** The write adds 100 in a healthy job and in a non-job writer, and nothing in a replaced job or elsewhere. */
    void assertFenced(LeaseKeeper keeper, DataSource pool, FencingDataSource.Task<Exception> write) throws Exception {
        long before = balance();
        run(keeper, pool, write);
        assertEquals(before + 100, balance());

        assertThrows(
                FencedOutException.class,
                () -> run(keeper, pool, () -> {
                    execute("UPDATE fencing_lease SET lease_epoch = lease_epoch + 1, status = 'done'");
                    write.run();
                }));
        Thread.interrupted();
        assertEquals(before + 100, balance());

        try (WriteScope scope = WriteScope.nonJob()) {
            write.run();
        }
        assertThrows(Exception.class, write::run);
        assertEquals(before + 200, balance());
    }

    void run(LeaseKeeper keeper, DataSource pool, FencingDataSource.Task<Exception> task) throws Exception {
        assertTrue(NamedLeases.of(keeper)
                .runIfFree(
                        UUID.randomUUID().toString(),
                        "test",
                        Duration.ofMinutes(5),
                        execution -> FencingDataSource.of(pool).runFenced(execution, task)));
    }

    long balance() throws SQLException {
        return number("SELECT balance FROM account");
    }

    long number(String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                ResultSet row = connection.createStatement().executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
