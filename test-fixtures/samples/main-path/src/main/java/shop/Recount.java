package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

@Service
public class Recount {
    private final InventoryRepository inventory;
    private final Warehouse warehouse;

    Recount(InventoryRepository inventory, Warehouse warehouse) {
        this.inventory = inventory;
        this.warehouse = warehouse;
    }

    @FencedJob(value = "recount-#{#sku}", transactions = FencedJob.Transactions.EACH, ifTaken = FencedJob.IfTaken.WAIT)
    public void run(String sku) {
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        if (inventory.setQuantity(sku, warehouse.count(sku), epoch) == 0) {
            LoggerFactory.getLogger(Recount.class).info("{} is deleted, or has a newer count", sku);
        }
    }
}
