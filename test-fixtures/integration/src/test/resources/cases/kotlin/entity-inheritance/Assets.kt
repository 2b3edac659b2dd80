package cases.inheritance

import jakarta.persistence.EntityManager

class Assets(private val em: EntityManager) {

    fun add(stock: Stock, reading: ManualReading) {
        // expect: none
        em.persist(stock)
        em.persist(reading)
    }

    // expect: UnfencedWrite
    fun addReading(reading: Reading) = em.persist(reading)

    // expect: UnfencedWrite
    fun addWagon(wagon: Wagon) = em.persist(wagon)

    // expect: none
    fun prune() = em.createQuery("delete from Stock s where s.quantity = 0").executeUpdate()

    fun pruneReadings(): Int {
        // expect: UnfencedWrite
        val cb = em.criteriaBuilder
        val delete = cb.createCriteriaDelete(Reading::class.java).apply {
            where(cb.lessThan(from(Reading::class.java).get("value"), 0L))
        }
        return em.createQuery(delete).executeUpdate()
    }

    // expect: none
    fun manual() = em.createQuery("update ManualReading r set r.by = null").executeUpdate()
}
