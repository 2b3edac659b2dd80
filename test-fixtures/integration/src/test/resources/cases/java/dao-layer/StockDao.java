package cases.daolayer;

import org.springframework.jdbc.core.JdbcTemplate;

class StockDao extends BaseDao {

    StockDao(JdbcTemplate jdbc) {
        super(jdbc, "inventory");
    }

    @Override
    protected String idColumn() {
        return "sku";
    }

    void restock(String sku, int quantity) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = quantity + ? WHERE " + idColumn() + " = ?", quantity, sku);
    }
}
