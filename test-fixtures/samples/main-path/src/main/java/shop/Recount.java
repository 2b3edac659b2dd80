package shop;

import dev.fencing.annotations.*;
import dev.fencing.runtime.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.*;
import org.springframework.stereotype.Service;

@Service
public class Recount {
    @Autowired InventoryRepository inventory;
    @Autowired Warehouse warehouse;

    @Scheduled(cron = "${recount.cron:0 * * * * *}")
    @FencedJob(value = "recount", transactions = FencedJob.Transactions.EACH)
    public void run() {
        long epoch = CurrentJob.execution().orElseThrow().token().epoch();
        for (Inventory item : inventory.findAll()) {
            if (inventory.setQuantity(item.sku, warehouse.count(item.sku), epoch) == 0) {
                throw new IllegalStateException(item.sku + " is deleted, or a newer job has written it");
            }
        }
    }
}
