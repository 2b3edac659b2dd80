package cases.seats;

import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Gathers what is to be written, and writes it later: whoever hands it to the provider is where it is seen. */
class UnitOfWork {

    private final List<Object> added = new ArrayList<>();
    private final List<Seat> removed = new ArrayList<>();
    private final List<SeatRequest> requests = new ArrayList<>();
    private final List<Consumer<EntityManager>> steps = new ArrayList<>();

    void add(Seat seat) {
        // expect: none
        added.add(seat);
        removed.remove(seat);
    }

    void later(Seat seat, SeatRequest request) {
        // expect: UnfencedWrite
        steps.add(em -> em.merge(seat));

        steps.add(em -> em.merge(request));
    }

    void flush(EntityManager em) {
        // expect: UnverifiableWrite
        added.forEach(em::persist);

        for (Seat seat : removed) {
            // expect: UnfencedWrite
            em.remove(seat);
        }

        requests.forEach(em::persist);
        steps.forEach(step -> step.accept(em));
    }
}
