package cases.generic

import org.springframework.data.repository.CrudRepository

/** Which rows it writes is for those to say that extend it. */
abstract class BaseService<T : Any, R : CrudRepository<T, Long>>(protected val repository: R) {
    // expect: UnverifiableWrite
    fun save(entity: T): T = repository.save(entity)

    // expect: UnverifiableWrite
    fun removeAll(entities: List<T>) = repository.deleteAll(entities)

    fun count() = repository.count()
}

class StockAdmin(repository: StockRepository) : BaseService<Stock, StockRepository>(repository)

abstract class PlainBase<T : Any>(private val rows: CrudRepository<T, Long>) {
    // expect: UnverifiableWrite
    fun remove(id: Long) = rows.deleteById(id)
}

class PlainStock(stock: StockRepository) : PlainBase<Stock>(stock)

/** Bound to suppliers alone. */
abstract class SupplierBase<T : Any>(private val rows: CrudRepository<T, Long>) {
    // expect: none
    fun remove(id: Long) = rows.deleteById(id)

    class Suppliers(suppliers: SupplierRepository) : SupplierBase<Supplier>(suppliers)
}
