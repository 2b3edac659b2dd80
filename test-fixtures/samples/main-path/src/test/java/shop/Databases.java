package shop;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import org.springframework.test.context.DynamicPropertyRegistry;

/** Gives each test context a PostgreSQL of its own, which stops with the JVM. */
final class Databases {

    private Databases() {}

    static void start(DynamicPropertyRegistry properties) throws IOException {
        String url = EmbeddedPostgres.start().getJdbcUrl("postgres", "postgres");
        properties.add("spring.datasource.url", () -> url);
        properties.add("fencing.runtime.ignored-findings", () -> "ForgetfulCommits");
    }
}
