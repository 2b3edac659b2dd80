package bank;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.fencing.runtime.LeaseKeeper;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.quarkus.test.junit.QuarkusTest;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(QuarkusJobTest.Database.class)
class QuarkusJobTest {
    private static final String ADD = "UPDATE account SET balance = balance + 100";

    @Inject
    BonusJob job;

    @Inject
    Accounts accounts;

    @Inject
    LeaseKeeper keeper;

    @Inject
    DataSource pool;

    @Test
    void theScheduledJobCommitsOnce() throws Exception {
        long before = bank().balance();
        job.run();
        job.run();
        assertEquals(before + 100, bank().balance());
    }

    @Test
    void hibernateAndJdbcAreFencedWithAndWithoutJta() throws Exception {
        bank().assertFenced(keeper, pool, accounts::payBonus);
        bank().assertFenced(keeper, pool, () -> send(ADD));
        bank().assertFenced(keeper, pool, () -> QuarkusTransaction.requiringNew().call(() -> send(ADD)));
        bank().assertFenced(keeper, pool, () -> QuarkusTransaction.requiringNew()
                .run(() -> QuarkusTransaction.requiringNew().run(accounts::payBonus)));
    }

    @Test
    void aConnectionReturnsToThePoolWithoutTheJobsMark() throws Exception {
        bank().run(keeper, pool, () -> {
            send("DO $$ BEGIN " + ADD + "; END $$");
            assertEquals(0, bank().number("SELECT COUNT(*) FROM pg_locks WHERE locktype = 'advisory'"));
        });
    }

    private boolean send(String sql) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute(sql);
        }
    }

    private static Bank bank() {
        return new Bank(ConfigProvider.getConfig().getValue("quarkus.datasource.jdbc.url", String.class));
    }

    public static final class Database implements QuarkusTestResourceLifecycleManager {
        private EmbeddedPostgres server;

        @Override
        public Map<String, String> start() {
            try {
                server = EmbeddedPostgres.start();
                String url = server.getJdbcUrl("postgres", "postgres");
                Class.forName("org.postgresql.Driver");
                new Bank(url).create();
                return Map.of(
                        "quarkus.datasource.jdbc.url", url,
                        "quarkus.datasource.username", "postgres",
                        "quarkus.datasource.password", "unused",
                        "quarkus.scheduler.enabled", "false");
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public void stop() {
            try {
                server.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
