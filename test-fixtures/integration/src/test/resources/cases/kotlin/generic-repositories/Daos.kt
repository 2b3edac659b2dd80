package cases.generic

import jakarta.persistence.EntityManager
import kotlin.reflect.KClass

/** The usual base of hand-written access objects; only suppliers are kept by it. */
abstract class GenericDao<T : Any, ID>(protected val em: EntityManager, private val type: KClass<T>) {
    // expect: none
    open fun save(entity: T): T = em.merge(entity)

    // expect: none
    fun delete(id: ID) = em.remove(em.getReference(type.java, id))

    // expect: none
    fun deleteAll(all: List<T>) = all.forEach(em::remove)

    fun deleteEach(all: List<T>) {
        // expect: none
        for (each in all) em.remove(each)
    }
}

class SupplierDao(em: EntityManager) : GenericDao<Supplier, Long>(em, Supplier::class) {
    fun rename(supplier: Supplier) {
        // expect: none
        save(supplier)
        super.save(supplier)
    }
}

/** The same, and one that extends it is for stock. */
abstract class StockedDao<E : Any>(protected val em: EntityManager, private val type: KClass<E>) {
    // expect: UnverifiableWrite
    fun save(entity: E): E = em.merge(entity)

    // expect: UnverifiableWrite
    fun delete(id: Long) = em.remove(em.getReference(type.java, id))

    // expect: UnverifiableWrite
    fun deleteAll(all: List<E>) = all.forEach(em::remove)

    class StockDao(em: EntityManager) : StockedDao<Stock>(em, Stock::class) {
        // expect: UnfencedWrite
        fun own(stock: Stock): Stock = em.merge(stock)
    }
}
