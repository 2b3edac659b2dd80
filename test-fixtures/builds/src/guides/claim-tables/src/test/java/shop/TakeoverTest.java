package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.testing.EnableTakeover;
import dev.fencing.testing.Takeover;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Runs the reference's code through a takeover and a cancellation, without guards and then with them. */
@EnableTakeover
class TakeoverTest {

    @Test
    void onlyTheCurrentHolderBills() throws Exception {
        try (var server = EmbeddedPostgres.start();
                var shop = SpringApplication.run(
                        new Class<?>[] {Shop.class, TakeoverTest.class},
                        new String[] {
                            "--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"),
                            "--spring.flyway.target=1"
                        })) {
            JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
            takeOverAndCancel(shop);
            assertThat(jdbc.update("DELETE FROM invoice")).isPositive();

            Flyway.configure().dataSource(jdbc.getDataSource()).load().migrate();
            takeOverAndCancel(shop);
            assertThatThrownBy(() -> jdbc.update("DELETE FROM invoice")).hasStackTraceContaining("Fenced out");
        }
    }

    private static void takeOverAndCancel(ApplicationContext shop) {
        JdbcTemplate jdbc = shop.getBean(JdbcTemplate.class);
        Billing billing = shop.getBean(Billing.class);
        shop.getBean(Takeover.class)
                .of(Jobs.class)
                .enqueue(() -> jdbc.update("INSERT INTO jobs (id) SELECT coalesce(max(job_id), 0) + 1 FROM invoice"))
                .worker(() -> shop.getBean(Jobs.class).claim().ifPresent(job -> billing.bill(job, 100)))
                .cancel(() -> jdbc.update("UPDATE jobs SET status = 'cancelled'"))
                .verify();
    }
}
