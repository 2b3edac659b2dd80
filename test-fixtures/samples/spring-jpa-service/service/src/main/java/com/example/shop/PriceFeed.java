package com.example.shop;

import java.io.IOException;
import java.util.Map;

interface PriceFeed {

    /** Returns the supplier's prices in cents, by SKU. A price of 0 withdraws the product. */
    Map<String, Integer> read() throws IOException;
}
