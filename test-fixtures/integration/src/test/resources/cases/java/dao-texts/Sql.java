package cases.daotexts;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.text.MessageFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.springframework.jdbc.core.JdbcTemplate;

/** Text made in every way there is. */
class Sql {

    private final JdbcTemplate jdbc;

    Sql(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int joined(String sku, @FencingEpoch long epoch) {
        StringJoiner conditions = new StringJoiner(" AND ", " WHERE ", "");
        conditions.add("writer_epoch < ?");
        conditions.add("sku = ?");
        return jdbc.update("DELETE FROM inventory" + conditions, epoch, sku);
    }

    @FencedWrite("inventory")
    int list(String sku, @FencingEpoch long epoch) {
        List<String> parts = new ArrayList<>();
        parts.add("DELETE FROM inventory");
        parts.add("WHERE writer_epoch < ?");
        parts.add("AND sku = ?");
        return jdbc.update(String.join(" ", parts), epoch, sku);
    }

    int message(String sku) {
        // expect: UnfencedWrite
        return jdbc.update(MessageFormat.format("DELETE FROM {0} WHERE sku = ?", "inventory"), sku);
    }

    int concat(String sku) {
        // expect: UnfencedWrite
        return jdbc.update("DELETE FROM ".concat("inventory").concat(" WHERE sku = ?"), sku);
    }

    int replaced(String sku) {
        // expect: UnfencedWrite
        return jdbc.update("DELETE FROM #T# WHERE sku = ?".replace("#T#", "inventory"), sku);
    }

    int repeated(int n) {
        // expect: UnfencedWrite
        return jdbc.update("DELETE FROM inventory WHERE sku IN (" + "?, ".repeat(n) + "?)");
    }

    int chars() {
        // expect: UnfencedWrite
        char[] text = "DELETE FROM inventory".toCharArray();

        // expect: UnverifiableSql
        return jdbc.update(new String(text));
    }

    int block(String table) {
        // expect: UnverifiableWrite
        return jdbc.update("""
                DELETE FROM %s
                 WHERE quantity = 0
                """.formatted(table));
    }

    int lines() {
        // expect: UnfencedWrite
        String sql = ""
                + "DELETE  "
                + "  FROM inventory "
                + " WHERE quantity = 0 ";
        return jdbc.update(sql);
    }
}
