package shop;

import dev.fencing.annotations.UnfencedWriteAllowed;
import org.springframework.jdbc.core.JdbcTemplate;

/** An allowance on a method that returns SQL does not cover a caller that completes and executes it. */
class Stock {
    JdbcTemplate jdbc;

    @UnfencedWriteAllowed(tables = "inventory", reason = "an operator's script")
    private String clearing(String condition) {
        // expect: UnfencedWrite
        return "UPDATE inventory SET quantity = 0 WHERE " + condition;
    }

    void clear() {
        jdbc.update(clearing("id = 1"));
    }
}
