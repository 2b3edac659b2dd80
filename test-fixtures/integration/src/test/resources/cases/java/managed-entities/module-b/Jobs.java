package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.FencedTransaction;
import dev.fencing.runtime.NamedLeases;
import dev.fencing.runtime.spring.*;
import jakarta.persistence.*;
import java.time.Duration;
import java.util.concurrent.*;
import java.util.stream.*;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.*;
import org.springframework.transaction.annotation.*;
import org.springframework.transaction.support.TransactionTemplate;

class Jobs {
    private NamedLeases leases;
    FencedJobs jobs;
    FencedTransactions transactions;
    Products products;
    Stocks stocks;
    Bundles bundles;
    LockedLoad<Stock> locked;
    EntityManager em;
    JdbcTemplate jdbc;
    TransactionTemplate template;
    ExecutorService executor;
    Pricing pricing;
    Admin admin;
    Facade facade;
    Runner runner;
    Steps steps;

    @Scheduled(fixedRate = 1)
    void accepted() throws Exception {
        jobs.runIfFree("a", tx -> {
            products.findAll().forEach(Product::retire);
            products.findAll().forEach(products::save);
            products.findAll().forEach(this::sell);
            IntStream.range(0, 9).forEach(i -> em.persist(new Product()));
            template.executeWithoutResult(status -> products.deleteAll());
            products.reset();
            products.deleteByName("a");
            bundles.deleteAll();
            pricing.reprice(tx);
            steps.retire();
            admin.count();
            sql();
            shared();
        });
        jobs.runIfFree("b", this::count);
        leases.runIfFree("c", "worker", Duration.ofMinutes(1), execution -> transactions.runInTransaction(execution, tx -> products.deleteAll()));
        runner.fenced(() -> products.deleteAll());
    }

    private void sell(Product product) {
        product.sold++;
        products.save(product);
    }

    @FencedWrite("product")
    void sql() {
        jdbc.update("DELETE FROM product");
        em.createQuery("update Product p set p.sold = 0").executeUpdate();
    }

    private void shared() {
        // expect: none
        products.getReferenceById(1L).retire();
    }

    private void count(FencedTransaction tx) {
        Stock stock = locked.find(tx, 1L).orElseThrow();
        stock.take();
        stocks.save(stock);
        store(stock);
        locked.find(tx, 2L).ifPresent(stocks::delete);
        em.persist(new Stock());

        // expect: UnfencedWrite
        stock.reserve.take();

        // expect: UnfencedWrite
        stock.writerEpoch = 0;

        // expect: UnfencedWrite
        stocks.getReferenceById(1L).take();

        // expect: UnfencedWrite
        store(stocks.getReferenceById(1L));

        // expect: UnfencedWrite
        stocks.deleteById(1L);

        // expect: UnfencedWrite
        stocks.save(new Stock());
    }

    private void store(Stock stock) { stocks.save(stock); }

    void leaving(javax.sql.DataSource pool) throws Exception {
        // expect: UnfencedWrite
        shared();

        // expect: UnfencedWrite
        steps.retire();

        // expect: UnfencedWrite
        sql();

        jobs.runIfFree("a", tx -> {
            steps.async();
            steps.separate();
            steps.unmarked();
            steps.scheduled();

            // expect: UnfencedWrite
            executor.submit(() -> products.deleteAll());

            // expect: UnfencedWrite
            CompletableFuture.runAsync(steps::retire);

            // expect: UnfencedWrite
            new Thread() { @Override public void run() { pricing.reprice(tx); } }.start();

            // expect: UnfencedWrite
            products.findAll().parallelStream().forEach(Product::retire);

            // expect: UnfencedWrite
            runner.later(() -> products.deleteAll());

            // expect: none
            admin.rename(1);

            // expect: none
            facade.tidy();

            // expect: none
            admin.reset();
        });

        // expect: UnfencedWrite
        leases.runIfFree("b", "worker", Duration.ofMinutes(1), execution -> products.getReferenceById(1L).retire());

        // expect: UnfencedWrite
        leases.runIfFree("c", "worker", Duration.ofMinutes(1), execution -> execution.runInTransaction(pool, tx -> pricing.reprice(tx)));
    }

    @Scheduled(fixedRate = 1)
    void unwrapped() {
        // expect: UnfencedWrite
        facade.tidy();
    }
}

class Steps {
    Products products;

    @FencedWrite("product")
    @Transactional
    void retire() { products.findAll().forEach(Product::retire); }

    // expect: UnfencedWrite
    @FencedWrite("product") @Async void async() { products.deleteAll(); }

    // expect: none
    @FencedWrite("product") @Transactional(propagation = Propagation.REQUIRES_NEW) void separate() { retire(); }

    // expect: UnfencedWrite
    @FencedWrite("product") @Scheduled(fixedRate = 1) void scheduled() { products.deleteAll(); }

    // expect: UnknownEntryPoint
    @FencedWrite("product") void neverCalled() { products.deleteAll(); }

    // expect: none
    void unmarked() { products.deleteAll(); }
}

@NonJobWriter(tables = "product", reason = "the web UI")
class Web {
    Steps steps;
    Jobs jobs;

    void edit(Product product, Stock stock) throws Exception {
        product.retire();
        steps.retire();
        jobs.accepted();

        // expect: UnfencedWrite
        stock.take();
    }
}
