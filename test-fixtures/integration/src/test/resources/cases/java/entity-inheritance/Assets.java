package cases.inheritance;

import jakarta.persistence.EntityManager;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaDelete;

class Assets {

    private EntityManager em;

    void add(Stock stock, ManualReading reading) {
        // expect: none
        em.persist(stock);
        em.persist(reading);
    }

    void addReading(Reading reading) {
        // expect: UnfencedWrite
        em.persist(reading);
    }

    void addWagon(Wagon wagon) {
        // expect: UnfencedWrite
        em.persist(wagon);
    }

    int prune() {
        // expect: none
        return em.createQuery("delete from Stock s where s.quantity = 0").executeUpdate();
    }

    int pruneReadings() {
        // expect: UnfencedWrite
        CriteriaBuilder cb = em.getCriteriaBuilder();
        CriteriaDelete<Reading> delete = cb.createCriteriaDelete(Reading.class);
        delete.where(cb.lessThan(delete.from(Reading.class).get("value"), 0L));
        return em.createQuery(delete).executeUpdate();
    }

    int manual() {
        // expect: none
        return em.createQuery("update ManualReading r set r.by = null").executeUpdate();
    }
}
