package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The epoch of the claim, and what is easily taken for one: a counter, a clock, a version, a number read back. */
class EpochSources {

    private static final String TAKE = "UPDATE inventory SET quantity = quantity - ?, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String TAKE_NAMED = "UPDATE inventory SET quantity = quantity - :n, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";

    private final DataSource dataSource;
    private final JdbcTemplate jdbc;
    private final NamedParameterJdbcTemplate named;
    private final JdbcClient client;
    private final Clock clock;
    private final AtomicLong counter = new AtomicLong();
    private long lastEpoch;

    EpochSources(DataSource dataSource, JdbcTemplate jdbc, NamedParameterJdbcTemplate named, JdbcClient client, Clock clock) {
        this.dataSource = dataSource;
        this.jdbc = jdbc;
        this.named = named;
        this.client = client;
        this.clock = clock;
    }

    @FencedWrite("inventory")
    boolean takeWithCounter(String sku, int n) {
        long epoch = counter.incrementAndGet();
        // expect: EpochNotFromClaim
        return jdbc.update(TAKE, n, epoch, sku, epoch) == 1;
    }

    @FencedWrite("inventory")
    boolean takeWithClock(String sku, int n) throws SQLException {
        Instant now = clock.instant();
        try (Connection connection = dataSource.getConnection();
                PreparedStatement ps = connection.prepareStatement(TAKE)) {
            ps.setInt(1, n);
            // expect: EpochNotFromClaim
            ps.setLong(2, now.toEpochMilli());
            ps.setString(3, sku);
            ps.setLong(4, now.toEpochMilli());

            return ps.executeUpdate() == 1;
        }
    }

    @FencedWrite("inventory")
    boolean take(String sku, int n, FencingToken token) throws SQLException {
        // expect: none
        try (Connection connection = dataSource.getConnection();
                PreparedStatement ps = connection.prepareStatement(TAKE)) {
            int i = 1;
            ps.setInt(i++, n);
            ps.setLong(i++, token.epoch());
            ps.setString(i++, sku);
            ps.setLong(i, token.epoch());
            return ps.executeUpdate() == 1;
        }
    }

    @FencedWrite("inventory")
    boolean takeDynamic(String sku, Integer n, String note, @FencingEpoch long epoch) {
        StringBuilder sql = new StringBuilder("UPDATE inventory SET writer_epoch = ?");
        List<Object> args = new ArrayList<>();
        args.add(epoch);
        if (n != null) {
            sql.append(", quantity = quantity - ?");
            args.add(n);
        }
        if (note != null) {
            sql.append(", note = ?");
            args.add(note);
        }
        sql.append(" WHERE sku = ? AND writer_epoch < ?");
        args.add(sku);
        args.add(epoch);
        // expect: none
        return jdbc.update(sql.toString(), args.toArray()) == 1;
    }

    @FencedWrite("inventory")
    boolean takeDynamicVersion(String sku, Integer n, long version) {
        StringBuilder sql = new StringBuilder("UPDATE inventory SET writer_epoch = ?");
        List<Object> args = new ArrayList<>();
        args.add(version);
        if (n != null) {
            sql.append(", quantity = quantity - ?");
            args.add(n);
        }
        sql.append(" WHERE sku = ? AND writer_epoch < ?");
        args.addAll(List.of(sku, version));
        // expect: EpochNotFromClaim
        return jdbc.update(sql.toString(), args.toArray()) == 1;
    }

    @FencedWrite("inventory")
    int[] takeAll(Map<String, Integer> wanted, FencingToken token) {
        SqlParameterSource[] batch = wanted.entrySet().stream()
                .map(e -> new MapSqlParameterSource()
                        .addValue("sku", e.getKey())
                        .addValue("n", e.getValue())
                        .addValue("epoch", token.epoch()))
                .toArray(SqlParameterSource[]::new);
        // expect: none
        return named.batchUpdate(TAKE_NAMED, batch);
    }

