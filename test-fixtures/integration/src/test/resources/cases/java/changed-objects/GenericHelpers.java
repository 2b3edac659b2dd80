package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** Helpers that take beans of any type, or functions that supply the bind values. */
class GenericHelpers {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    List<String> skus;
    List<Marked> marked;
    jakarta.persistence.EntityManager em;

    static long now() {
        return System.nanoTime();
    }

    record Cmd(String sku, long epoch) {
        Cmd withEpoch(long e) {
            return new Cmd(sku, e);
        }

        Object[] args() {
            return new Object[] {sku, epoch};
        }

        Map<String, Object> toMap() {
            return Map.of("sku", sku, "epoch", epoch);
        }

        void bind(PreparedStatement p) throws SQLException {
            p.setString(1, sku);
            p.setLong(2, epoch);
        }
    }

    private MapSqlParameterSource base(String sku) {
        return new MapSqlParameterSource("sku", sku);
    }

    record Marked(String sku, @FencingEpoch long epoch) {}

    private Map<String, Object> withEpoch(Map<String, Object> m, long e) {
        m.put("epoch", e);
        return m;
    }

    record Envelope<T>(Marked claim, T payload) {}

    static class Mapped {
        private final long epoch;

        Mapped(Marked m, boolean b) {
            epoch = m.epoch();
        }

        public long getEpoch() {
            return epoch;
        }
    }

    static class ClaimParams extends MapSqlParameterSource {
        ClaimParams(long e) {
            addValue("epoch", e);
        }
    }

    int byBean(@ExecutesSql String sql, Object bean) {
        return named.update(sql, new BeanPropertySqlParameterSource(bean));
    }

    <T> int[] byBeans(@ExecutesSql String sql, List<T> beans) {
        return named.batchUpdate(
                sql, beans.stream().map(BeanPropertySqlParameterSource::new).toArray(SqlParameterSource[]::new));
    }

    <T> int[] mapEach(@ExecutesSql String sql, List<T> items, Function<T, SqlParameterSource> f) {
        return named.batchUpdate(sql, items.stream().map(f).toArray(SqlParameterSource[]::new));
    }

    <T> int[] loopEach(@ExecutesSql String sql, List<T> items, Function<T, Object[]> f) {
        List<Object[]> rows = new ArrayList<>();
        for (T t : items) rows.add(f.apply(t));
        return jdbc.batchUpdate(sql, rows);
    }

    <T> int[] setEach(@ExecutesSql String sql, List<T> items, ParameterizedPreparedStatementSetter<T> s) {
        return Arrays.stream(jdbc.batchUpdate(sql, items, 10, s))
                .flatMapToInt(Arrays::stream)
                .toArray();
    }

    int configure(@ExecutesSql String sql, Consumer<MapSqlParameterSource> f) {
        var p = new MapSqlParameterSource();
        f.accept(p);
        return named.update(sql, p);
    }

    int nativeUpdate(@ExecutesSql String sql, Map<String, Object> m) {
        var q = em.createNativeQuery(sql);
        m.forEach(q::setParameter);
        return q.executeUpdate();
    }

    private PreparedStatementSetter setterFor(String sku, long e) {
        return p -> {
            p.setString(1, sku);
            p.setLong(2, e);
        };
    }

    private Object[] toRow(Marked m) {
        return new Object[] {m.sku(), m.epoch()};
    }

    private long supplied(LongSupplier s) {
        return s.getAsLong();
    }

    // expect: none
    @FencedWrite("inventory")
    Object markedThroughObject(@FencingEpoch long epoch) {
        return byBean(BY_NAME, marked.get(0));
    }

    // expect: none
    @FencedWrite("inventory")
    Object markedThroughGenericList(@FencingEpoch long epoch) {
        return byBeans(BY_NAME, marked);
    }

    // expect: none
    @FencedWrite("inventory")
    Object nestedProperty(@FencingEpoch long epoch) {
        Envelope<Cmd> e = new ArrayDeque<Envelope<Cmd>>().pop();
        return byBean("DELETE FROM inventory WHERE writer_epoch < :claim.epoch", e);
    }

    // expect: none
    @FencedWrite("inventory")
    Object constructedFromHolder(@FencingEpoch long epoch) {
        return byBean(BY_NAME, new Mapped(marked.get(0), true));
    }

    // expect: none
    @FencedWrite("inventory")
    Object sourceSubclass(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, new ClaimParams(epoch).addValue("sku", sku));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object sourceSubclassOverwritten(@FencingEpoch long epoch) {
        return named.update(BY_NAME, new ClaimParams(epoch).addValue("epoch", now()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapperLambda(@FencingEpoch long epoch) {
        return mapEach(BY_NAME, skus, s -> base(s).addValue("epoch", epoch));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object mapperLambdaWithClock(@FencingEpoch long epoch) {
        return mapEach(BY_NAME, skus, s -> base(s).addValue("epoch", now()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapperInLoop(@FencingEpoch long epoch) {
        return loopEach(DELETE, skus, s -> new Object[] {s, epoch});
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapperReference(@FencingEpoch long epoch) {
        return loopEach(DELETE, marked, this::toRow);
    }

    // expect: none
    @FencedWrite("inventory")
    Object setterPassed(@FencingEpoch long epoch) {
        return setEach(DELETE, marked, (p, m) -> {
            p.setString(1, m.sku());
            p.setLong(2, m.epoch());
        });
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object setterPassedWithClock(@FencingEpoch long epoch) {
        return setEach(DELETE, marked, (p, m) -> {
            p.setString(1, m.sku());
            p.setLong(2, now());
        });
    }

    // expect: none
    @FencedWrite("inventory")
    Object configured(@FencingEpoch long epoch) {
        return configure(BY_NAME, p -> p.addValue("epoch", epoch));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object configuredWithClock(boolean flag, @FencingEpoch long epoch) {
        return configure(BY_NAME, p -> p.addValue("epoch", flag ? epoch : now()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object setterReturned(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, setterFor(sku, epoch));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object setterReturnedWithClock(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, setterFor(sku, now()));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object suppliedClock(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, supplied(() -> now()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object entriesCopied(String sku, @FencingEpoch long epoch) {
        return nativeUpdate(BY_NAME, Map.of("sku", sku, "epoch", epoch));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object entriesCopiedWithClock(String sku, @FencingEpoch long epoch) {
        return nativeUpdate(BY_NAME, Map.of("sku", sku, "epoch", now()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object entriesCopiedByLambda(String sku, @FencingEpoch long epoch) {
        var q = em.createNativeQuery(BY_NAME);
        Map.of("sku", sku, "epoch", epoch).forEach((k, v) -> q.setParameter(k, v));
        return q.executeUpdate();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object entriesReplacedByLambda(String sku, @FencingEpoch long epoch) {
        var q = em.createNativeQuery(BY_NAME);
        Map.of("sku", sku, "epoch", epoch).forEach((k, v) -> q.setParameter(k, 1));
        return q.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object valuesOfSource(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, base(sku).addValue("epoch", epoch).getValues());
    }
}
