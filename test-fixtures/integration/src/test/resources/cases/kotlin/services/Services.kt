package cases.services

import jakarta.persistence.EntityManager
import kotlin.jvm.optionals.getOrNull
import org.springframework.data.jpa.domain.Specification
import org.springframework.data.jpa.repository.JpaRepository
import org.springframework.data.jpa.repository.support.SimpleJpaRepository

abstract class AbstractService<T : Any> {

    protected abstract val repository: JpaRepository<T, Long>

    // expect: UnverifiableWrite
    fun create(entity: T): T = repository.save(entity)

    // expect: none
    fun read(id: Long): T = repository.findById(id).orElseThrow()
}

class CustomerService(private val em: EntityManager) : AbstractService<Customer>() {

    override val repository: JpaRepository<Customer, Long>
        get() = SimpleJpaRepository(Customer::class.java, em)

    fun add(customer: Customer) {
        // expect: none
        repository.save(customer)
    }

    fun addOrder(order: Order) {
        // expect: UnfencedWrite
        SimpleJpaRepository<Order, Long>(Order::class.java, em).save(order)
    }
}

class OrderService(private val orders: Orders) : AbstractService<Order>() {

    override val repository: JpaRepository<Order, Long>
        get() = orders

    fun bySpecification() {
        // expect: UnfencedWrite
        orders.delete(Specification.where(null))
    }

    // expect: none
    fun first(): Order? = orders.findOne(Specification.where(null)).getOrNull()

    // expect: UnfencedWrite
    fun add(order: Order): Order = repository.saveAndFlush(order)

    // expect: none
    fun archived(id: Long) = orders.archive(id)
}
