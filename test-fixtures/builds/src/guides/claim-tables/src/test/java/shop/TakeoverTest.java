package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs the reference's code through a takeover and a cancellation, without guards and then with them. */
class TakeoverTest {

    @Test
    void onlyTheCurrentHolderBills() throws Exception {
        try (var server = EmbeddedPostgres.start();
                var shop = SpringApplication.run(
                        Shop.class,
                        "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"),
                        "--spring.flyway.target=1")) {
            JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
            takeOverAndCancel(shop, 1, 2);
            assertThat(jdbc.update("DELETE FROM invoice")).isOne();

            Flyway.configure().dataSource(jdbc.getDataSource()).load().migrate();
            takeOverAndCancel(shop, 3, 4);
            assertThatThrownBy(() -> jdbc.update("DELETE FROM invoice")).hasStackTraceContaining("Fenced out");
        }
    }

    private static void takeOverAndCancel(ApplicationContext shop, long takenOver, long cancelled) {
        JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
        Jobs jobs = shop.getBean(Jobs.class);
        jdbc.update("INSERT INTO jobs (id) VALUES (?), (?)", takenOver, cancelled);
        List<Jobs.Job> paused = List.of(jobs.claim().orElseThrow(), jobs.claim().orElseThrow());

        jdbc.update("UPDATE jobs SET status = 'cancelled' WHERE id = ?", cancelled);
        jdbc.update("UPDATE jobs SET lease_expires_at = '2000-01-01'");
        shop.getBean(Billing.class).bill(jobs.claim().orElseThrow(), 100);
        for (Jobs.Job job : paused) {
            assertThatThrownBy(() -> shop.getBean(Billing.class).bill(job, 999)).hasMessageContaining("another worker");
        }

        assertThat(jobs.claim()).isEmpty();
        assertThat(jdbc.queryForList("SELECT job_id || ' ' || total FROM invoice", String.class))
                .containsExactly(takenOver + " 100");
    }
}
