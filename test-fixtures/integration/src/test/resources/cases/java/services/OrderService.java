package cases.services;

import java.util.Optional;
import org.springframework.data.jpa.domain.Specification;
import org.springframework.data.jpa.repository.JpaRepository;

class OrderService extends AbstractService<Order> {

    private final Orders orders;

    OrderService(Orders orders) {
        this.orders = orders;
    }

    @Override
    protected JpaRepository<Order, Long> repository() {
        return orders;
    }

    void bySpecification() {
        // expect: UnfencedWrite
        orders.delete(Specification.where(null));
    }

    Optional<Order> first() {
        // expect: none
        return orders.findOne(Specification.where(null));
    }

    Order add(Order order) {
        // expect: UnfencedWrite
        return repository().saveAndFlush(order);
    }

    int archived(long id) {
        // expect: none
        return orders.archive(id);
    }
}
