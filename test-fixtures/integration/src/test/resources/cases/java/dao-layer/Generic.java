package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.function.Function;
import java.util.function.Supplier;
import org.springframework.jdbc.core.JdbcTemplate;

/** Helpers that run what they are given. */
class Generic {

    private final JdbcTemplate jdbc;

    Generic(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    private static <T> T timed(String what, Supplier<T> work) {
        long begin = System.nanoTime();
        try {
            return work.get();
        } finally {
            System.out.println(what + " took " + (System.nanoTime() - begin));
        }
    }

    @FencedWrite("inventory")
    int zero(String sku, FencingToken token) {
        return timed("update inventory", () -> jdbc.update(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch()));
    }

    int with(Function<String, Integer> run) {
        // expect: UnfencedWrite
        return run.apply("DELETE FROM inventory");
    }

    int one() {
        return with(jdbc::update);
    }

    private void one(int rows) {
        if (rows != 1) {
            throw new IllegalStateException("superseded");
        }
    }

    @FencedWrite("inventory")
    void checked(String sku, FencingToken token) {
        one(jdbc.update("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, token.epoch()));
    }
}
