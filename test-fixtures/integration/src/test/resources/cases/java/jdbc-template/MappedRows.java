package cases.jdbctemplate;

import dev.fencing.annotations.FencedWrite;
import dev.fencing.annotations.FencingEpoch;
import dev.fencing.runtime.FencingToken;
import java.util.*;
import java.util.stream.*;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** Rows are made of what a job works on, by methods that are called, referred to or chained. */
class MappedRows {
    private static final String IN_ORDER = "UPDATE inventory SET quantity = 0, writer_epoch = ? WHERE sku = ? AND writer_epoch < ?";
    private static final String BY_NAME = "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE sku = :sku AND writer_epoch < :epoch";
    private final JdbcTemplate jdbc;
    private final NamedParameterJdbcTemplate named;

    MappedRows(JdbcTemplate jdbc, NamedParameterJdbcTemplate named) {
        this.jdbc = jdbc;
        this.named = named;
    }

    record Line(String sku, int quantity) {}

    @FencedWrite("inventory")
    void save(List<Line> lines, FencingToken token) {
        for (Line line : lines) {
            int written = save(line, token);
            // expect: none
            if (written != 1) {
                throw new IllegalStateException("fenced out");
            }
        }
    }

    private int save(Line line, FencingToken token) {
        Map<String, Object> row = toRow(line);
        row.put("epoch", token.epoch());
        return named.update(BY_NAME, row);
    }

    private Map<String, Object> toRow(Line line) {
        Map<String, Object> row = new HashMap<>();
        row.put("sku", line.sku());
        row.put("quantity", line.quantity());
        return row;
    }

    @FencedWrite("inventory")
    int[] rows(List<Line> lines, FencingToken token) {
        // expect: none
        return jdbc.batchUpdate(IN_ORDER, lines.stream().map(line -> toArgs(line, token)).collect(Collectors.toList()));
    }

    private static Object[] toArgs(Line line, FencingToken token) {
        return new Object[] {token.epoch(), line.sku(), token.epoch()};
    }

    @FencedWrite("inventory")
    int[] references(List<Line> lines, FencingToken token) {
        RowMaker maker = new RowMaker(token);
        // expect: none
        return jdbc.batchUpdate(IN_ORDER, lines.stream().map(maker::row).toList());
    }

    record RowMaker(FencingToken token) {
        Object[] row(Line line) {
            return new Object[] {token.epoch(), line.sku(), token.epoch()};
        }
    }

    @FencedWrite("inventory")
    int sum(List<Line> lines, @FencingEpoch long epoch) {
        int all = 0;
        for (int i = 0; i < lines.size(); i++) {
            Object[] args = {epoch, lines.get(i).sku(), epoch};
            all += jdbc.update(IN_ORDER, args);
        }
        // expect: none
        return all;
    }

    @FencedWrite("inventory")
    int max(List<Long> epochs, String sku) {
        long epoch = epochs.stream().mapToLong(Long::longValue).max().orElseThrow();
        // expect: EpochNotFromClaim
        return jdbc.update(IN_ORDER, epoch, sku, epoch);
    }

    @FencedWrite("inventory")
    int stringly(String sku, FencingToken token) {
        Map<String, String> params = Map.of("sku", sku, "epoch", String.valueOf(token.epoch()));
        // expect: none
        return named.update("UPDATE inventory SET quantity = 0, writer_epoch = CAST(:epoch AS bigint) WHERE sku = :sku AND writer_epoch < CAST(:epoch AS bigint)", params);
    }

    @FencedWrite("inventory")
    int retried(String sku, FencingToken token) {
        SqlParameterSource[] one = {new MapSqlParameterSource("sku", sku).addValue("epoch", token.epoch())};
        // expect: none
        return IntStream.of(named.batchUpdate(BY_NAME, one)).sum();
    }

    @FencedWrite("inventory")
    int subclassed(String sku, FencingToken token) {
        Params params = new Params().with("sku", sku).with("epoch", token.epoch());
        // expect: none
        return named.update(BY_NAME, params.all());
    }

    static class Params {
        private final Map<String, Object> all = new HashMap<>();

        Params with(String name, Object value) {
            all.put(name, value);
            return this;
        }

        Map<String, Object> all() {
            return all;
        }
    }
}
