package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.slf4j.Logger;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Maps, lists and batches that change before or between executions. */
class BindValues {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    JdbcClient client;
    TransactionTemplate tx;
    List<String> skus;
    Binder binder;
    Map<String, Object> heldMap;
    Logger log;
    Events events;
    java.util.concurrent.ExecutorService pool;
    jakarta.persistence.EntityManager em;

    interface Binder {
        void bind(PreparedStatement s);

        void fill(Map<String, Object> m);
    }

    static long now() {
        return System.nanoTime();
    }

    interface Events {
        void publish(Object o);
    }

    private MapSqlParameterSource base(String sku) {
        return new MapSqlParameterSource("sku", sku);
    }

    private void addSku(Map<String, Object> m, String sku) {
        m.put("sku", sku);
    }

    private <T> T retry(Supplier<T> s) {
        try {
            return s.get();
        } catch (IllegalStateException e) {
            return s.get();
        }
    }

    private int run(String sql, Map<String, ?> m) {
        return named.update(sql, m);
    }

    private Map<String, Object> withEpoch(Map<String, Object> m, long e) {
        m.put("epoch", e);
        return m;
    }

    private void spoil(Map<String, Object> m, long v) {
        m.put("epoch", v);
    }

    private int[] flush(List<Object[]> rows) {
        int[] n = jdbc.batchUpdate(DELETE, rows);
        rows.clear();
        return n;
    }

