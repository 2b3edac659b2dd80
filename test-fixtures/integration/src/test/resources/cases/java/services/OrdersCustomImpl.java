package cases.services;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;

class OrdersCustomImpl implements OrdersCustom {

    private final EntityManager em;

    OrdersCustomImpl(EntityManager em) {
        this.em = em;
    }

    @Override
    public int archive(long id) {
        // expect: UnfencedWrite
        Query query = em.createQuery("update Order set state = 'archived' where id = ?1");
        query.setParameter(1, id);
        return query.executeUpdate();
    }
}
