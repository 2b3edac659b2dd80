package warehouse;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Mono;

class StockDao {

    private JdbcTemplate jdbc;

    record Item(long id, int quantity) {}

    @FencedWrite("stock")
    int store(long id, int quantity, @FencingEpoch long epoch) {
        return jdbc.update(
                "UPDATE stock SET quantity = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?",
                quantity,
                epoch,
                id,
                epoch);
    }

    @FencedWrite("stock")
    int store(Item item, @FencingEpoch long epoch) {
        return jdbc.update(
                "UPDATE stock SET quantity = ?, writer_epoch = ? WHERE id = ? AND writer_epoch < ?",
                item.quantity(),
                epoch,
                item.id(),
                epoch);
    }

    @FencedWrite("stock")
    int remove(long id, @FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM stock WHERE id = ? AND writer_epoch < ?", id, epoch);
    }

    @FencedWrite("stock")
    void removeOrThrow(long id, @FencingEpoch long epoch) {
        if (jdbc.update("DELETE FROM stock WHERE id = ? AND writer_epoch < ?", id, epoch) == 0) {
            throw new IllegalStateException("claim lost");
        }
    }

    Mono<Integer> removeLater(long id, @FencingEpoch long epoch) {
        return Mono.fromCallable(() -> remove(id, epoch));
    }

    int quantity(long id) {
        return jdbc.queryForObject("SELECT quantity FROM stock WHERE id = ?", Integer.class, id);
    }

    Optional<Item> find(long id) {
        return jdbc
                .query(
                        "SELECT quantity FROM stock WHERE id = ?",
                        (row, n) -> new Item(id, row.getInt(1)),
                        id)
                .stream()
                .findFirst();
    }

    List<Item> all() {
        return jdbc.query(
                "SELECT id, quantity FROM stock",
                (row, n) -> new Item(row.getLong(1), row.getInt(2)));
    }

    int lock(long id) {
        return jdbc.queryForObject(
                "SELECT quantity FROM stock WHERE id = ? FOR UPDATE", Integer.class, id);
    }
}
