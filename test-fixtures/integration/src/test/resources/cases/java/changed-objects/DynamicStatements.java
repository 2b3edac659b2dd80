package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** Statements with optional parts or a list of placeholders, and beans from mappers. */
class DynamicStatements {
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    public static final String BASE = "DELETE FROM inventory WHERE sku = ?";
    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    List<String> skus;
    List<Marked> marked;
    Converter converter;
    Factory factory;
    List<Pojo> pojos;

    static class Pojo {
        private String sku;
        private long epoch;
        private int n;

        Pojo() {}

        Pojo(String sku, long epoch) {
            this.sku = sku;
            this.epoch = epoch;
        }

        Pojo(long epoch) {
            this("x", epoch);
        }

        public long getEpoch() {
            return epoch;
        }

        public void setEpoch(long e) {
            epoch = e;
        }

        public String getSku() {
            return sku;
        }

        public void setSku(String s) {
            this.sku = s;
        }

        void touch() {
            n++;
        }

        boolean valid() {
            return n > 0;
        }

        public String toString() {
            return sku + epoch;
        }
    }

    private SqlParameterSource src(Object o) {
        return new BeanPropertySqlParameterSource(o);
    }

    private MapSqlParameterSource base(String sku) {
        return new MapSqlParameterSource("sku", sku);
    }

    record Marked(String sku, @FencingEpoch long epoch) {}

    interface Converter {
        Pojo convert(Marked m);

        void reset();
    }

    static class Copying implements Converter {
        public Pojo convert(Marked m) {
            Pojo p = new Pojo();
            p.setEpoch(m.epoch());
            return p;
        }

        public void reset() {}
    }

    interface Factory {
        Pojo create(long e);
    }

    private static String guard(boolean force) {
        return force ? "" : " AND writer_epoch < ?";
    }

    private static void addGuard(StringBuilder s, boolean force) {
        if (!force) s.append(" AND writer_epoch < ?");
    }

    private String marks() {
        return String.join(",", Collections.nCopies(skus.size(), "?"));
    }

    private void stampPojo(Pojo p, long e) {
        p.setEpoch(e);
    }

    // expect: none
    @FencedWrite("inventory")
    Object converted(@FencingEpoch long epoch) {
        return named.update(BY_NAME, src(converter.convert(marked.get(0))));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object fromUnknownFactory(@FencingEpoch long epoch) {
        return named.update(BY_NAME, src(factory.create(epoch)));
    }

    // expect: none
    @FencedWrite("inventory")
    Object literalFlag(String sku, @FencingEpoch long epoch) {
        return jdbc.update(BASE + guard(false), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object literalFlagForces(String sku, @FencingEpoch long epoch) {
        return jdbc.update(BASE + guard(true), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object unknownFlag(String sku, boolean flag, @FencingEpoch long epoch) {
        return jdbc.update(BASE + guard(flag), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object flagChangedInLoop(@FencingEpoch long epoch) {
        boolean force = false;
        for (String s : skus) {
            if (jdbc.update(BASE + guard(force), s, epoch) == 0) return 0;
            force = true;
        }
        return 1;
    }

    // expect: none
    @FencedWrite("inventory")
    Object literalFlagInBranch(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(BASE);
        addGuard(s, false);
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    Object initialConditions(String sku, boolean flag, @FencingEpoch long epoch) {
        List<String> w = new ArrayList<>(List.of("sku = ?", "writer_epoch < ?"));
        if (flag) w.add("quantity > 0");
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" AND ", w), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object initialConditionsWithoutFence(String sku, boolean flag, @FencingEpoch long epoch) {
        List<String> w = new ArrayList<>(List.of("sku = ?"));
        if (flag) w.add("writer_epoch < ?");
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" AND ", w), sku, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    Object joinerWithPrefix(@FencingEpoch long epoch) {
        StringJoiner j = new StringJoiner(", ", "UPDATE inventory SET ", " WHERE writer_epoch < ?");
        j.add("writer_epoch = ?");
        return jdbc.update(j.toString(), epoch, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object joinerWithoutFence(String sku, @FencingEpoch long epoch) {
        StringJoiner j = new StringJoiner(", ", "UPDATE inventory SET ", " WHERE sku = ?");
        j.add("writer_epoch = ?");
        return jdbc.update(j.toString(), epoch, sku);
    }

    // expect: none
    @FencedWrite("inventory")
    Object epochAfterList(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>(skus);
        a.add(epoch);
        return jdbc.update("DELETE FROM inventory WHERE sku IN (" + marks() + ") AND writer_epoch < ?", a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object epochBeforeList(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(epoch);
        a.addAll(skus);
        return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ? AND sku IN (" + marks() + ")", a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object epochAroundList(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(epoch);
        a.addAll(skus);
        a.add(epoch);
        return jdbc.update(
                "UPDATE inventory SET writer_epoch = ? WHERE sku IN (" + marks() + ") AND writer_epoch < ?",
                a.toArray());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object epochBoundTooEarly(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(epoch);
        a.addAll(skus);
        return jdbc.update("DELETE FROM inventory WHERE sku IN (" + marks() + ") AND writer_epoch < ?", a.toArray());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object epochBoundTooLate(String sku, @FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>(skus);
        a.add(epoch);
        return jdbc.update("DELETE FROM inventory WHERE writer_epoch < ? AND sku IN (" + marks() + ")", a.toArray());
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object epochAtFirstIndex(Connection c, String sku, @FencingEpoch long epoch) throws Exception {
        PreparedStatement p =
                c.prepareStatement("DELETE FROM inventory WHERE sku IN (" + marks() + ") AND writer_epoch < ?");
        p.setLong(1, epoch);
        for (int i = 0; i < skus.size(); i++) p.setString(i + 2, skus.get(i));
        return p.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object epochAtLastIndex(Connection c, String sku, @FencingEpoch long epoch) throws Exception {
        PreparedStatement p =
                c.prepareStatement("DELETE FROM inventory WHERE sku IN (" + marks() + ") AND writer_epoch < ?");
        int i = 1;
        for (String s : skus) p.setString(i++, s);
        p.setLong(i, epoch);
        return p.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object flattened(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                Stream.of(skus, skus)
                        .flatMap(l -> l.stream().map(s -> base(s).addValue("epoch", epoch)))
                        .toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object stampedByHelperInLoop(@FencingEpoch long epoch) {
        List<Pojo> l = pojos;
        l.forEach(p -> stampPojo(p, epoch));
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }
}
