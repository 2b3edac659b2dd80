package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import java.util.Properties;
import org.springframework.jdbc.core.JdbcTemplate;

/** A private method runs what it is given: the text and its values are judged where they are passed. */
class RunningHelper {
    private final JdbcTemplate jdbc;
    private final Properties statements;

    RunningHelper(JdbcTemplate jdbc, Properties statements) {
        this.jdbc = jdbc;
        this.statements = statements;
    }

    @FencedWrite("inventory")
    int run(String name, @FencingEpoch long epoch) {
        // expect: UnverifiableSql
        return execute(statements.getProperty(name), epoch);
    }

    private int execute(String sql, Object... args) {
        return jdbc.update(sql, args);
    }

    @FencedWrite("inventory")
    void dropped(String sku, @FencingEpoch long epoch) {
        // expect: FencedResultIgnored
        jdbc.update("DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?", sku, epoch);
    }

    @FencedWrite("inventory")
    int missing(String sku, @FencingEpoch long epoch) {
        // expect: MissingEpochPredicate
        return execute("DELETE FROM inventory WHERE sku = ?", sku);
    }

    int outside(String sku) {
        // expect: UnfencedWrite
        return execute("DELETE FROM inventory WHERE sku = ?", sku);
    }

    int otherTable(String sku) {
        // expect: none
        return execute("DELETE FROM supplier WHERE sku = ?", sku);
    }
}
