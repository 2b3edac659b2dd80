package cases.inheritance

import jakarta.persistence.EntityManager

class Items(private val em: EntityManager) {

    // expect: UnverifiableWrite
    fun remove(item: Item) = em.remove(item)

    // expect: UnfencedWrite
    fun prune() = em.createQuery("delete from Item i where i.name is null").executeUpdate()

    // expect: none
    fun rename() = em.createQuery("update Item i set i.name = 'x' where i.name is null").executeUpdate()

    fun find(id: Long): Item? = em.find(Item::class.java, id)
}
