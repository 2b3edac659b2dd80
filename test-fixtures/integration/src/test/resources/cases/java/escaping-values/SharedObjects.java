package demo;

import dev.fencing.annotations.*;
import dev.fencing.runtime.FencingToken;
import jakarta.persistence.EntityManager;
import java.sql.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import java.util.stream.*;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Beans, rows and statements that other code can reach before they are executed. */
class SharedObjects {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    public static final String BASE = "DELETE FROM inventory WHERE sku = ?";
    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    JdbcClient client;
    TransactionTemplate tx;
    List<String> skus;
    UnaryOperator<String> op;
    Rewriter rewriter;
    Binder binder;
    PreparedStatement held;
    Map<String, Object> heldMap;
    StringBuilder heldSql;

    interface Rewriter {
        String rewrite(String s);
    }

    interface Binder {
        void bind(PreparedStatement s);

        void fill(Map<String, Object> m);
    }

    record Job(String sku, FencingToken token) {}

    record Box<T>(T value) {}

    static long now() {
        return System.nanoTime();
    }

    EntityManager em;
    DSLContext dsl;
    ExecutorService pool;
    org.jdbi.v3.core.Jdbi jdbi;

    static class Cmd {
        String sku;
        long epoch;

        void setEpoch(long e) {
            epoch = e;
        }

        long getEpoch() {
            return epoch;
        }
    }

    interface Enricher {
        void enrich(Cmd c);

        void x();
    }

    Enricher enricher;
    Cmd heldCmd;

    record Key(String sku, long epoch) {}

    record Stmt(String sql, Object... args) {}

