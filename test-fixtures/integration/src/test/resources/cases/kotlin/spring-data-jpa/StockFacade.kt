package cases.springdata

import dev.fencing.runtime.FencingToken
import org.springframework.data.repository.findByIdOrNull
import org.springframework.stereotype.Service
import org.springframework.transaction.annotation.Transactional

@Service
class StockFacade(private val inventory: InventoryRepository, private val suppliers: SupplierRepository) {

    // expect: UnfencedWrite
    fun add(sku: String) = inventory.save(InventoryItem(sku))

    fun addAll(items: List<InventoryItem>) {
        // expect: UnfencedWrite
        inventory.saveAll(items)
    }

    // expect: UnfencedWrite
    fun drop(sku: String) = inventory.deleteById(sku)

    // expect: UnfencedWrite
    fun dropAll() = inventory.deleteAllInBatch()

    /** Dirty checking writes this. */
    @Transactional
    fun set(sku: String, quantity: Int) {
        // expect: UnfencedWrite
        inventory.findByIdOrNull(sku)?.quantity = quantity
    }

    fun addSupplier(supplier: Supplier) {
        // expect: none
        suppliers.save(supplier)
        suppliers.deleteById(7L)
    }

    // expect: none
    fun known(sku: String) = inventory.existsById(sku) && inventory.count() > 0

    fun forget(sku: String, token: FencingToken) {
        // expect: FencedResultIgnored
        inventory.clear(sku, token.epoch())
    }

    fun addLater(later: () -> InventoryRepository, item: InventoryItem) {
        // expect: UnfencedWrite
        later().save(item)
    }
}
