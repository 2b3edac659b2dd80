package demo;

import dev.fencing.annotations.*;
import dev.fencing.runtime.FencingToken;
import java.sql.*;
import java.util.*;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.*;
import java.util.stream.*;
import org.springframework.batch.item.database.JdbcBatchItemWriter;
import org.springframework.batch.item.database.builder.JdbcBatchItemWriterBuilder;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** SQL and bind values that are edited, shared or passed through functions. */
class ChangedValues {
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

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object subSeq(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE.subSequence(0, 35).toString(), sku, epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object delChar(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE + " ");
        s.deleteCharAt(53);
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object setLen(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE + " ");
        s.setLength(s.indexOf("AND") - 1);
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object insertMid(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE);
        s.insert(35, " OR 1 = 1");
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: UnverifiableEpoch, UnverifiableSql
    @FencedWrite("inventory")
    Object rewritten(String sku, @FencingEpoch long epoch) {
        return jdbc.update(rewriter.rewrite(DELETE), sku, epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object cutByHelper(String sku, @FencingEpoch long epoch) {
        return jdbc.update(cut(DELETE), sku, epoch);
    }

    static String cut(String s) {
        return s.substring(0, s.indexOf(" AND"));
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object replaceFirstOnly(String sku, @FencingEpoch long epoch) {
        return jdbc.update(
                "DELETE FROM inventory WHERE sku = ? OR x = 1 OR writer_epoch < ?".replaceFirst(" OR ", " AND "),
                sku,
                epoch);
    }

    // expect: MissingEpochPredicate, UnverifiableSql
    @FencedWrite("inventory")
    Object listRemove(String sku, boolean flag, @FencingEpoch long epoch) {
        List<String> w = new ArrayList<>();
        w.add("sku = ?");
        w.add("writer_epoch < ?");
        if (flag) w.remove(1);
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" AND ", w), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object listLimit(String sku, @FencingEpoch long epoch) {
        List<String> w = new ArrayList<>();
        w.add("sku = ?");
        w.add("writer_epoch < ?");
        return jdbc.update(
                "DELETE FROM inventory WHERE " + w.stream().limit(1).collect(Collectors.joining(" AND ")), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object listClear(@FencingEpoch long epoch) {
        List<String> w = new ArrayList<>();
        w.add("writer_epoch < ?");
        w.clear();
        w.add("sku = ?");
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" AND ", w), epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object builderInField(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE);
        heldSql = s;
        widen();
        return jdbc.update(s.toString(), sku, epoch);
    }

    void widen() {
        heldSql.append(" OR 1 = 1");
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object builderInCtor(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE);
        new Formatter(s).format(" OR 1 = 1");
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: MissingEpochPredicate, UnverifiableSql
    @FencedWrite("inventory")
    Object builderInList(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE);
        List.of(s).forEach(b -> b.append(" OR 1 = 1"));
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object floatCast(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, (long) (float) epoch);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object rebindUnknown(Connection c, String sku, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        s.setString(1, sku);
        s.setLong(2, epoch);
        binder.bind(s);
        return s.executeUpdate();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object rebindField(Connection c, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        s.setLong(2, epoch);
        held = s;
        held.setLong(2, now());
        return s.executeUpdate();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object rebindConsumer(Connection c, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        s.setLong(2, epoch);
        Consumer<PreparedStatement> b = p -> {
            try {
                p.setLong(2, now());
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        };
        b.accept(s);
        return s.executeUpdate();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object refill(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        binder.fill(m);
        return named.update(BY_NAME, m);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object computedKey(boolean flag, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        m.put(flag ? "epoch" : "x", now());
        return named.update(BY_NAME, m);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object mapRef(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        heldMap.forEach(m::put);
        return named.update(BY_NAME, m);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object mapEntry(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        m.entrySet().forEach(e -> e.setValue(now()));
        return named.update(BY_NAME, m);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object mapField(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        m.put("epoch", epoch);
        heldMap = m;
        heldMap.put("epoch", now());
        return named.update(BY_NAME, m);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object choiceName(String sku, boolean flag, @FencingEpoch long epoch) {
        return client.sql(BY_NAME)
                .param("sku", sku)
                .param("epoch", epoch)
                .param(flag ? "epoch" : "x", now())
                .update();
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object arraysFill(String sku, @FencingEpoch long epoch) {
        Object[] a = {sku, epoch};
        Arrays.fill(a, now());
        return jdbc.update(DELETE, a);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object reverse(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>(List.of(sku, epoch));
        Collections.reverse(a);
        return jdbc.update(DELETE, a.toArray());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object setOf(@FencingEpoch long epoch) {
        return jdbc.update(DELETE, Set.of(now(), epoch).toArray());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object asListView(String sku, @FencingEpoch long epoch) {
        Object[] a = {sku, epoch};
        Arrays.asList(a).set(1, now());
        return jdbc.update(DELETE, a);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object optMap(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, Optional.of(epoch).map(e -> e + 1).get());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object optOr(String sku, boolean flag, @FencingEpoch long epoch) {
        return jdbc.update(
                DELETE,
                sku,
                Optional.of(epoch)
                        .filter(e -> flag)
                        .or(() -> Optional.of(now()))
                        .get());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object atomic(String sku, @FencingEpoch long epoch) {
        AtomicLong a = new AtomicLong(epoch);
        a.incrementAndGet();
        return jdbc.update(DELETE, sku, a.get());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object max(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, Math.max(epoch, now()));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object compound(String sku, @FencingEpoch long epoch) {
        long[] e = {epoch};
        return jdbc.update(DELETE, sku, e[0] += epoch);
    }

    long total;

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object compoundField(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, total += epoch);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object anonField(String sku, @FencingEpoch long epoch) {
        var h = new Object() {
            long e = epoch;
            void bump() {
                e++;
            }
        };
        h.bump();
        return jdbc.update(DELETE, sku, h.e);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object anonLater(String sku, @FencingEpoch long epoch) {
        return new IntSupplier() {
            long e = epoch;
            public int getAsInt() {
                bump();
                return jdbc.update(DELETE, sku, e);
            }
            void bump() {
                e = now();
            }
        }.getAsInt();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object anonThis(String sku, @FencingEpoch long epoch) {
        return new IntSupplier() {
            long e = epoch;
            public int getAsInt() {
                this.e++;
                return jdbc.update(DELETE, sku, e);
            }
        }.getAsInt();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object assertSide(String sku, @FencingEpoch long epoch) {
        long e = now();
        assert (e = epoch) > 0;
        return jdbc.update(DELETE, sku, e);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object assertAppend(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(BASE);
        assert s.append(" AND writer_epoch < ?") != null;
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object supplierSwap(String sku, boolean flag, @FencingEpoch long epoch) {
        LongSupplier s = () -> epoch;
        if (flag) s = System::nanoTime;
        return jdbc.update(DELETE, sku, s.getAsLong());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object listOfEpochs(String sku, @FencingEpoch long epoch) {
        List<Long> l = Stream.of(epoch).map(e -> epoch).collect(Collectors.toList());
        l.add(0, now());
        return jdbc.update(DELETE, sku, l.get(0));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object twoStatements(Connection c, boolean flag, @FencingEpoch long epoch) throws Exception {
        PreparedStatement a = c.prepareStatement(DELETE), b = c.prepareStatement(DELETE);
        a.setLong(2, epoch);
        b.setLong(2, now());
        return (flag ? a : b).executeUpdate();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object helperThrows(String sku, boolean flag, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(BASE);
        try {
            fence(s, flag);
        } catch (RuntimeException e) {
        }
        return jdbc.update(s.toString(), sku, epoch);
    }

    static void fence(StringBuilder s, boolean f) {
        if (f) throw new IllegalStateException();
        s.append(" AND writer_epoch < ?");
    }

    interface Suffix {
        String name();

        default String text() {
            return " AND writer_epoch < ?";
        }
    }

    static class NoSuffix implements Suffix {
        public String name() {
            return "";
        }

        public String text() {
            return "";
        }
    }

    Suffix suffix;

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object defaultOverridden(String sku, @FencingEpoch long epoch) {
        return jdbc.update(BASE + suffix.text(), sku, epoch);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object overloadInt(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, pick((Object) epoch));
    }

    static long pick(long e) {
        return e;
    }

    static long pick(Object e) {
        return now();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object overloadUnknown(String sku, boolean flag, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, choose(epoch, flag && sku != null));
    }

    static long choose(long e, String s) {
        return e;
    }

    static long choose(long e, boolean s) {
        return now();
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object overloadWithLibraryName(String sku, boolean flag, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, verifyNotNull(epoch, flag && sku != null));
    }

    static long verifyNotNull(long e, String s) {
        return e;
    }

    static long verifyNotNull(long e, boolean s) {
        return now();
    }

    public static final List<String> PARTS = new ArrayList<>(List.of("sku = ?", "writer_epoch < ?"));

    void dropPart() {
        PARTS.remove(1);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object mutableConst(String sku, @FencingEpoch long epoch) {
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" AND ", PARTS), sku, epoch);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object batchWriter(@FencingEpoch long epoch) {
        return new JdbcBatchItemWriterBuilder<String>()
                .sql(DELETE)
                .itemPreparedStatementSetter((k, s) -> {
                    s.setString(1, k);
                    s.setLong(2, now());
                })
                .build();
    }

    // expect: FencedResultIgnored
    @FencedWrite("inventory")
    Object batchWriterNoAssert(@FencingEpoch long epoch) {
        return new JdbcBatchItemWriterBuilder<String>()
                .sql(DELETE)
                .assertUpdates(false)
                .itemPreparedStatementSetter((k, s) -> {
                    s.setString(1, k);
                    s.setLong(2, epoch);
                })
                .build();
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchWriterOk(@FencingEpoch long epoch) {
        return new JdbcBatchItemWriterBuilder<String>()
                .sql(DELETE)
                .itemPreparedStatementSetter((k, s) -> {
                    s.setString(1, k);
                    s.setLong(2, epoch);
                })
                .build();
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchWriterSetters(@FencingEpoch long epoch) {
        JdbcBatchItemWriter<String> w = new JdbcBatchItemWriter<>();
        w.setItemPreparedStatementSetter((k, s) -> {
            s.setString(1, k);
            s.setLong(2, epoch);
        });
        w.setSql(DELETE);
        return w;
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchWriterSource(@FencingEpoch long epoch) {
        return new JdbcBatchItemWriterBuilder<String>()
                .sql(BY_NAME)
                .itemSqlParameterSourceProvider(k -> new MapSqlParameterSource("sku", k).addValue("epoch", epoch))
                .build();
    }

    // expect: none
    @FencedWrite("inventory")
    Object reference(@FencingEpoch long epoch) {
        return Optional.of(epoch).map(this::byRef).orElseThrow();
    }

    private int byRef(long e) {
        return jdbc.update(DELETE, "a", e);
    }

    // expect: none
    @FencedWrite("inventory")
    Object boxed(String sku, @FencingEpoch long epoch) {
        Long e = epoch;
        return jdbc.update(DELETE, sku, e.longValue());
    }

    // expect: none
    @FencedWrite("inventory")
    Object generic(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, new Box<>(epoch).value());
    }

    // expect: none
    @FencedWrite("inventory")
    Object bigDecimal(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, java.math.BigDecimal.valueOf(epoch));
    }

    // expect: none
    @FencedWrite("inventory")
    Object exact(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, Math.toIntExact(epoch));
    }

    // expect: none
    @FencedWrite("inventory")
    Object typed(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, new Object[] {sku, epoch}, new int[] {Types.VARCHAR, Types.BIGINT});
    }

    // expect: none
    @FencedWrite("inventory")
    Object inTx(String sku, @FencingEpoch long epoch) {
        return tx.execute(s -> jdbc.update(DELETE, sku, epoch));
    }

    // expect: none
    @FencedWrite("inventory")
    Object listGet(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, sku, List.of(epoch).get(0));
    }

    // expect: none
    @FencedWrite("inventory")
    Object function(String sku, @FencingEpoch long epoch) {
        Function<String, Object[]> row = k -> new Object[] {k, epoch};
        return jdbc.update(DELETE, row.apply(sku));
    }

    // expect: none
    @FencedWrite("inventory")
    Object functionArg(String sku, @FencingEpoch long epoch) {
        LongFunction<Integer> run = e -> jdbc.update(DELETE, sku, e);
        return run.apply(epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    Object functionSql(String sku, @FencingEpoch long epoch) {
        UnaryOperator<String> t = n -> "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
        return jdbc.update(t.apply("x"), sku, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapFunction(@FencingEpoch long epoch) {
        Function<String, Object[]> row = k -> new Object[] {k, epoch};
        return jdbc.batchUpdate(DELETE, skus.stream().map(row).toList());
    }

    // expect: none
    @FencedWrite("inventory")
    Object filteredBatch(@FencingEpoch long epoch) {
        return jdbc.batchUpdate(
                DELETE,
                skus.stream()
                        .map(k -> new Object[] {k, epoch})
                        .filter(Objects::nonNull)
                        .limit(10)
                        .toList());
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchSources(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                skus.stream()
                        .map(k -> new MapSqlParameterSource().addValue("sku", k).addValue("epoch", epoch))
                        .toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object subList(@FencingEpoch long epoch) {
        List<Object[]> rows = new ArrayList<>();
        for (String k : skus) rows.add(new Object[] {k, epoch});
        return jdbc.batchUpdate(DELETE, rows.subList(0, 5));
    }

    // expect: none
    @FencedWrite("inventory")
    Object inList(String sku, @FencingEpoch long epoch) {
        String q = String.join(",", Collections.nCopies(skus.size(), "?"));
        List<Object> a = new ArrayList<>(skus);
        a.add(epoch);
        return jdbc.update("DELETE FROM inventory WHERE sku IN (" + q + ") AND writer_epoch < ?", a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object inRepeat(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(epoch);
        a.addAll(skus);
        return jdbc.update(
                "DELETE FROM inventory WHERE writer_epoch < ? AND sku IN (?" + ",?".repeat(skus.size() - 1) + ")",
                a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object concatStreams(String sku, @FencingEpoch long epoch) {
        return jdbc.update(
                DELETE, Stream.concat(Stream.of(sku), Stream.of(epoch)).toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object correlatedIndex(Connection c, String sku, boolean flag, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(BASE + (flag ? " AND qty = ?" : "") + " AND writer_epoch < ?");
        int i = 1;
        s.setString(i++, sku);
        if (flag) s.setInt(i++, 1);
        s.setLong(i, epoch);
        return s.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object sizedMap(String sku, @FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>(4, 1f);
        m.put("sku", sku);
        m.put("epoch", epoch);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object keyHolder(String sku, @FencingEpoch long epoch) {
        return jdbc.update(con -> {
            PreparedStatement s = con.prepareStatement(DELETE);
            s.setString(1, sku);
            s.setLong(2, epoch);
            return s;
        });
    }

    // expect: none
    @FencedWrite("inventory")
    Object clientSteps(String sku, @FencingEpoch long epoch) {
        var spec = client.sql(BY_NAME).param("sku", sku);
        spec = spec.param("epoch", epoch);
        return spec.update();
    }

    // expect: none
    @FencedWrite("inventory")
    Object loggedArgs(String sku, @FencingEpoch long epoch) {
        Object[] a = {sku, epoch};
        System.out.println(Arrays.toString(a));
        return jdbc.update(DELETE, a);
    }

    // expect: none
    @FencedWrite("inventory")
    Object loggedMap(String sku, @FencingEpoch long epoch) {
        Map<String, Object> m = Map.of("sku", sku, "epoch", epoch);
        binder.fill(m);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object closed(Connection c, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        try {
            s.setLong(2, epoch);
            return s.executeUpdate();
        } finally {
            org.springframework.jdbc.support.JdbcUtils.closeStatement(s);
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object filledFirst(@FencingEpoch long epoch) {
        Map<String, Object> m = new HashMap<>();
        binder.fill(m);
        m.put("epoch", epoch);
        return named.update(BY_NAME, m);
    }

    // expect: none
    @FencedWrite("inventory")
    Object boundFirst(Connection c, @FencingEpoch long epoch) throws Exception {
        PreparedStatement s = c.prepareStatement(DELETE);
        binder.bind(s);
        s.setLong(2, epoch);
        return s.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object trailing(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder("DELETE FROM inventory WHERE writer_epoch < ? AND sku IN (");
        for (String k : skus) s.append("?,");
        s.deleteCharAt(s.length() - 1).append(")");
        List<Object> a = new ArrayList<>(List.of(epoch));
        a.addAll(skus);
        return jdbc.update(s.toString(), a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    int nested(Map<String, List<Job>> jobs) {
        return jdbc.update(DELETE, "a", jobs.get("a").get(0).token().epoch());
    }

    // expect: none
    @FencedWrite("inventory")
    int box(Box<Job> b) {
        var j = b.value();
        return jdbc.update(DELETE, j.sku(), j.token().epoch());
    }

    // expect: none
    @FencedWrite("inventory")
    int array(FencingToken[] t) {
        return jdbc.update(DELETE, "a", t[0].epoch());
    }

    // expect: none
    @FencedWrite("inventory")
    int grouped(List<Job> js) {
        var by = js.stream().collect(Collectors.groupingBy(Job::sku));
        return jdbc.update(DELETE, "a", by.get("a").get(0).token().epoch());
    }
}
