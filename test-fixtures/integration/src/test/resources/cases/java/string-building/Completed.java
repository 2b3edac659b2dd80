package cases.text;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** What is known of a text whatever completes it is said once, where the text stands; the rest, where it is completed. */
class Completed {

    private static final String RESET = "UPDATE %s SET quantity = 0 WHERE counted_at < now()";

    private final JdbcTemplate jdbc;

    Completed(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    void cleanUp(List<String> skus, List<String> tables) {
        // expect: none
        sell(7);
        discontinue("a1");
        discontinue("a2");
        recall("a3");
        skus.forEach(this::forget);
        tables.forEach(this::empty);
        move(new Shelf("a", 3));
    }

    private void sell(long order) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET quantity = 0 WHERE sold_by = " + order);
    }

    private void discontinue(String sku) {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM inventory WHERE sku = '" + sku + "'");
    }

    void recall(String sku) {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM inventory WHERE sku LIKE '" + sku + "%'");
    }

    private void forget(String sku) {
        // expect: UnfencedWrite
        jdbc.update("DELETE FROM inventory WHERE sku = '" + sku + "'");
    }

    /** Nobody sees which tables these are. */
    private void empty(String table) {
        // expect: UnverifiableWrite
        jdbc.update("DELETE FROM " + table);
    }

    private void move(Shelf shelf) {
        // expect: UnfencedWrite
        jdbc.update("UPDATE inventory SET shelf = 0 WHERE shelf = " + shelf);
    }

    void clear() {
        // expect: UnfencedWrite
        truncate("inventory");

        truncate("price");
    }

    private void truncate(String table) {
        jdbc.execute("TRUNCATE TABLE " + table);
    }

    void resetAll() {
        // expect: UnfencedWrite
        reset("inventory");

        reset("price");
    }

    private void reset(String table) {
        jdbc.execute(String.format(RESET, table));
    }

    @FencedWrite("inventory")
    int reserve(String sku, int quantity, @FencingEpoch long epoch) {
        // expect: none
        return set("reserved = " + quantity, sku, epoch);
    }

    private int set(String change, String sku, long epoch) {
        return jdbc.update(
                "UPDATE inventory SET " + change + ", writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                epoch,
                sku,
                epoch);
    }

    @FencedWrite("inventory")
    int sort(String column, @FencingEpoch long epoch) {
        // expect: none
        return jdbc.update("UPDATE inventory SET " + column + " = 0, writer_epoch = ? WHERE writer_epoch < ?", epoch, epoch);
    }

    int sorted(@FencingEpoch long epoch) {
        return sort("position", epoch);
    }

    record Shelf(String hall, int number) {}
}
