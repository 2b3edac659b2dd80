package cases.services;

import jakarta.persistence.EntityManager;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.support.SimpleJpaRepository;

class CustomerService extends AbstractService<Customer> {

    private final EntityManager em;

    CustomerService(EntityManager em) {
        this.em = em;
    }

    @Override
    protected JpaRepository<Customer, Long> repository() {
        return new SimpleJpaRepository<>(Customer.class, em);
    }

    void add(Customer customer) {
        // expect: none
        repository().save(customer);
    }

    void addOrder(Order order) {
        // expect: UnfencedWrite
        new SimpleJpaRepository<Order, Long>(Order.class, em).save(order);
    }
}
