package shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;

@Entity
class Product {
    @Id Long id;
}

interface Products extends JpaRepository<Product, Long> {
    // expect: UnfencedWrite
    @Modifying
    @NativeQuery("UPDATE inventory SET quantity = 0 WHERE sku = :sku")
    int clear(String sku);

    // expect: none
    @NativeQuery("SELECT quantity FROM inventory WHERE sku = :sku")
    int quantity(String sku);
}
