package cases.daolayer;

/** Statements of the stock tables, shared by the repositories. */
final class StockSql {

    static final String TABLE = "inventory";
    static final String SELECT = "SELECT sku, quantity FROM " + TABLE;
    static final String ZERO =
            "UPDATE " + TABLE + " SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";
    static final String DROP = """
            DELETE FROM inventory
             WHERE sku = :sku
               AND writer_epoch < :epoch
            """;
    static final String PURGE = "DELETE FROM " + TABLE + " WHERE quantity = 0";
    static final String AUDIT = "INSERT INTO inventory_audit (sku, what) VALUES (:sku, :what)";

    private StockSql() {}
}
