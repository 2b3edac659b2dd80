package cases.services;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.Id;
import jakarta.persistence.PreRemove;

@Entity
@EntityListeners(Customer.Listener.class)
public class Customer {
    @Id
    Long id;

    String name;

    static class Listener {
        Orders orders;

        @PreRemove
        void removed(Customer customer) {
            // expect: none
            orders.deleteAllByCustomer(customer);
        }
    }
}