    @FencedWrite("inventory")
    int[] takeAllAtRandom(Map<String, Integer> wanted) {
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Map.Entry<String, Integer> e : wanted.entrySet()) {
            Map<String, Object> row = new HashMap<>();
            row.put("sku", e.getKey());
            row.put("n", e.getValue());
            // expect: EpochNotFromClaim
            row.put("epoch", ThreadLocalRandom.current().nextLong());

            rows.add(row);
        }
        return named.batchUpdate(TAKE_NAMED, rows.toArray(new Map[0]));
    }

    @FencedWrite("inventory")
    int[] takeRows(List<String> skus, @FencingEpoch long epoch) {
        List<Object[]> rows = skus.stream()
                .map(sku -> new Object[] {1, epoch, sku, epoch})
                .collect(Collectors.toList());
        // expect: none
        return jdbc.batchUpdate(TAKE, rows);
    }

    @FencedWrite("inventory")
    boolean takeRemembered(String sku, int n) {
        // expect: EpochNotFromClaim
        return client.sql(TAKE).params(n, lastEpoch, sku, lastEpoch).update() == 1;
    }

    @FencedWrite("inventory")
    boolean takeClient(String sku, int n, @FencingEpoch Long epoch) {
        long checked = Objects.requireNonNull(epoch, "epoch");
        // expect: none
        return client.sql(TAKE).params(List.of(n, checked, sku, checked)).update() == 1;
    }

    @FencedWrite("inventory")
    boolean takePlusOne(String sku, int n, FencingToken token) {
        // expect: EpochNotFromClaim
        return jdbc.update(TAKE, n, token.epoch() + 1, sku, token.epoch() + 1) == 1;
    }

    @FencedWrite("inventory")
    boolean takeWithJobId(String sku, int n, FencingToken token, long jobId) {
        // expect: EpochNotFromClaim
        return jdbc.update(TAKE, n, jobId, sku, token.epoch()) == 1;
    }

    @FencedWrite("inventory")
    boolean takeOrZero(String sku, int n, Optional<FencingToken> token) {
        long epoch = token.map(FencingToken::epoch).orElse(0L);
        // expect: EpochNotFromClaim
        return jdbc.update(TAKE, n, epoch, sku, epoch) == 1;
    }

    @FencedWrite("inventory")
    boolean takeOrThrow(String sku, int n, Optional<FencingToken> token) {
        long epoch = token.map(FencingToken::epoch).orElseThrow();
        // expect: none
        return jdbc.update(TAKE, n, epoch, sku, epoch) == 1;
    }

    @FencedWrite("inventory")
    boolean takeReadBack(String sku, int n) {
        Long epoch = jdbc.queryForObject("SELECT lease_epoch FROM jobs WHERE id = ?", Long.class, sku);
        // expect: EpochNotFromClaim
        return jdbc.update(TAKE, n, epoch, sku, epoch) == 1;
    }

    @FencedWrite("inventory")
    boolean takeParams(String sku, int n, FencingToken token) {
        Map<String, Object> params = baseParams(sku, token);
        params.put("n", n);
        // expect: none
        return named.update(TAKE_NAMED, params) == 1;
    }

    private static Map<String, Object> baseParams(String sku, FencingToken token) {
        Map<String, Object> params = new HashMap<>();
        params.put("sku", sku);
        params.put("epoch", token.epoch());
        return params;
    }

    @FencedWrite("inventory")
    boolean takeVersioned(String sku, int n) {
        // expect: EpochNotFromClaim
        return execute(TAKE, n, Instant.now().getEpochSecond(), sku, Instant.now().getEpochSecond()) == 1;
    }

    @FencedWrite("inventory")
    boolean takeExecuted(String sku, int n, FencingToken token) {
        // expect: none
        return execute(TAKE, n, token.epoch(), sku, token.epoch()) == 1;
    }

    private int execute(String sql, Object... args) {
        return jdbc.update(sql, args);
    }

    @FencedWrite("inventory")
    boolean takeArray(String sku, int n, @FencingEpoch long epoch) {
        Object[] args = {n, epoch, sku, epoch};
        // expect: none
        return jdbc.update(TAKE, args, new int[] {4, -5, 12, -5}) == 1;
    }

    @FencedWrite("inventory")
    boolean takeArrayList(String sku, int n, long requested) {
        List<Object> args = Arrays.asList(n, requested, sku, requested);
        // expect: EpochNotFromClaim
        return jdbc.update(TAKE, args.toArray()) == 1;
    }

    @FencedWrite("inventory")
    boolean takeTwice(String sku, FencingToken token) {
        // expect: none
        return write(sku, 1, token.epoch()) && write(sku, 2, token.epoch());
    }

    @FencedWrite("inventory")
    boolean takeHash(String sku) {
        // expect: EpochNotFromClaim
        return write(sku, 1, sku.hashCode());
    }

    private boolean write(String sku, int n, long epoch) {
        return jdbc.update(TAKE, n, epoch, sku, epoch) == 1;
    }
}
