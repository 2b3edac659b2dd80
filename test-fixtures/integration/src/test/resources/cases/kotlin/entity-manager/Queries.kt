package cases.seats

import jakarta.persistence.EntityManager
import jakarta.persistence.criteria.Predicate
import kotlin.reflect.KClass

/** Queries that name an entity by its class. */
class NamedByClass(private val em: EntityManager) {
    // expect: none
    fun requests() = em.createQuery("delete from ${SeatRequest::class.java.simpleName} r where r.state = 'old'").executeUpdate()

    // expect: UnfencedWrite
    fun seats() = em.createQuery("delete from ${Seat::class.java.simpleName}").executeUpdate()

    // expect: UnverifiableWrite
    fun whatever(entity: KClass<*>) = em.createQuery("delete from ${entity.simpleName}").executeUpdate()
}

/** Queries that can only read, whatever their text. */
class SeatQueries(private val em: EntityManager) {
    fun typed(query: String): List<Seat> = em.createQuery(query, Seat::class.java).resultList

    // expect: none
    fun untyped(query: String): List<*> = em.createQuery(query).resultList

    // expect: UnverifiableSql
    fun mutation(query: String) = em.createQuery(query).executeUpdate()

    // expect: UnfencedWrite
    fun named() = em.createQuery("DELETE FROM ${Seat::class.simpleName} s WHERE s.row = 0").executeUpdate()

    // expect: UnfencedWrite
    fun qualified() = em.createQuery("DELETE FROM ${Seat::class.java.name} s WHERE s.row = 0").executeUpdate()

    // expect: none
    fun ofAnother() = em.createQuery("DELETE FROM ${SeatPlan::class.simpleName} p WHERE p.rows = 0").executeUpdate()

    fun criteria(free: Predicate): List<Seat> {
        val query = em.criteriaBuilder.createQuery(Seat::class.java).apply { select(from(Seat::class.java)).where(free) }
        return em.createQuery(query).resultList
    }

    fun chain(free: Predicate): List<Seat> = em.createQuery(em.criteriaBuilder.createQuery(Seat::class.java).where(free).orderBy()).resultList
}
