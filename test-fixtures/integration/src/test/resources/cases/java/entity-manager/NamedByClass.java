package cases.seats;

import jakarta.persistence.EntityManager;

/** Queries that name an entity by its class. */
class NamedByClass {

    private final EntityManager em;

    NamedByClass(EntityManager em) {
        this.em = em;
    }

    int requests() {
        // expect: none
        return em.createQuery("delete from " + SeatRequest.class.getSimpleName() + " r where r.state = 'old'")
                .executeUpdate();
    }

    int seats() {
        // expect: UnfencedWrite
        return em.createQuery("delete from " + Seat.class.getSimpleName()).executeUpdate();
    }

    int whatever(Class<?> entity) {
        // expect: UnverifiableWrite
        return em.createQuery("delete from " + entity.getSimpleName()).executeUpdate();
    }
}
