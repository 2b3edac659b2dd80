package cases.quarkus;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import io.quarkus.hibernate.orm.panache.PanacheRepository;
import jakarta.enterprise.context.ApplicationScoped;

@ApplicationScoped
public class StockRepository implements PanacheRepository<Stock> {

    public Stock bySku(String sku) {
        return find("sku", sku).firstResult();
    }

    public long prune() {
        // expect: UnfencedWrite
        return delete("quantity = 0");
    }

    @FencedWrite("inventory")
    public int set(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: none
        return update("quantity = ?1, writerEpoch = ?2 where sku = ?3 and writerEpoch < ?2", quantity, epoch, sku);
    }

    @FencedWrite("inventory")
    public int setAll(int quantity, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return update("quantity = ?1, writerEpoch = ?2", quantity, epoch);
    }
}
