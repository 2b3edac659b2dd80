package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.BatchPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.PreparedStatementCallback;
import org.springframework.jdbc.core.PreparedStatementCreatorFactory;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/** Private methods put values together, or bind them. */
class BindingHelpers {

    private static final String BY_NAME =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";
    private static final String IN_ORDER =
            "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";

    private final NamedParameterJdbcTemplate named;
    private final JdbcTemplate jdbc;

    BindingHelpers(NamedParameterJdbcTemplate named, JdbcTemplate jdbc) {
        this.named = named;
        this.jdbc = jdbc;
    }

    @FencedWrite("inventory")
    int sourceOfToken(String sku, FencingToken token) {
        // expect: none
        return named.update(BY_NAME, source(sku, token.epoch()));
    }

    @FencedWrite("inventory")
    int sourceByClock(String sku) {
        // expect: EpochNotFromClaim
        return named.update(BY_NAME, source(sku, System.nanoTime()));
    }

    private static SqlParameterSource source(String sku, long epoch) {
        return new MapSqlParameterSource("sku", sku).addValue("epoch", epoch);
    }

    @FencedWrite("inventory")
    int map(String sku, FencingToken token) {
        // expect: none
        return named.update(BY_NAME, values(sku, token));
    }

    private Map<String, Object> values(String sku, FencingToken token) {
        Map<String, Object> values = new HashMap<>();
        values.put("sku", sku);
        values.put("epoch", token.epoch());
        return values;
    }

    @FencedWrite("inventory")
    int arguments(String sku, @FencingEpoch long epoch) {
        // expect: none
        return jdbc.update(IN_ORDER, arguments(epoch, sku, epoch));
    }

    @FencedWrite("inventory")
    int argumentsByClock(String sku) {
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, arguments(System.nanoTime(), sku, System.nanoTime()));
    }

    private static Object[] arguments(Object... all) {
        return all;
    }

    @FencedWrite("inventory")
    int filled(String sku) {
        MapSqlParameterSource values = new MapSqlParameterSource("sku", sku);
        // expect: EpochNotFromClaim
        fill(values, System.nanoTime());
        return named.update(BY_NAME, values);
    }

    private void fill(MapSqlParameterSource values, long epoch) {
        values.addValue("epoch", epoch);
    }

    @FencedWrite("inventory")
    int bound(Connection connection, String sku, FencingToken token) throws SQLException {
        // expect: none
        try (PreparedStatement statement = connection.prepareStatement(IN_ORDER)) {
            bind(statement, sku, token.epoch());
            return statement.executeUpdate();
        }
    }

    @FencedWrite("inventory")
    int boundByClock(Connection connection, String sku) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(IN_ORDER)) {
            // expect: EpochNotFromClaim
            bind(statement, sku, System.nanoTime());

            return statement.executeUpdate();
        }
    }

    private void bind(PreparedStatement statement, String sku, long epoch) throws SQLException {
        statement.setLong(1, epoch);
        statement.setString(2, sku);
        statement.setLong(3, epoch);
    }

    @FencedWrite("inventory")
    int epochOfToken(String sku, FencingToken token) {
        // expect: none
        return jdbc.update(IN_ORDER, epochOf(token), sku, epochOf(token));
    }

    private static long epochOf(FencingToken token) {
        return token.epoch();
    }

    @FencedWrite("inventory")
    int handedThrough(String sku, @FencingEpoch long epoch) {
        // expect: none
        return jdbc.update(IN_ORDER, positive(epoch), sku, positive(epoch));
    }

    @FencedWrite("inventory")
    int handedThroughByClock(String sku) {
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, positive(System.nanoTime()), sku, 1L);
    }

    private static long positive(long epoch) {
        if (epoch <= 0) {
            throw new IllegalArgumentException("epoch " + epoch);
        }
        return epoch;
    }

    record Params(String sku, long epoch) {}

    @FencedWrite("inventory")
    int paramsOfToken(String sku, FencingToken token) {
        Params params = params(token, sku);
        // expect: none
        return jdbc.update(IN_ORDER, params.epoch(), params.sku(), params.epoch());
    }

    private Params params(FencingToken token, String sku) {
        return new Params(sku, token.epoch());
    }

    @FencedWrite("inventory")
    int supplied(String sku, FencingToken token) {
        Supplier<Long> epoch = token::epoch;
        LongSupplier again = () -> token.epoch();
        // expect: none
        return jdbc.update(IN_ORDER, epoch.get(), sku, again.getAsLong());
    }

    @FencedWrite("inventory")
    int fromMap(String sku, FencingToken token) {
        Map<String, Long> epochs = Map.of(sku, token.epoch());
        // expect: none
        return jdbc.update(IN_ORDER, epochs.get(sku), sku, epochs.get(sku));
    }

    @FencedWrite("inventory")
    int setterByClock(String sku) {
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, new ArgumentPreparedStatementSetter(new Object[] {System.nanoTime(), sku, 1L}));
    }

    @FencedWrite("inventory")
    int setter(String sku, FencingToken token) {
        // expect: none
        return jdbc.update(
                IN_ORDER, new ArgumentPreparedStatementSetter(new Object[] {token.epoch(), sku, token.epoch()}));
    }

    @FencedWrite("inventory")
    int factoryByClock(String sku) {
        PreparedStatementCreatorFactory factory =
                new PreparedStatementCreatorFactory(IN_ORDER, Types.BIGINT, Types.VARCHAR, Types.BIGINT);

        // expect: EpochNotFromClaim
        return jdbc.update(factory.newPreparedStatementCreator(List.of(System.nanoTime(), sku, System.nanoTime())));
    }

    @FencedWrite("inventory")
    int factory(String sku, FencingToken token) {
        PreparedStatementCreatorFactory factory =
                new PreparedStatementCreatorFactory(IN_ORDER, Types.BIGINT, Types.VARCHAR, Types.BIGINT);

        // expect: none
        return jdbc.update(factory.newPreparedStatementCreator(List.of(token.epoch(), sku, token.epoch())));
    }

    @FencedWrite("inventory")
    Integer callbackByClock(String sku) {
        return jdbc.execute(IN_ORDER, (PreparedStatementCallback<Integer>) statement -> {
            // expect: EpochNotFromClaim
            statement.setLong(1, System.nanoTime());
            statement.setString(2, sku);
            statement.setLong(3, System.nanoTime());

            return statement.executeUpdate();
        });
    }

    @FencedWrite("inventory")
    Integer callback(String sku, FencingToken token) {
        // expect: none
        return jdbc.execute(IN_ORDER, (PreparedStatementCallback<Integer>) statement -> {
            statement.setLong(1, token.epoch());
            statement.setString(2, sku);
            statement.setLong(3, token.epoch());
            return statement.executeUpdate();
        });
    }

    @FencedWrite("inventory")
    int[] byIndex(List<String> skus) {
        return jdbc.batchUpdate(IN_ORDER, new BatchPreparedStatementSetter() {
            @Override
            public void setValues(PreparedStatement statement, int i) throws SQLException {
                // expect: EpochNotFromClaim
                statement.setLong(1, i);
                statement.setString(2, skus.get(i));
                statement.setLong(3, i);
            }

            @Override
            public int getBatchSize() {
                return skus.size();
            }
        });
    }
}
