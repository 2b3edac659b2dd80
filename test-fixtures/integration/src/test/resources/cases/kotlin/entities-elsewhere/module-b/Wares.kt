package cases.app

import cases.model.Shop
import cases.model.Ware
import jakarta.persistence.EntityManager

/** The entities are those of another module. */
class Wares(private val em: EntityManager, private val wares: WareRepository, private val shops: ShopRepository) {
    fun byManager(ware: Ware, shop: Shop) {
        // expect: UnfencedWrite
        em.remove(ware)

        // expect: none
        em.persist(shop)
    }

    fun byRepository(ware: Ware, shop: Shop) {
        // expect: UnfencedWrite
        ware.let(wares::save)

        // expect: none
        shop.let(shops::save)
    }

    // expect: UnfencedWrite
    fun byText() = em.createQuery("DELETE FROM Ware w WHERE w.quantity = 0").executeUpdate()

    // expect: UnfencedWrite
    fun byCriteria() = em.criteriaBuilder.createCriteriaDelete(Ware::class.java).let { em.createQuery(it).executeUpdate() }

    // expect: none
    fun read(): List<Ware> = em.createQuery("SELECT w FROM Ware w", Ware::class.java).resultList
}
