package cases.seats;

import jakarta.persistence.EntityManagerFactory;
import org.hibernate.SessionFactory;

/** Sessions and managers that a factory gives. */
class Factories {

    private final EntityManagerFactory managers;
    private final SessionFactory sessions;

    Factories(EntityManagerFactory managers, SessionFactory sessions) {
        this.managers = managers;
        this.sessions = sessions;
    }

    void keep(Seat seat) {
        // expect: UnfencedWrite
        sessions.getCurrentSession().persist(seat);

        // expect: UnfencedWrite
        sessions.openStatelessSession().insert(seat);

        var manager = managers.createEntityManager();

        // expect: UnfencedWrite
        manager.remove(seat);
    }

    void ask(SeatRequest request) {
        // expect: none
        sessions.getCurrentSession().persist(request);
        managers.createEntityManager().remove(request);
    }
}
