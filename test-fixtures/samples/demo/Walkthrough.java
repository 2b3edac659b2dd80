package com.example.shop;

import dev.fencing.runtime.FencedOutException;
import dev.fencing.runtime.boot.FencingAutoConfiguration;
import jakarta.persistence.EntityManagerFactory;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.dao.DataAccessException;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** The last part of the demo, which compiles this class together with the Spring sample. */
@EnableTransactionManagement
@EnableJpaRepositories
@ImportAutoConfiguration(FencingAutoConfiguration.class)
public class Walkthrough {

    public static void run(DataSource database, Path migrations, PrintStream out, List<String> mismatches)
            throws Exception {
        Logger.getLogger("").setLevel(Level.OFF);
        JdbcTemplate jdbc = new JdbcTemplate(database);
        jdbc.execute(Files.readString(migrations.resolve("V1__product.sql")));
        jdbc.execute(Files.readString(migrations.resolve("V2__fencing.sql")));
        var feed = new AtomicReference<PriceFeed>();
        try (var context = start(database, () -> feed.get().read())) {
            Repricing repricing = context.getBean(Repricing.class);
            var paused = new CompletableFuture<Boolean>();
            var oldPrices = new CompletableFuture<Map<String, Integer>>();
            feed.set(() -> {
                paused.complete(true);
                return oldPrices.orTimeout(1, TimeUnit.MINUTES).join();
            });
            var first = new FutureTask<>(() -> {
                repricing.run();
                return true;
            });
            new Thread(first).start();
            paused.get(1, TimeUnit.MINUTES);
            jdbc.update("UPDATE fencing_lease SET lease_expires_at = now() - interval '1 second'");
            out.println("  Worker 1 reads a price of 100 for tea, and pauses until its lease has expired.");

            feed.set(() -> Map.of("tea", 450));
            repricing.run();
            out.println("  Worker 2 takes over and stores the new price: " + price(jdbc) + ".");

            oldPrices.complete(Map.of("tea", 100));
            try {
                first.get(1, TimeUnit.MINUTES);
                mismatches.add("the paused job committed");
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof FencedOutException)) {
                    throw e;
                }
                out.println("  Worker 1 resumes and is rolled back: " + e.getCause().getMessage());
            }

            try {
                jdbc.update("UPDATE product SET price = 1");
                mismatches.add("the guards accepted an unfenced write");
            } catch (DataAccessException e) {
                String refusal = NestedExceptionUtils.getMostSpecificCause(e).getMessage();
                out.println("  A script tries to set the price. " + refusal.lines().findFirst().orElseThrow());
            }
        }
        out.println("  Result: tea costs " + price(jdbc) + ".");
        if (price(jdbc) != 450) {
            mismatches.add("the price of worker 2 was overwritten");
        }
    }

    private static AnnotationConfigApplicationContext start(DataSource database, PriceFeed feed) {
        var context = new AnnotationConfigApplicationContext();
        Map<String, Object> settings =
                Map.of("fencing.runtime.lease", "1h", "fencing.runtime.ignored-findings", "ForgetfulCommits");
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("demo", settings));
        context.registerBean(DataSource.class, () -> database);
        context.registerBean(PriceFeed.class, () -> feed);
        context.register(Repricing.class, Walkthrough.class);
        context.refresh();
        return context;
    }

    private static int price(JdbcTemplate jdbc) {
        return jdbc.queryForObject("SELECT price FROM product WHERE sku = 'tea'", Integer.class);
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource database) {
        var factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(database);
        factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
        factory.setPackagesToScan(Product.class.getPackageName());
        // The class path may have the mapping files of labelled cases.
        factory.setJpaPropertyMap(Map.of("hibernate.archive.autodetection", "class"));
        return factory;
    }

    @Bean
    JpaTransactionManager transactionManager(EntityManagerFactory factory) {
        return new JpaTransactionManager(factory);
    }
}
