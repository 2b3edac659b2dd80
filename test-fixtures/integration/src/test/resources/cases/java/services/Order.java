package cases.services;

import dev.fencing.annotations.FencedTable;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import org.hibernate.annotations.SQLInsert;
import org.hibernate.annotations.SQLUpdate;

/** The statement has the predicate, but the provider binds whatever the entity holds. */
// expect: UnverifiableEpoch
@Entity
@Table(name = "orders")
@FencedTable(value = "orders", epochColumn = "epoch")
@SQLUpdate(sql = "UPDATE orders SET state = ?, epoch = ? WHERE id = ? AND epoch < ?")
public class Order {
    @Id
    @GeneratedValue
    Long id;

    String state;

    @Column(nullable = false)
    long epoch;

    @ManyToOne
    Customer customer;
}
