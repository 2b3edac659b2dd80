package com.example.shop;

import dev.fencing.annotations.FencedJob;
import java.io.IOException;
import lombok.RequiredArgsConstructor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
class Repricing {

    private final Products products;
    private final PriceFeed feed;

    @Transactional
    @Scheduled(cron = "${shop.repricing}")
    @FencedJob(value = "repricing", transactions = FencedJob.Transactions.EACH)
    public void run() throws IOException {
        feed.read().forEach(this::apply);
    }

    private void apply(String sku, int price) {
        if (price == 0) {
            products.deleteById(sku);
        } else {
            products.findById(sku).orElseGet(() -> products.save(new Product(sku))).reprice(price);
        }
    }
}
