package cases.seats

import jakarta.persistence.EntityManager
import jakarta.persistence.EntityManagerFactory
import org.hibernate.Session
import org.hibernate.SessionFactory

/** Sessions and managers that a factory gives. */
class Factories(private val managers: EntityManagerFactory, private val sessions: SessionFactory) {
    fun keep(seat: Seat) {
        // expect: UnfencedWrite
        sessions.currentSession.persist(seat)

        // expect: UnfencedWrite
        sessions.openStatelessSession().insert(seat)

        val manager by lazy { managers.createEntityManager() }

        // expect: UnfencedWrite
        manager.remove(seat)
    }

    fun ask(request: SeatRequest) {
        // expect: none
        sessions.currentSession.persist(request)
        managers.createEntityManager().remove(request)
    }
}

/** What a class inherits is of the types that it names for those left open. */
abstract class Heirs<T : Any> {
    protected lateinit var em: EntityManager
    protected lateinit var last: T
    protected var all: List<T> = emptyList()

    // expect: UnverifiableWrite
    fun keepLast() = em.persist(last)

    class OfSeats : Heirs<Seat>() {
        fun keep() {
            // expect: UnfencedWrite
            em.persist(last)

            // expect: UnfencedWrite
            all.forEach { em.merge(it) }
        }
    }

    class OfRequests : Heirs<SeatRequest>() {
        fun keep() {
            // expect: none
            em.persist(last)
            all.forEach { em.merge(it) }
        }
    }
}

/** Lambdas are given what the type says that they are made for. */
class LentManagers<R : Requested>(private val em: EntityManager) {
    fun kept(seat: Seat, request: SeatRequest) {
        // expect: UnfencedWrite
        val remove: (String, Session) -> Unit = { _, session -> session.remove(seat) }

        // expect: UnfencedWrite
        val second = fun(_: Seat, other: Seat): Seat = em.merge(other)

        // expect: none
        val forget: (String, Session) -> Unit = { _, session -> session.remove(request) }
    }

    fun passed(seat: Seat, request: SeatRequest) {
        // expect: UnfencedWrite
        lend<EntityManager> { persist(seat) }

        // expect: UnfencedWrite
        Worker(em) { it.persist(seat) }

        // expect: none
        lend<EntityManager> { persist(request) }
        Worker(em) { it.persist(request) }
    }

    private fun <M : EntityManager> lend(work: M.() -> Unit) {}

    class Worker<M : EntityManager>(manager: M, step: Step<M>)

    fun interface Step<M> {
        fun go(manager: M)
    }

    fun elements(seats: Map<Long, Seat>, requests: Map<Seat, SeatRequest>, open: List<R>) {
        // expect: UnfencedWrite
        seats.forEach { (_, seat) -> em.remove(seat) }

        // expect: UnfencedWrite
        seats.values.forEach(em::remove)

        // expect: none
        requests.forEach { (_, request) -> em.remove(request) }
        requests.values.forEach(em::remove)
        open.forEach(em::remove)
    }
}

/** A type that is left open is any that its bound allows. */
class OpenTypes<H : Held, REQUEST : Requested>(private val em: EntityManager) {
    // expect: UnverifiableWrite
    fun keep(held: H) = em.persist(held)

    // expect: UnverifiableWrite
    fun <T : Held> merged(held: T): T = em.merge(held)

    // expect: UnverifiableWrite
    fun <ROW> any(row: ROW) = row.also(em::persist)

    // expect: none
    fun ask(request: REQUEST) = em.persist(request)

    // expect: none
    fun <T : Requested> forget(request: T) = em.remove(request)
}

/** Gathers what is to be written, and writes it later: whoever hands it to the provider is where it is seen. */
class UnitOfWork {
    private val added = mutableListOf<Any>()
    private val removed = mutableListOf<Seat>()
    private val requests = mutableListOf<SeatRequest>()
    private val steps = mutableListOf<(EntityManager) -> Unit>()

    fun add(seat: Seat) {
        // expect: none
        added += seat
        removed -= seat
    }

    fun later(seat: Seat, request: SeatRequest) {
        // expect: UnfencedWrite
        steps += { it.merge(seat) }

        steps += { it.merge(request) }
    }

    fun flush(em: EntityManager) {
        // expect: UnverifiableWrite
        added.forEach(em::persist)

        // expect: UnfencedWrite
        for (seat in removed) em.remove(seat)

        requests.forEach(em::persist)
        steps.forEach { it(em) }
    }
}
