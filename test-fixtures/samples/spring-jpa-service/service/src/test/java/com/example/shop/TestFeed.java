package com.example.shop;

import java.io.IOException;
import java.util.Map;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/** Replaces the price file in tests. */
@Component
@Primary
class TestFeed implements PriceFeed {

    private volatile PriceFeed prices = Map::of;

    void use(PriceFeed feed) {
        prices = feed;
    }

    @Override
    public Map<String, Integer> read() throws IOException {
        return prices.read();
    }
}
