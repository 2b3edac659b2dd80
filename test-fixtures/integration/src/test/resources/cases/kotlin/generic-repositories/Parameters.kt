package cases.generic

import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.repository.CrudRepository

// expect: UnverifiableWrite
fun <T : Any> CrudRepository<T, Long>.any(row: T): T = save(row)

// expect: UnfencedWrite
fun <R : JpaRepository<Stock, Long>> R.bounded(row: Stock): Stock = save(row)

// expect: UnfencedWrite
fun CrudRepository<Stock, Long>.named(row: Stock): Stock = save(row)

// expect: none
fun CrudRepository<Supplier, Long>.namedOther(row: Supplier): Supplier = save(row)

// expect: UnverifiableWrite
fun CrudRepository<*, Long>.wild() = deleteAll()
