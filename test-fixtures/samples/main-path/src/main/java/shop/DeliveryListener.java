package shop;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

/** Handles a message under a claim of {@link Deliveries}. Only the epoch predicate fences it. */
@Service
public class DeliveryListener {
    @Autowired Deliveries deliveries;
    @Autowired InventoryRepository inventory;
    @Autowired Warehouse warehouse;

    public void receive(String messageId, String sku) {
        long epoch = deliveries.claim(messageId);
        if (inventory.setQuantity(sku, warehouse.count(sku), epoch) == 0) {
            throw new IllegalStateException(sku + " is deleted, or a newer delivery has written it");
        }
    }
}
