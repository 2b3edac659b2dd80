package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.Claim;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.jdbc.core.BatchPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.EmptySqlParameterSource;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Values reach the statement in arrays, lists and maps that are filled bit by bit. */
class FilledValues {

    private static final String IN_ORDER = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String BY_NAME = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";

    private final JdbcTemplate jdbc;
    private final NamedParameterJdbcTemplate named;
    private final JdbcClient client;

    FilledValues(JdbcTemplate jdbc, NamedParameterJdbcTemplate named, JdbcClient client) {
        this.jdbc = jdbc;
        this.named = named;
        this.client = client;
    }

    /** The job's context holds the token. */
    record Context(String worker, FencingToken token, Map<String, String> attributes) {}

    static class Setter implements BatchPreparedStatementSetter {
        private final List<String> skus;
        private final FencingToken token;

        Setter(List<String> skus, FencingToken token) {
            this.skus = skus;
            this.token = token;
        }

        @Override
        public void setValues(PreparedStatement ps, int i) throws SQLException {
            ps.setLong(1, token.epoch());
            ps.setString(2, skus.get(i));
            ps.setLong(3, token.epoch());
        }

        @Override
        public int getBatchSize() {
            return skus.size();
        }
    }

    @FencedWrite("inventory")
    int[] setterClass(List<String> skus, FencingToken token) {
        // expect: none
        return jdbc.batchUpdate(IN_ORDER, new Setter(skus, token));
    }

    @FencedWrite("inventory")
    int context(String sku, Context context) {
        FencingToken token = context.token();
        // expect: none
        return jdbc.update(IN_ORDER, token.epoch(), sku, context.token().epoch());
    }

    @FencedWrite("inventory")
    int attributes(String sku, Context context) {
        long epoch = Long.parseLong(context.attributes().get("epoch"));
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, epoch, sku, epoch);
    }

    @FencedWrite("inventory")
    int claim(String sku, Claim claim) {
        // expect: none
        return client.sql(BY_NAME).param("sku", sku).param("epoch", claim.token().epoch()).update();
    }

    @FencedWrite("inventory")
    int inTry(Connection connection, List<String> skus, @FencingEpoch long epoch) throws SQLException {
        int all = 0;
        // expect: none
        try (PreparedStatement ps = connection.prepareStatement(IN_ORDER)) {
            for (String sku : skus) {
                bind(ps, epoch, sku, epoch);
                ps.addBatch();
            }
            for (int n : ps.executeBatch()) {
                all += n;
            }
        }
        return all;
    }

    @FencedWrite("inventory")
    int inTryByIndex(Connection connection, List<String> skus) throws SQLException {
        int all = 0;
        try (PreparedStatement ps = connection.prepareStatement(IN_ORDER)) {
            for (int i = 0; i < skus.size(); i++) {
                // expect: EpochNotFromClaim
                bind(ps, i, skus.get(i), i);
                ps.addBatch();
            }

            for (int n : ps.executeBatch()) {
                all += n;
            }
        }
        return all;
    }

    private static void bind(PreparedStatement ps, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            ps.setObject(i + 1, values[i]);
        }
    }

    @FencedWrite("inventory")
    int transaction(Function<Function<Connection, Integer>, Integer> transactions, String sku, FencingToken token) {
        // expect: none
        return transactions.apply(connection -> jdbc.update(IN_ORDER, token.epoch(), sku, token.epoch()));
    }

    @FencedWrite("inventory")
    int withDefaults(String sku, FencingToken token) {
        Map<String, Object> params = defaults();
        params.put("sku", sku);
        params.put("epoch", token.epoch());
        // expect: none
        return named.update(BY_NAME, params);
    }

    private Map<String, Object> defaults() {
        return new HashMap<>(Map.of("quantity", 0));
    }

    @FencedWrite("inventory")
    int merged(Map<String, Object> given, FencingToken token) {
        Map<String, Object> params = new HashMap<>();
        params.putAll(given);
        params.putAll(Map.of("epoch", token.epoch()));
        // expect: none
        return named.update(BY_NAME, Collections.unmodifiableMap(params));
    }

    @FencedWrite("inventory")
    int concatenated(String sku, FencingToken token) {
        Object[] args = Stream.of(token.epoch(), sku, token.epoch()).toArray();
        // expect: none
        return jdbc.update(IN_ORDER, args);
    }

    @FencedWrite("inventory")
    int elementByElement(String sku, FencingToken token) {
        Object[] args = new Object[3];
        args[0] = token.epoch();
        args[1] = sku;
        args[2] = token.epoch();
        // expect: none
        return jdbc.update(IN_ORDER, args);
    }

    @FencedWrite("inventory")
    int elementByElementClock(String sku) {
        Object[] args = new Object[3];
        long now = System.currentTimeMillis();
        args[0] = now;
        args[1] = sku;
        args[2] = now;
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, args);
    }

    @FencedWrite("inventory")
    int[] inStream(List<String> skus, FencingToken token) {
        List<Object[]> rows = IntStream.range(0, skus.size())
                .mapToObj(i -> new Object[] {token.epoch(), skus.get(i), token.epoch()})
                .toList();
        // expect: none
        return jdbc.batchUpdate(IN_ORDER, rows);
    }

    @FencedWrite("inventory")
    int ternary(String sku, boolean typed, FencingToken token) {
        SqlParameterSource params = typed
                ? new MapSqlParameterSource("sku", sku).addValue("epoch", token.epoch(), java.sql.Types.BIGINT)
                : new MapSqlParameterSource("sku", sku).addValue("epoch", token.epoch());
        // expect: none
        return named.update(BY_NAME, params);
    }

    @FencedWrite("inventory")
    int ternaryByClock(String sku, boolean typed, FencingToken token) {
        // expect: EpochNotFromClaim
        SqlParameterSource params = typed
                ? new MapSqlParameterSource("sku", sku).addValue("epoch", token.epoch())
                : new MapSqlParameterSource("sku", sku).addValue("epoch", System.nanoTime());

        return named.update(BY_NAME, params);
    }

    @FencedWrite("inventory")
    int literalOnly() {
        // expect: EpochNotFromClaim
        return named.update("UPDATE inventory SET writer_epoch = 5 WHERE writer_epoch < 5", new EmptySqlParameterSource());
    }

    @FencedWrite("inventory")
    int consumer(String sku, FencingToken token) {
        List<Object> args = new ArrayList<>(List.of(token.epoch()));
        Collections.addAll(args, sku, token.epoch());
        // expect: none
        return jdbc.update(IN_ORDER, args.toArray(new Object[0]));
    }

    @FencedWrite("inventory")
    int supplierOfJob(String sku, Function<String, FencingToken> tokens) {
        // expect: none
        return jdbc.update(IN_ORDER, tokens.apply(sku).epoch(), sku, tokens.apply(sku).epoch());
    }
}
