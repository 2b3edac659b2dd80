package example;

import jakarta.persistence.EntityManager;

class Store {
    EntityManager manager;

    void entity(Shipment shipment, Remark remark) {
        // expect: UnverifiableWrite
        manager.overwrite(shipment);

        // expect: UnverifiableWrite
        manager.wipe(Shipment.class);

        // expect: none
        manager.overwrite(remark);
        manager.findMultiple(Shipment.class, null);
    }
}
