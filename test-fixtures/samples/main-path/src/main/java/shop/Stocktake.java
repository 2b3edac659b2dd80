package shop;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Stocktake {
    private final InventoryRepository inventory;
    private final Recount recount;

    Stocktake(InventoryRepository inventory, Recount recount) {
        this.inventory = inventory;
        this.recount = recount;
    }

    @Scheduled(cron = "${recount.cron:0 * * * * *}")
    public void recountAll() {
        inventory.findAll().forEach(item -> recount.run(item.sku));
    }
}
