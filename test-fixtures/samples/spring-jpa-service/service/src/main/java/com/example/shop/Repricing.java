package com.example.shop;

import dev.fencing.runtime.spring.FencedJobs;
import java.io.IOException;
import lombok.RequiredArgsConstructor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class Repricing {

    private final FencedJobs jobs;
    private final Products products;
    private final PriceFeed feed;

    @Scheduled(cron = "${shop.repricing}")
    public void run() throws IOException {
        jobs.runIfFree("repricing", tx -> feed.read().forEach(this::apply));
    }

    private void apply(String sku, int price) {
        if (price == 0) {
            products.deleteById(sku);
        } else {
            products.findById(sku).orElseGet(() -> products.save(new Product(sku))).reprice(price);
        }
    }
}
