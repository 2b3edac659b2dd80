package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** A little builder of the team's own. */
class Fluent {

    static class Update {
        private final String table;
        private final List<String> sets = new ArrayList<>();
        private String where = "";

        Update(String table) {
            this.table = table;
        }

        Update set(String column) {
            sets.add(column + " = ?");
            return this;
        }

        Update where(String condition) {
            where += (where.isEmpty() ? " WHERE " : " AND ") + condition;
            return this;
        }

        String sql() {
            // expect: UnverifiableWrite
            return "UPDATE " + table + " SET " + String.join(", ", sets) + where;
        }
    }

    private final JdbcTemplate jdbc;

    Fluent(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int direct(String sku, FencingToken token) {
        return jdbc.update("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?",
                token.epoch(), sku, token.epoch());
    }
}
