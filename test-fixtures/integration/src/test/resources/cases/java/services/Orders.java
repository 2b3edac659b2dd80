package cases.services;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.springframework.data.domain.Example;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.JpaSpecificationExecutor;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

public interface Orders extends JpaRepository<Order, Long>, JpaSpecificationExecutor<Order>, OrdersCustom {

    // expect: UnfencedWrite
    void deleteAllByCustomer(Customer customer);

    // expect: none
    @FencedWrite("orders")
    @Modifying
    @Query("update Order o set o.state = 'closed', o.epoch = :epoch where o.customer.id = :customer and o.epoch < :epoch")
    int close(long customer, @FencingEpoch long epoch);

    // expect: EpochNotFromClaim
    @FencedWrite("orders")
    @Modifying
    @Query("update Order o set o.state = 'closed', o.epoch = o.epoch + 1 where o.id = :id and o.epoch < :epoch")
    int bump(long id, @FencingEpoch long epoch);

    default List<Order> like(Order order) {
        // expect: none
        return findAll(Example.of(order));
    }

    default void replace(Order order) {
        // expect: UnfencedWrite
        deleteAllInBatch(List.of(order));
    }
}
