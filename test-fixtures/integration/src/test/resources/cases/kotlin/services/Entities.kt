package cases.services

import dev.fencing.annotations.FencedTable
import jakarta.persistence.Column
import jakarta.persistence.Entity
import jakarta.persistence.EntityListeners
import jakarta.persistence.GeneratedValue
import jakarta.persistence.Id
import jakarta.persistence.ManyToOne
import jakarta.persistence.PreRemove
import jakarta.persistence.Table
import org.hibernate.annotations.SQLUpdate

@Entity
@EntityListeners(Customer.Listener::class)
class Customer(@Id var id: Long? = null, var name: String? = null) {

    class Listener(private val orders: Orders) {
        // expect: none
        @PreRemove
        fun removed(customer: Customer) = orders.deleteAllByCustomer(customer)
    }
}

/** The statement has the predicate, but the provider binds whatever the entity holds. */
// expect: UnverifiableEpoch
@Entity
@Table(name = "orders")
@FencedTable(value = "orders", epochColumn = "epoch")
@SQLUpdate(sql = "UPDATE orders SET state = ?, epoch = ? WHERE id = ? AND epoch < ?")
class Order(
    @Id @GeneratedValue var id: Long? = null,
    var state: String? = null,
    @Column(nullable = false) var epoch: Long = 0,
    @ManyToOne var customer: Customer? = null,
)
