package cases.sessions;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.Session;
import org.hibernate.SessionFactory;

class Sessions {

    private final SessionFactory sessions;
    private final EntityManagerFactory emf;

    Sessions(SessionFactory sessions, EntityManagerFactory emf) {
        this.sessions = sessions;
        this.emf = emf;
    }

    void current(Seat seat) {
        // expect: UnfencedWrite
        sessions.getCurrentSession().merge(seat);
    }

    void opened(Seat seat) {
        // expect: UnfencedWrite
        try (var session = sessions.openSession()) {
            session.persist(seat);
        }
    }

    void stateless(Seat seat) {
        // expect: UnfencedWrite
        try (var session = sessions.openStatelessSession()) {
            session.update(seat);
        }
    }

    void inTransaction(Seat seat) {
        // expect: UnfencedWrite
        sessions.inTransaction(s -> s.remove(seat));
    }

    Seat fromTransaction(Seat seat) {
        // expect: UnfencedWrite
        return sessions.fromTransaction(s -> s.merge(seat));
    }

    void inSession(Seat seat) {
        // expect: UnfencedWrite
        sessions.inSession(session -> {
            session.persist(seat);
        });
    }

    void managed(Seat seat) {
        // expect: UnfencedWrite
        var em = emf.createEntityManager();
        em.persist(seat);
        em.close();
    }

    void unwrapped(EntityManager em, Seat seat) {
        // expect: UnfencedWrite
        em.unwrap(Session.class).remove(seat);
    }

    void unwrappedVar(EntityManager em, Seat seat) {
        var session = em.unwrap(Session.class);

        // expect: UnfencedWrite
        session.remove(seat);
    }

    void typed(EntityManager em, Seat seat) {
        // expect: UnfencedWrite
        Session session = (Session) em.getDelegate();
        session.remove(seat);
    }

    int hql() {
        // expect: UnfencedWrite
        return sessions.getCurrentSession().createMutationQuery("delete from Seat").executeUpdate();
    }

    void read(long id) {
        sessions.getCurrentSession().find(Seat.class, id);
        sessions.inTransaction(s -> s.find(Seat.class, id));
    }
}
