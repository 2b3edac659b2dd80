package cases.quarkus;

import io.quarkus.hibernate.orm.panache.Panache;
import jakarta.inject.Inject;
import java.util.List;

/** Entities that store themselves, and parts of queries. */
public class StockResource {

    @Inject
    StockRepository stocks;

    public void add(Stock stock) {
        // expect: UnfencedWrite
        stock.persist();
    }

    public void addAll(List<Stock> all) {
        // expect: UnfencedWrite
        stocks.persist(all);
    }

    public void drop(long id) {
        // expect: UnfencedWrite
        Stock.deleteById(id);
    }

    public void clear() {
        // expect: UnfencedWrite
        Stock.update("quantity = 0");
    }

    public void addCarrier(Carrier carrier) {
        // expect: none
        carrier.persist();
        Carrier.update("name = 'x' where id = 1");
    }

    public void merged(Stock stock) {
        // expect: UnfencedWrite
        Panache.getEntityManager().merge(stock);
    }
}
