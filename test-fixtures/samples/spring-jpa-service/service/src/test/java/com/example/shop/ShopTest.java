package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.FencedRows;
import dev.fencing.runtime.spring.FencedJobs;
import dev.fencing.runtime.spring.LockedLoad;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The application as in production: the guards refuse every write outside jobs and non-job writers. */
class ShopTest {

    private static EmbeddedPostgres postgres;
    private static ConfigurableApplicationContext context;
    private static FencedJobs jobs;
    private static Products products;
    private static JdbcTemplate jdbc;

    @BeforeAll
    static void start() throws IOException {
        postgres = EmbeddedPostgres.start();
        context = SpringApplication.run(
                ShopApplication.class,
                "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.data.rest.base-path=/rest",
                "--spring.jpa.open-in-view=true",
                "--spring.datasource.connection-fetch=lazy",
                "--fencing.test.allow-fixtures=false",
                "--fencing.runtime.lease=1h",
                "--fencing.runtime.ignored-findings=ForgetfulCommits");
        jobs = context.getBean(FencedJobs.class);
        products = context.getBean(Products.class);
        jdbc = new JdbcTemplate(postgres.getPostgresDatabase());
    }

    @AfterAll
    static void stop() throws IOException {
        context.close();
        postgres.close();
    }

    @ParameterizedTest(name = "stale {0}")
    @CsvSource({"update, tea, 100", "insert, coffee, 100", "delete, tea, 0"})
    void aPausedWorkerOverwritesNothing(String kind, String sku, int price) throws Exception {
        reprice(() -> Map.of("tea", 300));
        var paused = new CompletableFuture<Boolean>();
        var stalePrices = new CompletableFuture<Map<String, Integer>>();
        var staleRun = new FutureTask<>(() -> {
            reprice(() -> {
                paused.complete(true);
                return stalePrices.join();
            });
            return true;
        });
        new Thread(staleRun).start();
        paused.get(1, TimeUnit.MINUTES);

        // As if the worker's process had stopped for longer than its lease.
        jdbc.update("UPDATE fencing_lease SET lease_expires_at = now() - interval '1 second'");
        assertThat(rename("tea", kind)).isEqualTo(200);
        reprice(() -> Map.of("tea", 450));
        stalePrices.complete(Map.of(sku, price));

        assertThatThrownBy(() -> staleRun.get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(FencedOutException.class);
        assertThat(jdbc.queryForList("SELECT sku, name, price FROM product"))
                .containsExactly(Map.of("sku", "tea", "name", kind, "price", 450));
    }

    @Test
    void aNewTransactionPassesTheGuardsOnlyInAJob() throws Exception {
        assertThat(rename("tea", "Green tea")).isEqualTo(200);
        var separate = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
        separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        Runnable write = () -> separate.executeWithoutResult(
                status -> products.findById("tea").orElseThrow().setName("Black tea"));

        assertThatThrownBy(write::run).hasStackTraceContaining("Fenced out:");
        assertThat(jobs.runIfFree("other", tx -> write.run())).isTrue();
        assertThat(products.findById("tea").orElseThrow().getName()).isEqualTo("Black tea");
    }

    @Test
    void aJobThatARequestStartsReadsFreshEntities() throws Exception {
        reprice(() -> Map.of("mate", 1000));
        try {
            assertThat(put("/products/mate/surcharge", "text/plain", "")).isEqualTo(200);
            assertThat(jdbc.queryForObject("SELECT price FROM product WHERE sku = 'mate'", Integer.class))
                    .isEqualTo(1101);
        } finally {
            reprice(() -> Map.of("mate", 0));
        }
    }

    @Test
    void aRealConnectionIsReservedForRenewalsDespiteLazyFetching() throws Exception {
        var pool = context.getBean(DataSource.class).unwrap(HikariDataSource.class).getHikariPoolMXBean();

        assertThat(jobs.executeFencedIfFree("idle", execution -> assertThat(pool.getActiveConnections()).isPositive()))
                .isTrue();
    }

    @Test
    void anEditDoesNotLowerTheEpochOfALockedLoad() {
        EntityManager entities =
                SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class));
        FencedRows rows = FencedRows.of("stock").reentrant().ofOneJob().where("id = :id");
        LockedLoad<Stock> stock = LockedLoad.of(entities, Stock.class, rows);
        Stock detached = entities.find(Stock.class, 1L);

        jobs.runIfFree("count", tx -> stock.find(tx, 1L).orElseThrow().quantity++);
        assertThat(entities.find(Stock.class, 1L).quantity).isEqualTo(1);
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
                .executeWithoutResult(status -> entities.merge(detached));

        assertThat(jdbc.queryForMap("SELECT quantity, writer_epoch FROM stock"))
                .isEqualTo(Map.of("quantity", 0, "writer_epoch", 1L));
        assertThatThrownBy(() -> LockedLoad.of(entities, Stock.class, rows.epochColumn("quantity")))
                .hasMessageContaining("can write back");
    }

    @Test
    void springDataRestWritesOnlyThroughExportedRepositories() throws Exception {
        assertThat(put("/rest/stocks/1", "application/json", "{}")).isEqualTo(404);
        assertThat(put("/rest/products/cocoa", "application/json", "{}")).as("refused by the guards").isEqualTo(500);
        assertThat(products.existsById("cocoa")).isFalse();
    }

    private static void reprice(PriceFeed feed) throws IOException {
        context.getBean(TestFeed.class).use(feed);
        context.getBean(Repricing.class).run();
    }

    private static int rename(String sku, String name) throws Exception {
        return put("/products/" + sku + "/name", "text/plain", name);
    }

    private static int put(String path, String type, String body) throws Exception {
        String port = context.getEnvironment().getProperty("local.server.port");
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", type)
                .PUT(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
