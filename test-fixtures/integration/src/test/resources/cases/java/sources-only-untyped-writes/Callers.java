package example;

import java.util.List;

record Callers(StockMapper stock, DepotMapper depots) {

    // expect: UnfencedWrite
    void redeclared(Stock row) {
        stock.updateById(row);
    }

    // expect: UnfencedWrite
    void genericDefault(List<Stock> rows) {
        stock.putAll(rows);
    }

    // expect: UnfencedWrite
    void throughAnotherDefault(Stock row) {
        stock.put(row);
    }

    // expect: none
    Stock others(Depot row) {
        depots.put(row);
        return stock.byId(1);
    }
}
