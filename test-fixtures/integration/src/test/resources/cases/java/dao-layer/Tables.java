package cases.daolayer;

import java.util.List;
import java.util.Locale;
import org.springframework.jdbc.core.JdbcTemplate;

/** Table names from constants, enums and loops. */
class Tables {

    private static final String STOCK = "inventory";
    private static final List<String> CACHES = List.of("price_cache", "supplier_cache");

    enum Area { PRICE, SUPPLIER }

    private final JdbcTemplate jdbc;

    Tables(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void caches() {
        for (String table : CACHES) {
            jdbc.update("DELETE FROM " + table);
        }
    }

    void stock() {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM " + STOCK);
    }

    void area(Area area) {
        // expect: UnverifiableWrite
        jdbc.update("DELETE FROM " + area.name().toLowerCase(Locale.ROOT));
    }

    void history(Area area) {
        jdbc.update("DELETE FROM " + area.name().toLowerCase(Locale.ROOT) + "_history");
    }

    private void clear(String table) {
        jdbc.update("TRUNCATE TABLE " + table);
    }

    void clearCaches() {
        clear("price_cache");
    }

    void clearStock() {
        // expect: UnfencedWrite
        clear("inventory");
    }
}