    private void check(int[] n) {
        for (int i : n) if (i == 0) throw new IllegalStateException();
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapHelper(String sku, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        addSku(m, sku);
        m.remove("x");
        return retry(() -> named.update(BY_NAME, m));
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapOptional(String sku, @FencingEpoch long epoch) {
        var p = base(sku).addValue("epoch", epoch);
        Optional.of(sku).ifPresent(s -> p.addValue("sku", s));
        return tx.execute(s -> named.update(BY_NAME, p));
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapSized(boolean flag, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>(4);
        if (flag) {
            m.put("epoch", epoch);
        } else {
            m.putIfAbsent("epoch", epoch);
        }
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapListValue(String sku, @FencingEpoch long epoch) {
        List<String> ids = new ArrayList<>();
        ids.add(sku);
        return named.update(BY_NAME, Map.of("sku", ids, "epoch", epoch));
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapFilledFirst(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        binder.fill(m);
        m.put("epoch", epoch);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapCopyFirst(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>(heldMap);
        m.put("epoch", epoch);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapRefFirst(@FencingEpoch long epoch) {
        var p = new MapSqlParameterSource();
        heldMap.forEach(p::addValue);
        p.addValue("epoch", epoch);
        return named.update(BY_NAME, p);
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapReused(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        for (String s : skus) {
            m.put("sku", s);
            if (named.update(BY_NAME, m) == 0) return 0;
        }
        return 1;
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object mapChangedInLoop(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        for (String s : skus) {
            if (named.update(BY_NAME, m) == 0) return 0;
            m.put("epoch", now());
        }
        return 1;
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapInTry(String sku, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        try {
            m.put("sku", sku);
            m.put("epoch", epoch);
            return named.update(BY_NAME, m);
        } catch (RuntimeException e) {
            throw new IllegalStateException("x" + m, e);
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object batch(@FencingEpoch long epoch) {
        List<Object[]> rows = new ArrayList<>();
        for (String s : skus) rows.add(new Object[] {s, epoch});
        if (rows.isEmpty()) return 0;
        log.debug("{}", rows.size());
        return jdbc.batchUpdate(DELETE, rows);
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchSorted(@FencingEpoch long epoch) {
        List<Object[]> rows = new ArrayList<>();
        for (String s : skus) rows.add(new Object[] {s, epoch});
        rows.sort(Comparator.comparing(r -> (String) r[0]));
        return jdbc.batchUpdate(DELETE, rows);
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchForEach(@FencingEpoch long epoch) {
        List<Object[]> rows = new ArrayList<>();
        skus.forEach(s -> rows.add(new Object[] {s, epoch}));
        return jdbc.batchUpdate(DELETE, rows);
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchSub(@FencingEpoch long epoch) {
        List<Object[]> rows = skus.stream().map(s -> new Object[] {s, epoch}).collect(Collectors.toList());
        return jdbc.batchUpdate(DELETE, rows.subList(0, Math.min(10, rows.size())));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchSources(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                skus.stream().map(s -> base(s).addValue("epoch", epoch)).toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchArray(@FencingEpoch long epoch) {
        SqlParameterSource[] a = new SqlParameterSource[skus.size()];
        for (int i = 0; i < a.length; i++) a[i] = base(skus.get(i)).addValue("epoch", epoch);
        return named.batchUpdate(BY_NAME, a);
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchCopies(@FencingEpoch long epoch) {
        Map<String, Object> b = Map.of("epoch", epoch);
        return named.batchUpdate(
                BY_NAME,
                skus.stream()
                        .map(s -> new MapSqlParameterSource(b).addValue("sku", s))
                        .toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchStamped(@FencingEpoch long epoch) {
        List<MapSqlParameterSource> l = skus.stream().map(this::base).toList();
        l.forEach(p -> p.addValue("epoch", epoch));
        return named.batchUpdate(BY_NAME, l.toArray(new SqlParameterSource[0]));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchMapStamped(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                skus.stream()
                        .map(this::base)
                        .map(p -> p.addValue("epoch", epoch))
                        .toArray(SqlParameterSource[]::new));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object batchSometimes(boolean flag, @FencingEpoch long epoch) {
        return jdbc.batchUpdate(
                DELETE,
                skus.stream()
                        .map(s -> {
                            Object[] r = {s, 0};
                            if (flag) r[1] = epoch;
                            return r;
                        })
                        .toList());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object batchPeek(@FencingEpoch long epoch) {
        return jdbc.batchUpdate(
                DELETE,
                skus.stream()
                        .map(s -> new Object[] {s, epoch})
                        .peek(r -> r[1] = 0)
                        .toList());
    }

    // expect: none
    @FencedWrite("inventory")
    Object argsLogged(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(sku);
        a.add(epoch);
        a.forEach(x -> log.debug("{}", x));
        log.debug(a.toString());
        return jdbc.update(DELETE, a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object closed(Connection c, String sku, @FencingEpoch long epoch) throws Exception {
        PreparedStatement p = c.prepareStatement(DELETE);
        try {
            p.setString(1, sku);
            p.setLong(2, epoch);
            return p.executeUpdate();
        } finally {
            Optional.ofNullable(p).ifPresent(events::publish);
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object twoTasks(String sku, @FencingEpoch long epoch) {
        var p = base(sku).addValue("epoch", epoch);
        Supplier<Integer> s = () -> named.update(BY_NAME, p);
        return retry(s);
    }

    // expect: none
    @FencedWrite("inventory")
    Object creator(String sku, @FencingEpoch long epoch) {
        return jdbc.update(con -> {
            PreparedStatement p = con.prepareStatement(DELETE);
            p.setString(1, sku);
            p.setLong(2, epoch);
            return p;
        });
    }

    // expect: none
    @FencedWrite("inventory")
    Object wrapper(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        return run(BY_NAME, withEpoch(m, epoch));
    }

    // expect: none
    @FencedWrite("inventory")
    Object wrapperTwice(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        if (run(BY_NAME, m) == 0) return 0;
        return run(BY_NAME, m);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object spoiledLater(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        if (run(BY_NAME, m) == 0) return 0;
        spoil(m, now());
        return run(BY_NAME, m);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object fixedLater(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        spoil(m, now());
        var s = client.sql(BY_NAME).params(m);
        m.put("epoch", epoch);
        return s.update();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object copyBefore(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        spoil(m, now());
        var s = new MapSqlParameterSource(m);
        m.put("epoch", epoch);
        return named.update(BY_NAME, s);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object copyOf(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        spoil(m, now());
        var s = Map.copyOf(m);
        m.put("epoch", epoch);
        return named.update(BY_NAME, s);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object ifAbsent(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        spoil(m, now());
        m.putIfAbsent("epoch", epoch);
        return named.update(BY_NAME, m);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object lambdaMaybe(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        spoil(m, now());
        skus.forEach(s -> m.put("epoch", epoch));
        return named.update(BY_NAME, m);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object oneOfTwo(boolean flag, @FencingEpoch long epoch) {
        Map<String, Object> a = new HashMap<>(), b = new HashMap<>();
        spoil(a, now());
        spoil(b, now());
        (flag ? a : b).put("epoch", epoch);
        return named.update(BY_NAME, a);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object defaults(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        m.putAll(heldMap);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object computedKeys(String sku, @FencingEpoch long epoch) {
        Map<String, Object> x = new HashMap<>();
        for (int i = 0; i < 3; i++) x.put("sku" + i, sku);
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        m.putAll(x);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object emptyMap(String sku, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        m.putAll(Map.of("sku", sku));
        return named.update(BY_NAME, Collections.unmodifiableMap(m));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object removedThenCopied(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>(), x = new HashMap<>();
        spoil(m, now());
        x.put("epoch", epoch);
        x.clear();
        m.putAll(x);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object chunks(@FencingEpoch long epoch) {
        List<Object[]> rows = new ArrayList<>();
        for (String s : skus) {
            rows.add(new Object[] {s, epoch});
            if (rows.size() == 100) check(flush(rows));
        }
        return flush(rows);
    }

    // expect: none
    @FencedWrite("inventory")
    Object partition(@FencingEpoch long epoch) {
        List<Object[]> rows = new ArrayList<>();
        for (String s : skus) rows.add(new Object[] {s, epoch});
        Assert.notEmpty(rows, "x");
        return jdbc.batchUpdate(DELETE, rows);
    }

    // expect: none
    @FencedWrite("inventory")
    Object filledFirst(@FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        events.publish(a);
        a.add(epoch);
        return jdbc.update(DELETE, a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object addRef(@FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        skus.forEach(a::add);
        a.add(epoch);
        return jdbc.update(DELETE, a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object arraycopy(@FencingEpoch long epoch) {
        Object[] a = new Object[2];
        System.arraycopy(skus.toArray(), 0, a, 0, 1);
        a[1] = epoch;
        return jdbc.update(DELETE, a);
    }

    // expect: none
    @FencedWrite("inventory")
    Object setterVar(String sku, @FencingEpoch long epoch) {
        PreparedStatementSetter s = p -> {
            p.setString(1, sku);
            p.setLong(2, epoch);
        };
        return jdbc.update(DELETE, s);
    }

    // expect: none
    @FencedWrite("inventory")
    Object anonymousTx(String sku, @FencingEpoch long epoch) {
        var p = base(sku).addValue("epoch", epoch);
        return tx.execute(new org.springframework.transaction.support.TransactionCallback<Integer>() {
            public Integer doInTransaction(org.springframework.transaction.TransactionStatus s) {
                p.addValue("x", 1);
                return named.update(BY_NAME, p);
            }
        });
    }

    // expect: none
    @FencedWrite("inventory")
    Object returnedTask(String sku, @FencingEpoch long epoch) {
        var p = base(sku).addValue("epoch", epoch);
        return (Supplier<Integer>) () -> named.update(BY_NAME, p);
    }

    // expect: none
    @FencedWrite("inventory")
    Object submitted(String sku, @FencingEpoch long epoch) throws Exception {
        var p = base(sku).addValue("epoch", epoch);
        return pool.submit(() -> named.update(BY_NAME, p)).get();
    }

    // expect: none
    @FencedWrite("inventory")
    Object jpaLambda(String sku, @FencingEpoch long epoch) {
        var q = em.createNativeQuery(BY_NAME);
        Optional.of(sku).ifPresent(s -> q.setParameter("sku", s));
        return q.setParameter("epoch", epoch).executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object jpaRef(@FencingEpoch long epoch) {
        var q = em.createNativeQuery(BY_NAME);
        heldMap.forEach(q::setParameter);
        q.setParameter("epoch", epoch);
        return q.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object optionalMap(String sku, @FencingEpoch long epoch) {
        var p = base(sku).addValue("epoch", epoch);
        Optional.of(sku).map(s -> p.addValue("sku", s));
        return named.update(BY_NAME, p);
    }

    // expect: none
    @FencedWrite("inventory")
    Object retried(String sku, @FencingEpoch long epoch) {
        var p = base(sku).addValue("epoch", epoch);
        for (int i = 0; ; i++) {
            try {
                return named.update(BY_NAME, p);
            } catch (org.springframework.dao.TransientDataAccessException e) {
                log.warn("{}", p.getValues());
                if (i > 2) throw e;
            }
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object arrayParam(String sku, boolean flag, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(new String[] {sku});
        if (flag) log.debug("x");
        a.add(epoch);
        return jdbc.update(DELETE, a.toArray());
    }


    private long choose(boolean first, boolean flag, long epoch, long other) {
        return first ? (flag ? epoch : choose(false, flag, epoch, other)) : other;
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object flagChangedByRecursion(String sku, boolean flag, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, choose(true, flag, epoch, now()));
    }

    interface Updater {
        void update(Object[] row);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object rowsPassedToAReference(Updater updater, @FencingEpoch long epoch) {
        List<Object[]> rows = skus.stream().map(s -> new Object[] {s, epoch}).toList();
        rows.forEach(updater::update);
        return jdbc.batchUpdate(DELETE, rows);
    }

}
