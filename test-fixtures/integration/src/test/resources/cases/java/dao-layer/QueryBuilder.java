package cases.daolayer;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.runtime.FencingToken;
import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** Conditions that are put together as they are asked for. */
class QueryBuilder {

    private final JdbcTemplate jdbc;

    QueryBuilder(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int zero(String sku, Integer below, FencingToken token) {
        StringBuilder sql = new StringBuilder("UPDATE inventory SET quantity = 0, writer_epoch = ?");
        List<Object> arguments = new ArrayList<>();
        arguments.add(token.epoch());
        sql.append(" WHERE writer_epoch < ?");
        arguments.add(token.epoch());
        if (sku != null) {
            sql.append(" AND sku = ?");
            arguments.add(sku);
        }
        if (below != null) {
            sql.append(" AND quantity < ?");
            arguments.add(below);
        }
        return jdbc.update(sql.toString(), arguments.toArray());
    }

    @FencedWrite("inventory")
    int sometimes(String sku, boolean force, FencingToken token) {
        // expect: MissingEpochPredicate, EpochNotFromClaim
        StringBuilder sql = new StringBuilder("UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ?");

        if (!force) {
            sql.append(" AND writer_epoch < ").append(token.epoch());
        }
        return jdbc.update(sql.toString(), token.epoch(), sku);
    }

    List<String> search(String word, boolean all) {
        StringBuilder sql = new StringBuilder("SELECT sku FROM inventory WHERE 1 = 1");
        if (word != null) {
            sql.append(" AND sku LIKE ?");
        }
        if (!all) {
            sql.append(" FETCH FIRST 10 ROWS ONLY");
        }
        return jdbc.queryForList(sql.toString(), String.class, word);
    }
}
