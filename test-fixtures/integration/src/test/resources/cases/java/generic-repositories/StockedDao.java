package cases.generic;

import jakarta.persistence.EntityManager;
import java.util.List;

/** The same, and one that extends it is for stock. */
abstract class StockedDao<E> {

    protected final EntityManager em;
    private final Class<E> type;

    StockedDao(EntityManager em, Class<E> type) {
        this.em = em;
        this.type = type;
    }

    E save(E entity) {
        // expect: UnverifiableWrite
        return em.merge(entity);
    }

    void delete(long id) {
        // expect: UnverifiableWrite
        em.remove(em.getReference(type, id));
    }

    void deleteAll(List<E> all) {
        // expect: UnverifiableWrite
        all.forEach(em::remove);
    }

    static class StockDao extends StockedDao<Stock> {
        StockDao(EntityManager em) {
            super(em, Stock.class);
        }

        Stock own(Stock stock) {
            // expect: UnfencedWrite
            return em.merge(stock);
        }
    }
}
