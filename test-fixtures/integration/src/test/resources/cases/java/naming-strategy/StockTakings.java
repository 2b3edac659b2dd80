package cases.naming;

import jakarta.persistence.EntityManager;

public class StockTakings {

    private final EntityManager entities;

    public StockTakings(EntityManager entities) {
        this.entities = entities;
    }

    // expect: none
    public void add(StockTaking taking) {
        entities.persist(taking);
    }

    // expect: UnfencedWrite
    public void add(Price price) {
        entities.persist(price);
    }
}
