package cases.sessions;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import jakarta.inject.Provider;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityTransaction;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaUpdate;
import jakarta.persistence.criteria.Root;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.StatelessSession;

class Works {

    private final Provider<EntityManager> managers;

    Works(Provider<EntityManager> managers) {
        this.managers = managers;
    }

    void add(Seat seat) {
        // expect: UnfencedWrite
        managers.get().persist(seat);
    }

    private <T> T inTransaction(Function<EntityManager, T> work) {
        EntityManager em = managers.get();
        EntityTransaction tx = em.getTransaction();
        tx.begin();
        T result = work.apply(em);
        tx.commit();
        return result;
    }

    Seat merged(Seat seat) {
        // expect: UnfencedWrite
        return inTransaction(em -> em.merge(seat));
    }

    void insertAll(StatelessSession session, List<Seat> seats) {
        // expect: UnfencedWrite
        seats.forEach(session::insert);
    }

    void byName(Session session, Seat seat) {
        // expect: UnfencedWrite
        session.merge("Seat", seat);
    }

    @FencedWrite("seat")
    int hold(String holder, long id, @FencingEpoch long epoch) {
        // expect: none
        EntityManager em = managers.get();
        CriteriaBuilder cb = em.getCriteriaBuilder();
        CriteriaUpdate<Seat> update = cb.createCriteriaUpdate(Seat.class);
        Root<Seat> seat = update.from(Seat.class);
        update.set(seat.get("holder"), holder);
        update.set(seat.get("writerEpoch"), epoch);
        update.where(cb.equal(seat.get("id"), id), cb.lessThan(seat.get("writerEpoch"), epoch));
        return em.createQuery(update).executeUpdate();
    }

    void collections(Map<Long, Seat> seats, List<Seat> list, Seat seat) {
        // expect: none
        seats.merge(1L, seat, (one, other) -> other);
        list.remove(seat);
        seats.remove(1L);
    }

    /** What is to be done with a session. */
    interface Work {
        void with(EntityManager em, long attempt);
    }

    private void run(Work work) {
        work.with(managers.get(), 1);
    }

    void named(Seat seat) {
        // expect: UnfencedWrite
        run((em, attempt) -> em.remove(seat));
    }

    void kept(Seat seat) {
        // expect: UnfencedWrite
        Function<EntityManager, Seat> work = em -> em.merge(seat);
        work.apply(managers.get());
    }

    void session(jakarta.persistence.EntityManagerFactory factory, Seat seat) {
        // expect: UnfencedWrite
        try (EntityManager em = factory.createEntityManager()) {
            em.getTransaction().begin();
            em.merge(seat);
            em.getTransaction().commit();
        }
    }
}
