package cases.springdata

import org.springframework.data.jpa.repository.JpaRepository

/** What all stores have in common. Which rows it writes, only those who extend it say. */
abstract class CommonStore<ROW : Any, R : JpaRepository<ROW, String>>(protected val repository: R) {

    // expect: UnverifiableWrite
    fun keep(row: ROW): ROW = repository.save(row)

    // expect: none
    fun all(): List<ROW> = repository.findAll()
}

class InventoryStore(
    repository: InventoryRepository,
    private val items: JpaRepository<InventoryItem, String>,
    private val suppliers: JpaRepository<Supplier, Long>,
) : CommonStore<InventoryItem, InventoryRepository>(repository) {

    fun clear() {
        // expect: UnfencedWrite
        repository.deleteAll()

        // expect: UnfencedWrite
        items.deleteAllInBatch()

        // expect: none
        suppliers.deleteAllInBatch()
    }

    fun <T : Any> keep(some: JpaRepository<T, Long>, row: T) {
        // expect: UnverifiableWrite
        some.save(row)
    }
}

class SupplierStore(repository: Suppliers) : CommonStore<Supplier, SupplierStore.Suppliers>(repository) {

    interface Suppliers : JpaRepository<Supplier, String>

    // expect: none
    fun clear() = repository.deleteAll()
}
