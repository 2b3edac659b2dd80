package cases.seats;

import jakarta.persistence.EntityManager;
import java.util.List;

/** What a class inherits is of the types that it names for those left open. */
abstract class Heirs<T> {

    protected EntityManager em;
    protected T last;
    protected List<T> all;

    void keepLast() {
        // expect: UnverifiableWrite
        em.persist(last);
    }

    static class OfSeats extends Heirs<Seat> {

        void keep() {
            // expect: UnfencedWrite
            em.persist(last);

            // expect: UnfencedWrite
            all.forEach(each -> em.merge(each));
        }
    }

    static class OfRequests extends Heirs<SeatRequest> {

        void keep() {
            // expect: none
            em.persist(last);
            all.forEach(each -> em.merge(each));
        }
    }
}
