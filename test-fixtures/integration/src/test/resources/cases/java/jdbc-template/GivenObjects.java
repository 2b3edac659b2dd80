package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.BeanPropertySqlParameterSource;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSourceUtils;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The epoch is somewhere in an object that is passed on whole. */
class GivenObjects {

    private static final String BY_NAME =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";
    private static final String OF_TOKEN =
            "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :token.epoch";
    private static final String IN_ORDER =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    /** Its epoch is that of a claim. */
    record Change(String sku, @FencingEpoch long epoch) {}

    /** Its epoch may be anything. */
    record Row(String sku, long epoch) {}

    record Job(String sku, FencingToken token) {}

    /** A bean as frameworks fill it. */
    static class Command {
        private String sku = "";
        private long epoch;

        public String getSku() {
            return sku;
        }

        public void setSku(String sku) {
            this.sku = sku;
        }

        public long getEpoch() {
            return epoch;
        }

        public void setEpoch(long epoch) {
            this.epoch = epoch;
        }
    }

    private final NamedParameterJdbcTemplate named;
    private final JdbcTemplate jdbc;
    private final JdbcClient client;

    GivenObjects(NamedParameterJdbcTemplate named, JdbcTemplate jdbc, JdbcClient client) {
        this.named = named;
        this.jdbc = jdbc;
        this.client = client;
    }

    @FencedWrite("inventory")
    int change(Change change) {
        // expect: none
        return named.update(BY_NAME, new BeanPropertySqlParameterSource(change));
    }

    @FencedWrite("inventory")
    int row(Row row) {
        // expect: EpochNotFromClaim
        return named.update(BY_NAME, new BeanPropertySqlParameterSource(row));
    }

    @FencedWrite("inventory")
    int job(Job job) {
        // expect: none
        return named.update(OF_TOKEN, new BeanPropertySqlParameterSource(job));
    }

    @FencedWrite("inventory")
    int filledByClock(String sku) {
        Command command = new Command();
        command.setSku(sku);
        // expect: EpochNotFromClaim
        command.setEpoch(System.nanoTime());

        return named.update(BY_NAME, new BeanPropertySqlParameterSource(command));
    }

    @FencedWrite("inventory")
    int filled(String sku, FencingToken token) {
        Command command = new Command();
        command.setSku(sku);
        command.setEpoch(token.epoch());

        // expect: none
        return named.update(BY_NAME, new BeanPropertySqlParameterSource(command));
    }

    @FencedWrite("inventory")
    int given(Command command) {
        // expect: EpochNotFromClaim
        return client.sql(BY_NAME).paramSource(command).update();
    }

    @FencedWrite("inventory")
    int map(Map<String, Object> values) {
        // expect: EpochNotFromClaim
        return named.update(BY_NAME, values);
    }

    @FencedWrite("inventory")
    int source(SqlParameterSource values) {
        // expect: EpochNotFromClaim
        return named.update(BY_NAME, values);
    }

    @FencedWrite("inventory")
    int mapWithEpoch(Map<String, Object> given, @FencingEpoch long epoch) {
        Map<String, Object> values = new HashMap<>(given);
        values.put("epoch", epoch);

        // expect: none
        return named.update(BY_NAME, values);
    }

    @FencedWrite("inventory")
    int givenMapWithEpoch(Map<String, Object> values, @FencingEpoch long epoch) {
        values.put("epoch", epoch);

        // expect: none
        return named.update(BY_NAME, values);
    }

    @FencedWrite("inventory")
    int sourceWithEpoch(MapSqlParameterSource values, FencingToken token) {
        // expect: none
        return named.update(BY_NAME, values.addValue("epoch", token.epoch()));
    }

    @FencedWrite("inventory")
    int copied(Map<String, Object> values) {
        // expect: EpochNotFromClaim
        return named.update(BY_NAME, new MapSqlParameterSource(values).addValue("sku", "a-1"));
    }

    @FencedWrite("inventory")
    int arguments(Object... values) {
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, values);
    }

    @FencedWrite("inventory")
    int[] rows(List<Object[]> rows) {
        // expect: EpochNotFromClaim
        return jdbc.batchUpdate(IN_ORDER, rows);
    }

    @FencedWrite("inventory")
    int[] batch(List<Row> rows) {
        // expect: EpochNotFromClaim
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(rows));
    }

    @FencedWrite("inventory")
    int[] batchOfChanges(List<Change> changes) {
        // expect: none
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(changes));
    }

    @FencedWrite("inventory")
    int[][] each(List<Row> rows, FencingToken token) {
        // expect: none
        return jdbc.batchUpdate(IN_ORDER, rows, 100, (statement, row) -> {
            statement.setLong(1, token.epoch());
            statement.setString(2, row.sku());
            statement.setLong(3, token.epoch());
        });
    }

    @FencedWrite("inventory")
    int[][] eachByRow(List<Row> rows) {
        return jdbc.batchUpdate(IN_ORDER, rows, 100, (statement, row) -> {
            // expect: EpochNotFromClaim
            statement.setLong(1, row.epoch());
            statement.setString(2, row.sku());
            statement.setLong(3, row.epoch());
        });
    }

    @FencedWrite("inventory")
    int anonymous(String sku) {
        // expect: EpochNotFromClaim
        return named.update(BY_NAME, new BeanPropertySqlParameterSource(new Object() {
            public String getSku() {
                return sku;
            }

            public long getEpoch() {
                return System.nanoTime();
            }
        }));
    }
}
