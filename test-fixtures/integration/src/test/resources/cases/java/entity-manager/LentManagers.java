package cases.seats;

import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.hibernate.Session;

/** Lambdas are given what the type says that they are made for. */
class LentManagers<R extends Requested> {

    private final EntityManager em;

    LentManagers(EntityManager em) {
        this.em = em;
    }

    void kept(Seat seat, SeatRequest request) {
        // expect: UnfencedWrite
        BiConsumer<String, ? super Session> remove = (name, session) -> session.remove(seat);

        // expect: UnfencedWrite
        BinaryOperator<Seat> second = (one, other) -> em.merge(other);

        // expect: none
        BiConsumer<String, Session> forget = (name, session) -> session.remove(request);
    }

    void passed(Seat seat, SeatRequest request) {
        // expect: UnfencedWrite
        with(manager -> manager.persist(seat));

        // expect: UnfencedWrite
        new Worker<>(em, manager -> manager.persist(seat));

        // expect: none
        with(manager -> manager.persist(request));
        new Worker<>(em, manager -> manager.persist(request));
    }

    private <M extends EntityManager> void with(Consumer<M> work) {}

    static class Worker<M extends EntityManager> {
        Worker(M manager, Step<M> step) {}
    }

    interface Step<M> {
        void go(M manager);
    }

    void elements(Map<Long, Seat> seats, Map<Seat, SeatRequest> requests, List<R> open) {
        // expect: UnfencedWrite
        seats.forEach((id, seat) -> em.remove(seat));

        // expect: UnfencedWrite
        seats.values().forEach(em::remove);

        // expect: none
        requests.forEach((seat, request) -> em.remove(request));
        requests.values().forEach(em::remove);
        open.forEach(em::remove);
    }
}
