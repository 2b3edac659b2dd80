package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.*;
import org.springframework.jdbc.core.JdbcTemplate;

@ExtendWith(OutputCaptureExtension.class)
class RestoreTest {
    /** It leaves out StockWorker, which makes a startup check of its own. */
    @EnableAutoConfiguration
    static class JobPerRow {}

    @Test
    void theLogNamesACounterThatIsBehindRestoredRows(CapturedOutput log) throws IOException {
        try (EmbeddedPostgres server = EmbeddedPostgres.start()) {
            Flyway.configure().dataSource(server.getPostgresDatabase()).load().migrate();
            new JdbcTemplate(server.getPostgresDatabase()).update("UPDATE inventory SET writer_epoch = 9000000");

            new SpringApplicationBuilder(JobPerRow.class, Recount.class, Warehouse.class)
                    .run("--spring.datasource.url=" + server.getJdbcUrl("postgres", "postgres"),
                            "--fencing.test.allow-fixtures=false", "--fencing.runtime.ignored-findings=ForgetfulCommits")
                    .close();
        }

        assertThat(log).contains("The shared counter job_epoch", "inventory holds the epoch 9000000");
    }
}
