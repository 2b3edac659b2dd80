package cases.naming;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

public interface Stocks extends JpaRepository<StockEntity, String> {

    // expect: UnfencedWrite
    @Modifying
    @Query("update StockEntity s set s.quantity = 0 where s.sku = ?1")
    int clear(String sku);
}
