package shop

import dev.fencing.annotations.FencedWrite
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query

interface Products : JpaRepository<Product, Long> {
    fun findByName(name: String): Product?

    @FencedWrite("product") @Modifying @Query("update Product p set p.sold = 0")
    fun reset(): Int

    @FencedWrite("product")
    fun deleteByName(name: String)
}

interface Stocks : JpaRepository<Stock, Long>

interface Bundles : JpaRepository<Bundle, Long>
