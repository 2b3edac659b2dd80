package com.example.shop;

import dev.fencing.runtime.spring.FencedJobs;
import java.util.concurrent.CompletableFuture;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** For the test of open-session-in-view: a request that loads a product and later starts a job. */
@RestController
class SurchargeController {

    private final FencedJobs jobs;
    private final Products products;

    SurchargeController(FencedJobs jobs, Products products) {
        this.jobs = jobs;
        this.products = products;
    }

    @PutMapping("/products/{sku}/surcharge")
    void add(@PathVariable String sku) {
        Product loaded = products.findById(sku).orElseThrow();
        CompletableFuture.runAsync(() -> jobs.runIfFree("surcharge", tx -> raise(sku, 100))).join();
        jobs.runIfFree("surcharge", tx -> raise(sku, 1));
        if (products.findById(sku).orElseThrow() != loaded) {
            throw new IllegalStateException("The request has no open session.");
        }
    }

    private void raise(String sku, int amount) {
        Product product = products.findById(sku).orElseThrow();
        product.reprice(product.getPrice() + amount);
    }
}
