package shop;

import dev.fencing.annotations.*;
import java.util.*;
import org.springframework.data.jpa.repository.*;

interface Products extends JpaRepository<Product, Long> {
    Optional<Product> findByName(String name);

    @FencedWrite("product") @Modifying @Query("update Product p set p.sold = 0")
    int reset();

    @FencedWrite("product")
    void deleteByName(String name);
}

interface Stocks extends JpaRepository<Stock, Long> {}

interface Bundles extends JpaRepository<Bundle, Long> {}
