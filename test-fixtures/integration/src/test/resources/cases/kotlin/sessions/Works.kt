package cases.sessions

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import jakarta.inject.Provider
import jakarta.persistence.EntityManager
import jakarta.persistence.EntityManagerFactory
import org.hibernate.Session
import org.hibernate.StatelessSession

class Works(private val managers: Provider<EntityManager>) {
    // expect: UnfencedWrite
    fun add(seat: Seat) = managers.get().persist(seat)

    private fun <T> inTransaction(work: EntityManager.() -> T): T {
        val em = managers.get()
        val tx = em.transaction.apply { begin() }
        return em.work().also { tx.commit() }
    }

    // expect: UnfencedWrite
    fun merged(seat: Seat): Seat = inTransaction { merge(seat) }

    // expect: UnfencedWrite
    fun insertAll(session: StatelessSession, seats: List<Seat>) = seats.forEach(session::insert)

    // expect: UnfencedWrite
    fun byName(session: Session, seat: Seat): Seat = session.merge("Seat", seat)

    @FencedWrite("seat")
    fun hold(holder: String, id: Long, @FencingEpoch epoch: Long): Int {
        // expect: none
        val em = managers.get()
        val cb = em.criteriaBuilder
        val update = cb.createCriteriaUpdate(Seat::class.java).apply {
            val seat = from(Seat::class.java)
            set(seat.get<String>("holder"), holder)
            set(seat.get<Long>("writerEpoch"), epoch)
            where(cb.equal(seat.get<Long>("id"), id), cb.lessThan(seat.get<Long>("writerEpoch"), epoch))
        }
        return em.createQuery(update).executeUpdate()
    }

    fun collections(seats: MutableMap<Long, Seat>, list: MutableList<Seat>, seat: Seat) {
        // expect: none
        seats.merge(1L, seat) { _, other -> other }
        list -= seat
        seats -= 1L
    }

    /** What is to be done with a session. */
    fun interface Work {
        operator fun invoke(em: EntityManager, attempt: Long)
    }

    private fun perform(work: Work) = work(managers.get(), 1)

    // expect: UnfencedWrite
    fun named(seat: Seat) = perform { em, _ -> em.remove(seat) }

    fun kept(seat: Seat) {
        // expect: UnfencedWrite
        val work = { em: EntityManager -> em.merge(seat) }
        work(managers.get())
    }

    // expect: UnfencedWrite
    fun session(factory: EntityManagerFactory, seat: Seat) = factory.createEntityManager().use { em ->
        em.transaction.begin()
        em.merge(seat)
        em.transaction.commit()
    }
}
