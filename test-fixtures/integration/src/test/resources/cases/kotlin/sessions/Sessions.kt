package cases.sessions

import dev.fencing.annotations.FencedTable
import jakarta.persistence.Column
import jakarta.persistence.Entity
import jakarta.persistence.EntityManager
import jakarta.persistence.EntityManagerFactory
import jakarta.persistence.Id
import org.hibernate.Session
import org.hibernate.SessionFactory
import org.hibernate.annotations.Immutable

@Entity
@Immutable
@FencedTable
class Seat(@Id val id: Long? = null, val holder: String? = null, @Column(name = "writer_epoch") val writerEpoch: Long = 0)

private inline fun <reified T> EntityManager.unwrap(): T = unwrap(T::class.java)

class Sessions(private val sessions: SessionFactory, private val emf: EntityManagerFactory) {
    // expect: UnfencedWrite
    fun current(seat: Seat): Seat = sessions.currentSession.merge(seat)

    // expect: UnfencedWrite
    fun opened(seat: Seat) = sessions.openSession().use { it.persist(seat) }

    // expect: UnfencedWrite
    fun stateless(seat: Seat) = sessions.openStatelessSession().use { it.update(seat) }

    // expect: UnfencedWrite
    fun inTransaction(seat: Seat) = sessions.inTransaction { it.remove(seat) }

    // expect: UnfencedWrite
    fun fromTransaction(seat: Seat): Seat = sessions.fromTransaction { it.merge(seat) }

    // expect: UnfencedWrite
    fun inSession(seat: Seat) = sessions.inSession { session -> session.persist(seat) }

    // expect: UnfencedWrite
    fun managed(seat: Seat) = with(emf.createEntityManager()) {
        persist(seat)
        close()
    }

    // expect: UnfencedWrite
    fun unwrapped(em: EntityManager, seat: Seat) = em.unwrap<Session>().remove(seat)

    fun unwrappedVar(em: EntityManager, seat: Seat) {
        val session: Session = em.unwrap()

        // expect: UnfencedWrite
        session.remove(seat)
    }

    // expect: UnfencedWrite
    fun typed(em: EntityManager, seat: Seat) = (em.delegate as? Session)?.remove(seat)

    // expect: UnfencedWrite
    fun hql() = sessions.currentSession.createMutationQuery("delete from Seat").executeUpdate()

    fun read(id: Long) {
        sessions.currentSession.find(Seat::class.java, id)
        sessions.inTransaction { it.find(Seat::class.java, id) }
    }
}
