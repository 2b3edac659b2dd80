package cases.generic;

import jakarta.persistence.EntityManager;
import java.util.List;

/** The usual base of hand-written access objects; only suppliers are kept by it. */
abstract class GenericDao<T, ID> {

    protected final EntityManager em;
    private final Class<T> type;

    GenericDao(EntityManager em, Class<T> type) {
        this.em = em;
        this.type = type;
    }

    T save(T entity) {
        // expect: none
        return em.merge(entity);
    }

    void delete(ID id) {
        // expect: none
        em.remove(em.getReference(type, id));
    }

    void deleteAll(List<T> all) {
        // expect: none
        all.forEach(em::remove);
    }

    void deleteEach(List<T> all) {
        // expect: none
        for (T each : all) {
            em.remove(each);
        }
    }
}
