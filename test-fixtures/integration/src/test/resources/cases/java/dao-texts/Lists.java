package cases.daotexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;

/** Conditions and statements that lists gather. */
class Lists {

    private static final Logger LOG = Logger.getLogger("lists");

    // expect: none
    private static final List<String> TIDY = List.of("DELETE FROM request", "DELETE FROM note");

    // expect: UnfencedWrite
    private static final List<String> EMPTY = List.of("DELETE FROM request", "DELETE FROM inventory");

    private final JdbcTemplate jdbc;

    Lists(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int conditions(String sku, Integer below, @FencingEpoch long epoch) {
        List<String> conditions = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        values.add(epoch);
        conditions.add("writer_epoch < ?");
        values.add(epoch);
        if (sku != null) {
            conditions.add("sku = ?");
            values.add(sku);
        }
        if (below != null) {
            conditions.add("quantity < ?");
            values.add(below);
        }
        return jdbc.update(
                "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE " + String.join(" AND ", conditions),
                values.toArray());
    }

    @FencedWrite("inventory")
    int either(String sku, @FencingEpoch long epoch) {
        List<String> conditions = new ArrayList<>();
        conditions.add("writer_epoch < ?");
        conditions.add("sku = ?");
        // expect: MissingEpochPredicate
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" OR ", conditions), epoch, sku);
    }

    @FencedWrite("inventory")
    int streamed(String sku, @FencingEpoch long epoch) {
        List<String> conditions = new ArrayList<>();
        conditions.add("writer_epoch < ?");
        conditions.add("sku = ?");
        String where = conditions.stream().collect(Collectors.joining(" AND ", " WHERE ", ""));
        return jdbc.update("DELETE FROM inventory" + where, epoch, sku);
    }

    @FencedWrite("inventory")
    int sometimes(boolean all, @FencingEpoch long epoch) {
        StringJoiner where = new StringJoiner(" AND ", " WHERE ", "");
        where.add("quantity = 0");
        if (!all) {
            where.add("writer_epoch < ?");
        }
        // expect: MissingEpochPredicate
        return jdbc.update("DELETE FROM inventory" + where, epoch);
    }

    void statements() {
        List<String> statements = new ArrayList<>();
        statements.add("DELETE FROM request");
        // expect: UnfencedWrite
        statements.add("DELETE FROM inventory");

        LOG.info("running " + String.join("; ", statements));
        for (String each : statements) {
            jdbc.execute(each);
        }
        statements.forEach(jdbc::execute);
        statements.forEach(sql -> jdbc.execute(sql));
        jdbc.batchUpdate(statements.toArray(new String[0]));
    }

    void constantStatements() {
        jdbc.batchUpdate(TIDY.toArray(String[]::new));
        jdbc.batchUpdate(TIDY.toArray(length -> new String[length]));
        jdbc.batchUpdate(EMPTY.toArray(String[]::new));
    }

    void search(String sku) {
        List<String> conditions = new ArrayList<>();
        if (sku != null) {
            conditions.add("sku = ?");
        }
        String sql = "SELECT * FROM inventory";
        if (!conditions.isEmpty()) {
            sql += " WHERE " + String.join(" AND ", conditions);
        }
        jdbc.queryForList(sql);
    }
}
