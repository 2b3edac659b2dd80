package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.annotation.Transactional;

/** Ordinary tests. Their fixtures pass the guards because config/application.properties allows that. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE)
@DirtiesContext
class RepricingTest {

    private static EmbeddedPostgres postgres;

    @Autowired
    private Products products;

    @Autowired
    private Repricing repricing;

    @Autowired
    private TestFeed feed;

    @DynamicPropertySource
    static void startDatabase(DynamicPropertyRegistry properties) throws IOException {
        postgres = EmbeddedPostgres.start();
        properties.add("spring.datasource.url", () -> postgres.getJdbcUrl("postgres", "postgres"));
    }

    @AfterAll
    static void stopDatabase() throws IOException {
        postgres.close();
    }

    @Test
    @Transactional
    void aPriceOfZeroWithdrawsTheProduct() throws IOException {
        products.saveAndFlush(new Product("mate"));
        feed.use(() -> Map.of("mate", 0));

        repricing.run();

        assertThat(products.existsById("mate")).isFalse();
    }

    @Test
    void eachCallByHandRuns(@Autowired JdbcTemplate jdbc) throws IOException {
        products.save(new Product("tea"));
        try {
            feed.use(() -> Map.of("tea", 450));
            repricing.run();
            feed.use(() -> Map.of("tea", 100));
            repricing.run();

            assertThat(products.findById("tea").orElseThrow().getPrice()).isEqualTo(100);
        } finally {
            jdbc.update("DELETE FROM fencing_lease");
        }
    }
}
