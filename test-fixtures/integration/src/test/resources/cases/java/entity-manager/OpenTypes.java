package cases.seats;

import jakarta.persistence.EntityManager;

/** A type that is left open is any that its bound allows. */
class OpenTypes<H extends Held, REQUEST extends Requested> {

    private final EntityManager em;

    OpenTypes(EntityManager em) {
        this.em = em;
    }

    void keep(H held) {
        // expect: UnverifiableWrite
        em.persist(held);
    }

    <T extends Held> T merged(T held) {
        // expect: UnverifiableWrite
        return em.merge(held);
    }

    <ROW> void any(ROW row) {
        // expect: UnverifiableWrite
        em.persist(row);
    }

    void ask(REQUEST request) {
        // expect: none
        em.persist(request);
    }

    <T extends Requested> void forget(T request) {
        // expect: none
        em.remove(request);
    }
}
