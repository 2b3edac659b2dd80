import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Declaring the table {@code stock} turns on the JPA checks, which must then report this change. */
class PlantedEntity {

    @Entity
    @Table(name = "stock")
    static class Stock {
        @Id
        long id;

        int quantity;
    }

    void clear(EntityManager entities) {
        entities.find(Stock.class, 1L).quantity = 0;
    }
}
