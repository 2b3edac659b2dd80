package cases.seats

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import dev.fencing.runtime.FencingToken
import jakarta.persistence.EntityManager
import org.hibernate.Session
import org.hibernate.StatelessSession

class SeatRepository(private val em: EntityManager) {
    // expect: none
    @FencedWrite("seat")
    fun assign(id: Long, holder: String, token: FencingToken) = em.createNativeQuery(
        """
        UPDATE booking.seat SET holder = :holder, writer_epoch = :epoch
        WHERE id = :id AND writer_epoch < :epoch
        """.trimIndent(),
    ).setParameter("holder", holder).setParameter("epoch", token.epoch()).setParameter("id", id).executeUpdate() == 1

    // expect: none
    @FencedWrite("seat")
    fun free(id: Long, @FencingEpoch epoch: Long) =
    em.createQuery("update Seat s set s.holder = null, s.writerEpoch = :epoch where s.id = :id and s.writerEpoch < :epoch").apply {
        setParameter("epoch", epoch)
        setParameter("id", id)
    }.executeUpdate()

    // expect: none
    @FencedWrite("seat")
    fun drop(session: Session, id: Long, @FencingEpoch epoch: Long) = session
        .createMutationQuery("delete Seat s where s.id = :id and s.writerEpoch < :epoch")
        .setParameter("id", id).setParameter("epoch", epoch).executeUpdate()

    /** The provider writes this one, and no predicate with it. */
    // expect: UnfencedWrite
    @FencedWrite("seat")
    fun merged(seat: Seat, token: FencingToken): Seat = em.merge(seat)

    // expect: EpochNotFromClaim
    @FencedWrite("seat")
    fun wrongParameter(id: Long, version: Long, token: FencingToken) =
    em.createNativeQuery("UPDATE seat SET holder = NULL, writer_epoch = :epoch WHERE id = :id AND writer_epoch < :epoch").run {
        setParameter("epoch", version)
        setParameter("id", id)
        executeUpdate()
    }

    // expect: MissingEpochPredicate
    @FencedWrite("seat")
    fun noPredicate(holder: String, @FencingEpoch epoch: Long) = em
        .createQuery("update Seat s set s.holder = null, s.writerEpoch = :epoch where s.holder = :holder")
        .setParameter("epoch", epoch).setParameter("holder", holder).executeUpdate()

    // expect: none
    fun heldBy(holder: String): List<Seat> = em.createQuery("select s from Seat s where s.holder = :holder", Seat::class.java)
        .setParameter("holder", holder).resultList

    // expect: none
    val count: Any get() = em.createNativeQuery("SELECT count(*) FROM booking.seat").singleResult
}

class SeatWrites(private val em: EntityManager) {
    // expect: UnfencedWrite
    fun create(seat: Seat) = seat.also { em.persist(it) }

    // expect: UnfencedWrite
    fun copy(seat: Seat): Seat = em.merge(seat)

    // expect: UnfencedWrite
    fun remove(id: Long) = em.getReference(Seat::class.java, id).let(em::remove)

    // expect: UnfencedWrite
    fun nativeText(id: Long) = em.createNativeQuery("UPDATE booking.seat SET holder = NULL WHERE id = ?1").setParameter(1, id).executeUpdate()

    // expect: UnfencedWrite
    fun jpql() = em.createQuery("update Seat s set s.holder = null").executeUpdate()

    fun criteria(holder: String): Int {
        // expect: UnfencedWrite
        val update = em.criteriaBuilder.createCriteriaUpdate(Seat::class.java)
        update.from(Seat::class.java)
        update["holder"] = holder
        return em.createQuery(update).executeUpdate()
    }

    // expect: UnfencedWrite
    fun criteriaInAChain(holder: String) = em.criteriaBuilder.createCriteriaUpdate(Seat::class.java).run {
        from(Seat::class.java)
        set("holder", holder)
        em.createQuery(this).executeUpdate()
    }

    // expect: none
    fun criteriaForRequests() = em.criteriaBuilder.createCriteriaUpdate(SeatRequest::class.java).run {
        from(SeatRequest::class.java)
        set("state", "open")
        em.createQuery(this).executeUpdate()
    }

    // expect: UnfencedWrite
    fun Session.hql(holder: String) = createMutationQuery("delete from Seat s where s.holder = :holder").setParameter("holder", holder).executeUpdate()

    // expect: UnfencedWrite
    fun stateless(session: StatelessSession, seat: Seat) = session.update(seat)

    // expect: none
    fun request(request: SeatRequest) = with(em) {
        persist(request)
        remove(merge(request))
    }

    // expect: none
    fun requests() = em.createQuery("update SeatRequest r set r.state = 'open'").executeUpdate()

    /** An object that is known by its interface alone is a row of whatever implements it. */
    // expect: UnverifiableWrite
    fun createHeld(held: Held) = em.persist(held)

    // expect: UnverifiableWrite
    fun anything(row: Any) = em.remove(row)

    // expect: none
    fun createRequested(requested: Requested) = em.persist(requested)
}
