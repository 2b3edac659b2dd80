package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.springframework.jdbc.core.PreparedStatementCreator;
import org.springframework.jdbc.core.PreparedStatementSetter;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;

/** The epoch reaches the statement through setters, creators, loops and a base class. */
class BinDao extends BaseDao {

    private static final String EPOCH = "epoch";
    private static final String BY_NAME = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";
    private static final String IN_ORDER = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String ADD = "INSERT INTO inventory (sku, quantity, writer_epoch) VALUES (:sku, 0, :epoch)";

    private final FencingToken token;

    BinDao(NamedParameterJdbcTemplate named, FencingToken token) {
        super(named);
        this.token = token;
    }

    @FencedWrite("inventory")
    int inherited(String sku) {
        // expect: none
        return run(BY_NAME, Map.of("sku", sku, "epoch", token.epoch()));
    }

    @FencedWrite("inventory")
    int ofField(String sku) {
        // expect: none
        return jdbc().update(IN_ORDER, args(sku));
    }

    private Object[] args(String sku) {
        return new Object[] {token.epoch(), sku, token.epoch()};
    }

    @FencedWrite("inventory")
    int addValues(String sku) {
        var params = new MapSqlParameterSource();
        params.addValues(Map.of("sku", sku));
        params.addValue(EPOCH, token.epoch(), Types.BIGINT);
        // expect: none
        return named.update(BY_NAME, params);
    }

    @FencedWrite("inventory")
    int conditional(String sku, FencingToken given) {
        long epoch = given != null ? given.epoch() : 0L;
        // expect: EpochNotFromClaim
        return jdbc().update(IN_ORDER, epoch, sku, epoch);
    }

    @FencedWrite("inventory")
    int converted(String sku, FencingToken given) {
        Long epoch = Long.valueOf(given.epoch());
        // expect: none
        return jdbc().update(IN_ORDER, epoch, sku, epoch.longValue());
    }

    /** Two methods of one name. */
    @FencedWrite("inventory")
    int clear(String sku, FencingToken given) {
        // expect: none
        return clear(sku, given.epoch());
    }

    private int clear(String sku, long epoch) {
        return jdbc().update(IN_ORDER, epoch, sku, epoch);
    }

    @FencedWrite("inventory")
    int setter(String sku, FencingToken given) {
        PreparedStatementSetter setter = ps -> {
            ps.setLong(1, given.epoch());
            ps.setString(2, sku);
            ps.setLong(3, given.epoch());
        };
        // expect: none
        return jdbc().update(IN_ORDER, setter);
    }

    @FencedWrite("inventory")
    int creator(String sku, FencingToken given) {
        PreparedStatementCreator creator = connection -> {
            PreparedStatement ps = connection.prepareStatement(IN_ORDER);
            fill(ps, sku, given);
            return ps;
        };
        // expect: none
        return jdbc().update(creator);
    }

    private static void fill(PreparedStatement ps, String sku, FencingToken given) throws SQLException {
        int i = 0;
        ps.setLong(++i, given.epoch());
        ps.setString(++i, sku);
        ps.setLong(++i, given.epoch());
    }

    @FencedWrite("inventory")
    int prepared(Connection connection, String sku) throws SQLException {
        // expect: none
        try (PreparedStatement ps = prepare(connection, sku)) {
            return ps.executeUpdate();
        }
    }

    private PreparedStatement prepare(Connection connection, String sku) throws SQLException {
        PreparedStatement ps = connection.prepareStatement(IN_ORDER);
        ps.setLong(1, token.epoch());
        ps.setString(2, sku);
        ps.setLong(3, token.epoch());
        return ps;
    }

    @FencedWrite("inventory")
    Number insert(String sku, @FencingEpoch long epoch) {
        KeyHolder keys = new GeneratedKeyHolder();
        // expect: UnfencedInsert
        named.update(ADD, new MapSqlParameterSource(Map.of("sku", sku, "epoch", epoch)), keys, new String[] {"id"});
        return keys.getKey();
    }

    @FencedWrite("inventory")
    int filledInLoop(Map<String, Object> columns, @FencingEpoch long epoch) {
        Map<String, Object> params = new LinkedHashMap<>();
        for (Map.Entry<String, Object> each : columns.entrySet()) {
            params.put(each.getKey(), each.getValue());
        }
        params.put("epoch", epoch);
        // expect: none
        return named.update(BY_NAME, params);
    }

    @FencedWrite("inventory")
    int filledInLoopAlone(Map<String, Object> columns) {
        Map<String, Object> params = new LinkedHashMap<>();
        for (Map.Entry<String, Object> each : columns.entrySet()) {
            // expect: EpochNotFromClaim
            params.put(each.getKey(), each.getValue());

        }
        return named.update(BY_NAME, params);
    }

    @FencedWrite("inventory")
    int[] eachOwn(Collection<String> skus, @FencingEpoch long epoch) {
        List<MapSqlParameterSource> all = new ArrayList<>(skus.size());
        for (String sku : skus) {
            var one = new MapSqlParameterSource("sku", sku);
            one.addValue("epoch", epoch);
            all.add(one);
        }
        // expect: none
        return named.batchUpdate(BY_NAME, all.toArray(new MapSqlParameterSource[0]));
    }

    @FencedWrite("inventory")
    int optional(String sku, OptionalLong version) {
        // expect: EpochNotFromClaim
        return jdbc().update(IN_ORDER, version.getAsLong(), sku, version.getAsLong());
    }

    @FencedWrite("inventory")
    int eitherWay(String sku, boolean all, @FencingEpoch long epoch) {
        Map<String, Object> params;
        if (all) {
            params = new HashMap<>(Map.of("epoch", epoch));
        } else {
            params = new HashMap<>();
            params.put("epoch", epoch);
        }
        params.put("sku", sku);
        // expect: none
        return named.update(BY_NAME, params);
    }

    @FencedWrite("inventory")
    int eitherClock(String sku, boolean all, @FencingEpoch long epoch) {
        Map<String, Object> params;
        if (all) {
            params = new HashMap<>(Map.of("epoch", epoch));
        } else {
            params = new HashMap<>();
            // expect: EpochNotFromClaim
            params.put("epoch", System.nanoTime());

        }
        params.put("sku", sku);
        return named.update(BY_NAME, params);
    }
}
