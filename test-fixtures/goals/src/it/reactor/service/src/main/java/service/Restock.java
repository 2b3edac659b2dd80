package service;

import domain.Inventory;
import domain.Stocks;
import lombok.RequiredArgsConstructor;

@RequiredArgsConstructor
class Restock {

    private final Stocks stocks;

    void run(Inventory row) {
        stocks.save(row);
    }
}
