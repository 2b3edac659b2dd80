package cases.springdata

import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query
import org.springframework.data.repository.CrudRepository

/** Nothing here is a finding. */
interface SupplierRepository : CrudRepository<Supplier, Long> {

    @Modifying
    @Query("update Supplier s set s.inventory = null where s.name = ?1")
    fun forgetInventory(name: String): Int

    @Modifying
    @Query("DELETE FROM supplier WHERE NOT EXISTS (SELECT 1 FROM inventory)", nativeQuery = true)
    fun prune()

    fun deleteByName(name: String)

    @Modifying
    @Query("update #{#entityName} s set s.name = ?1 where s.id = ?2")
    fun rename(name: String, id: Long): Int

    @Modifying
    @Query("delete from #{#entityName} where name is null", nativeQuery = true)
    fun pruneUnnamed(): Int
}