    record NStmt(String sql, Map<String, Object> params) {}

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object beanUnknown(String sku, @FencingEpoch long epoch) {
        Cmd k = new Cmd();
        k.setEpoch(epoch);
        enricher.enrich(k);
        return jdbc.update(DELETE, sku, k.getEpoch());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object beanCopy(@FencingEpoch long epoch) {
        Cmd k = new Cmd();
        k.setEpoch(epoch);
        org.springframework.beans.BeanUtils.copyProperties(heldCmd, k);
        return named.update(BY_NAME, new BeanPropertySqlParameterSource(k));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object beanField(String sku, @FencingEpoch long epoch) {
        Cmd k = new Cmd();
        k.setEpoch(epoch);
        heldCmd = k;
        heldCmd.epoch++;
        return jdbc.update(DELETE, sku, k.getEpoch());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object beanRef(String sku, @FencingEpoch long epoch) {
        Cmd k = new Cmd();
        k.setEpoch(epoch);
        Optional.of(now()).ifPresent(k::setEpoch);
        return jdbc.update(DELETE, sku, k.getEpoch());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object beanMaybe(String sku, boolean flag, @FencingEpoch long epoch) {
        Cmd k = new Cmd();
        if (flag) k.setEpoch(epoch);
        return jdbc.update(DELETE, sku, k.getEpoch());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object rowAfterAdd(String sku, @FencingEpoch long epoch) {
        Object[] r = {sku, epoch};
        List<Object[]> l = new ArrayList<>();
        l.add(r);
        r[1] = now();
        return jdbc.batchUpdate(DELETE, l);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object rowsEach(String sku, @FencingEpoch long epoch) {
        List<Object[]> l = new ArrayList<>();
        l.add(new Object[] {sku, epoch});
        for (Object[] r : l) r[1] = now();
        return jdbc.batchUpdate(DELETE, l);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object rowsForEach(String sku, @FencingEpoch long epoch) {
        List<Object[]> l = new ArrayList<>();
        l.add(new Object[] {sku, epoch});
        l.forEach(r -> r[1] = now());
        return jdbc.batchUpdate(DELETE, l);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object rowsMixed(String sku, @FencingEpoch long epoch) {
        List<Object[]> l = new ArrayList<>();
        l.add(new Object[] {sku, epoch});
        l.addAll(other());
        return jdbc.batchUpdate(DELETE, l);
    }

    native List<Object[]> other();

    native Map<String, Object> otherMap();

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object mapsMixed(@FencingEpoch long epoch) {
        return named.batchUpdate(BY_NAME, new Map[] {Map.of("epoch", epoch), otherMap()});
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object mapEither(boolean flag, @FencingEpoch long epoch) {
        return named.update(BY_NAME, flag ? Map.of("epoch", epoch) : otherMap());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object mapEither2(boolean flag, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>(otherMap());
        if (flag) m.put("epoch", epoch);
        return named.update(BY_NAME, m);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object clientMaybe(boolean flag, @FencingEpoch long epoch) {
        var s = client.sql(BY_NAME).params(otherMap());
        if (flag) s.param("epoch", epoch);
        return s.update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object clientAfter(@FencingEpoch long epoch) {
        return client.sql(BY_NAME).param("epoch", epoch).params(otherMap()).update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object clientOrder(String sku, boolean flag, @FencingEpoch long epoch) {
        var s = client.sql(DELETE);
        if (flag) s.param(sku);
        s.param(epoch);
        if (!flag) s.param(now());
        return s.update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object bindMaybe(Connection c, boolean flag, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        binder.bind(s);
        if (flag) s.setLong(2, epoch);
        return s.executeUpdate();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object bindAfter(Connection c, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        binder.bind(s);
        int n = s.executeUpdate();
        s.setLong(2, epoch);
        return n;
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object jpaName(String sku, @FencingEpoch long epoch) {
        return em.createNativeQuery(BY_NAME)
                .setParameter("epoch", epoch)
                .setParameter(sku, now())
                .executeUpdate();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object jooqEscapes(@FencingEpoch long epoch) {
        var d = dsl.deleteFrom(DSL.table("inventory"))
                .where(DSL.field("writer_epoch").lt(epoch));
        loosen(d);
        return d.execute();
    }

    native void loosen(Object d);

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object jooqSameName(@FencingEpoch long epoch) {
        long e = epoch;
        var f = DSL.field("qty").lt(e);
        e = now();
        return dsl.deleteFrom(DSL.table("inventory"))
                .where(f.and(DSL.field("writer_epoch").lt(e)))
                .execute();
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object fmtPrecision(String sku, @FencingEpoch long epoch) {
        return jdbc.update(String.format("%.35s", DELETE), sku, epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object fmtRelative(String sku, @FencingEpoch long epoch) {
        return jdbc.update(
                String.format("DELETE FROM inventory WHERE %s AND %<s", "sku = ?", "writer_epoch < ?"), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object reqElse(String sku, boolean flag, @FencingEpoch long epoch) {
        return jdbc.update(Objects.requireNonNullElse(flag ? DELETE : null, BASE), sku, epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object joinerEmpty(@FencingEpoch long epoch) {
        StringJoiner j = new StringJoiner(",", "sku IN (", ") AND writer_epoch < ?");
        j.setEmptyValue("1 = 1");
        return jdbc.update("DELETE FROM inventory WHERE " + j, epoch);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object switchFall(String sku, @FencingEpoch long epoch) {
        long e = epoch;
        switch (sku) {
            case "a":
                e = now();
            case "b":
                break;
            default:
        }
        return jdbc.update(DELETE, sku, e);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object parseRound(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, Long.parseLong(sku));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object future(String sku, @FencingEpoch long epoch) {
        return jdbc.update(
                DELETE,
                sku,
                CompletableFuture.completedFuture(epoch)
                        .exceptionally(t -> 0L)
                        .thenApply(e -> e + 1)
                        .join());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object duration(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, java.util.stream.LongStream.of(epoch).count());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object tokenHash(String sku, @FencingEpoch long epoch) {
        return jdbc.update(
                DELETE,
                sku,
                Optional.of(epoch).stream().map(e -> now()).findFirst().get());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object reduceFirst(String sku, @FencingEpoch long epoch) {
        return Optional.of(epoch).stream().reduce(0L, (Long a, Long b) -> (long) jdbc.update(DELETE, sku, a));
    }

    // expect: none
    @FencedWrite("inventory")
    Object keyPassed(String sku, @FencingEpoch long epoch) {
        Key k = new Key(sku, epoch);
        loosen(k);
        return jdbc.update(DELETE, k.sku(), k.epoch());
    }

    // expect: none
    @FencedWrite("inventory")
    Object keysList(@FencingEpoch long epoch) {
        List<Key> ks = skus.stream().map(s -> new Key(s, epoch)).toList();
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(ks));
    }

    // expect: none
    @FencedWrite("inventory")
    Object keysSetter(String sku, @FencingEpoch long epoch) {
        List<Key> ks = skus.stream().map(s -> new Key(s, epoch)).toList();
        return jdbc.batchUpdate(DELETE, ks, 50, (p, k) -> {
            p.setString(1, k.sku());
            p.setLong(2, k.epoch());
        });
    }

    // expect: none
    @FencedWrite("inventory")
    Object keysMapped(String sku, @FencingEpoch long epoch) {
        return jdbc.batchUpdate(
                DELETE,
                skus.stream()
                        .map(s -> new Key(s, epoch))
                        .map(k -> new Object[] {k.sku(), k.epoch()})
                        .toList());
    }

    // expect: none
    @FencedWrite("inventory")
    Object forEachAdd(@FencingEpoch long epoch) {
        List<Object[]> l = new ArrayList<>();
        skus.forEach(s -> l.add(new Object[] {s, epoch}));
        if (l.isEmpty()) return null;
        return jdbc.batchUpdate(DELETE, l);
    }

    // expect: none
    @FencedWrite("inventory")
    Object indexed(String sku, @FencingEpoch long epoch) {
        var m = new MapSqlParameterSource("epoch", epoch);
        for (int i = 0; i < 3; i++) m.addValue("sku" + i, sku);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object sourcesArray(@FencingEpoch long epoch) {
        var a = new SqlParameterSource[skus.size()];
        for (int i = 0; i < a.length; i++)
            a[i] = new MapSqlParameterSource("sku", skus.get(i)).addValue("epoch", epoch);
        return named.batchUpdate(BY_NAME, a);
    }

    // expect: none
    @FencedWrite("inventory")
    Object loopBatch(Connection c, @FencingEpoch long epoch) throws Exception {
        try (PreparedStatement s = c.prepareStatement(DELETE)) {
            for (String k : skus) {
                binder.bind(s);
                s.setLong(2, epoch);
                s.addBatch();
            }
            return s.executeBatch();
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object branchBind(Connection c, boolean flag, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        binder.bind(s);
        if (flag) s.setLong(2, epoch);
        else s.setObject(2, epoch);
        return s.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object loopBind(Connection c, boolean flag, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        for (String k : skus) {
            binder.bind(s);
            if (flag) s.setLong(2, epoch);
            else s.setObject(2, epoch);
            s.addBatch();
        }
        return s.executeBatch();
    }

    // expect: none
    @FencedWrite("inventory")
    Object viaInterface(Connection c, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        s.setLong(2, epoch);
        cols.bind(s);
        return s.executeUpdate();
    }

    interface Cols {
        void bind(PreparedStatement s) throws SQLException;

        int n();
    }

    static class Cols1 implements Cols {
        public void bind(PreparedStatement s) throws SQLException {
            s.setString(1, "a");
        }

        public int n() {
            return 1;
        }
    }

    Cols cols;

    // expect: none
    @FencedWrite("inventory")
    Object async(String sku, @FencingEpoch long epoch) throws Exception {
        return pool.submit(() -> jdbc.update(DELETE, sku, epoch)).get();
    }

    // expect: none
    @FencedWrite("inventory")
    Object chained(String sku, @FencingEpoch long epoch) {
        return CompletableFuture.supplyAsync(() -> epoch)
                .thenApply(e -> jdbc.update(DELETE, sku, e))
                .join();
    }

    // expect: none
    @FencedWrite("inventory")
    Object fromTx(String sku, @FencingEpoch long epoch) {
        long e = tx.execute(s -> epoch);
        return jdbc.update(DELETE, sku, e);
    }

    // expect: none
    @FencedWrite("inventory")
    Object overloads(String sku, @FencingEpoch long epoch) {
        return del(sku, epoch);
    }

    private int del(String s, long e) {
        return jdbc.update(DELETE, s, e);
    }

    private int del(List<String> s, long e) {
        return del(s.get(0), e);
    }

    // expect: none
    @FencedWrite("inventory")
    Object overloadAppend(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(BASE);
        app(s, sku.length() + 1);
        return jdbc.update(s.toString(), sku, epoch);
    }

    private void app(StringBuilder s, int n) {
        s.append(" AND writer_epoch < ?");
    }

    private void app(StringBuilder s, String n) {
        s.append(" AND writer_epoch < ?");
    }

    // expect: none
    @FencedWrite("inventory")
    Object checked(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        org.springframework.util.Assert.notEmpty(m, "x");
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object wrappedMap(String sku, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("sku", sku);
        m.put("epoch", epoch);
        return named.update(BY_NAME, new MapSqlParameterSource(m));
    }

    // expect: none
    @FencedWrite("inventory")
    Object jdbiOk(String sku, @FencingEpoch long epoch) {
        return jdbi.withHandle(h ->
                h.createUpdate(BY_NAME).bind("sku", sku).bind("epoch", epoch).execute());
    }

    // expect: none
    @FencedWrite("inventory")
    Object retryLoop(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        for (String k : skus) {
            m.put("sku", k);
            if (named.update(BY_NAME, m) == 0) throw new IllegalStateException("lost " + m);
        }
        return null;
    }

    // expect: none
    @FencedWrite("inventory")
    Object clientLoop(String sku, @FencingEpoch long epoch) {
        var s = client.sql(DELETE);
        s.param(sku);
        s.param(epoch);
        return s.update();
    }

    // expect: none
    @FencedWrite("inventory")
    void sortedTokens(List<FencingToken> t, int n) {
        t.stream().limit(n).forEach(x -> {
            if (jdbc.update(DELETE, "a", x.epoch()) == 0) throw new IllegalStateException();
        });
    }

    static class Progress {
        final long epoch;
        long done;

        Progress(long epoch) {
            this.epoch = epoch;
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object finalField(String sku, @FencingEpoch long epoch) {
        Progress progress = new Progress(epoch);
        loosen(progress);
        return jdbc.update(DELETE, sku, progress.epoch);
    }
}
