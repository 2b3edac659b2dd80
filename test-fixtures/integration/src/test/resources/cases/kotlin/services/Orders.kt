package cases.services

import dev.fencing.annotations.FencedWrite
import dev.fencing.annotations.FencingEpoch
import jakarta.persistence.EntityManager
import org.springframework.data.domain.Example
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.JpaSpecificationExecutor
import org.springframework.data.jpa.repository.Modifying
import org.springframework.data.jpa.repository.Query

interface Orders : JpaRepository<Order, Long>, JpaSpecificationExecutor<Order>, OrdersCustom {

    // expect: UnfencedWrite
    fun deleteAllByCustomer(customer: Customer)

    // expect: none
    @FencedWrite("orders")
    @Modifying
    @Query("update Order o set o.state = 'closed', o.epoch = :epoch where o.customer.id = :customer and o.epoch < :epoch")
    fun close(customer: Long, @FencingEpoch epoch: Long): Int

    // expect: EpochNotFromClaim
    @FencedWrite("orders")
    @Modifying
    @Query("update Order o set o.state = 'closed', o.epoch = o.epoch + 1 where o.id = :id and o.epoch < :epoch")
    fun bump(id: Long, @FencingEpoch epoch: Long): Int

    // expect: none
    fun like(order: Order): List<Order> = findAll(Example.of(order))

    // expect: UnfencedWrite
    fun replace(order: Order) = deleteAllInBatch(listOf(order))
}

interface OrdersCustom {
    fun archive(id: Long): Int
}

class OrdersCustomImpl(private val em: EntityManager) : OrdersCustom {

    // expect: UnfencedWrite
    override fun archive(id: Long) = em.createQuery("update Order set state = 'archived' where id = ?1").run {
        setParameter(1, id)
        executeUpdate()
    }
}
