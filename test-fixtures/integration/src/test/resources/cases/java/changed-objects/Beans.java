package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.slf4j.Logger;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;
import org.springframework.util.Assert;

/** Beans and records whose constructors and accessors have source. */
class Beans {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    List<String> skus;
    Logger log;
    Events events;
    List<Marked> marked;

    interface Events {
        void publish(Object o);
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

    static class Plus {
        private long epoch;

        public long getEpoch() {
            return epoch + 1;
        }

        public void setEpoch(long e) {
            epoch = e;
        }
    }

    static class Hand {
        final String sku;
        final long epoch;

        private Hand(B b) {
            sku = b.sku;
            epoch = b.epoch;
        }

        public long getEpoch() {
            return epoch;
        }

        static B builder() {
            return new B();
        }

        static class B {
            String sku;
            long epoch;

            B sku(String s) {
                sku = s;
                return this;
            }

            B epoch(long e) {
                epoch = e;
                return this;
            }

            Hand build() {
                return new Hand(this);
            }
        }
    }

    private SqlParameterSource src(Object o) {
        return new BeanPropertySqlParameterSource(o);
    }

    record Marked(String sku, @FencingEpoch long epoch) {}

    static class IntBean {
        int epoch;

        public int getEpoch() {
            return epoch;
        }

        void setEpoch(int e) {
            epoch = e;
        }
    }

    static class Base {
        protected long epoch;

        Base(long epoch) {
            this.epoch = epoch;
        }

        public long getEpoch() {
            return epoch;
        }
    }

    static class Sub extends Base {
        Sub(String s, long e) {
            super(e);
        }
    }

    static class Next extends Base {
        Next(long epoch) {
            super(epoch + 1);
        }
    }

    static class Over extends Base {
        Over(long e) {
            super(e);
        }

        public long getEpoch() {
            return 7;
        }
    }

    static class Cond {
        long epoch;

        public long getEpoch() {
            return epoch;
        }

        void setEpoch(long e) {
            if (epoch == 0) epoch = e;
        }
    }

    static class Params extends MapSqlParameterSource {
        Params epoch(long e) {
            addValue("epoch", e);
            return this;
        }
    }

    private Map<String, Object> withEpoch(Map<String, Object> m, long e) {
        m.put("epoch", e);
        return m;
    }

    // expect: none
    @FencedWrite("inventory")
    Object recordWither(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Cmd(sku, 0).withEpoch(epoch)));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object recordWitherDropped(String sku, @FencingEpoch long epoch) {
        Cmd m = new Cmd(sku, 0);
        m.withEpoch(epoch);
        return named.update(BY_NAME, src(m));
    }

    // expect: none
    @FencedWrite("inventory")
    Object recordArgs(String sku, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, new Cmd(sku, epoch).args());
    }

    // expect: none
    @FencedWrite("inventory")
    Object recordMap(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, new Cmd(sku, epoch).toMap());
    }

    // expect: none
    @FencedWrite("inventory")
    Object recordBind(Connection c, String sku, @FencingEpoch long epoch) throws Exception {
        PreparedStatement p = c.prepareStatement(DELETE);
        new Cmd(sku, epoch).bind(p);
        return p.executeUpdate();
    }

    // expect: none
    @FencedWrite("inventory")
    Object recordPublished(String sku, @FencingEpoch long epoch) {
        Cmd m = new Cmd(sku, epoch);
        events.publish(m);
        return jdbc.update(DELETE, m.sku(), m.epoch());
    }

    // expect: none
    @FencedWrite("inventory")
    Object pojo(String sku, @FencingEpoch long epoch) {
        Pojo p = new Pojo(sku, epoch);
        p.touch();
        if (!p.valid()) return 0;
        log.info(p.toString());
        return jdbc.update(DELETE, p.getSku(), p.getEpoch());
    }

    // expect: none
    @FencedWrite("inventory")
    Object pojoThis(@FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Pojo(epoch)));
    }

    // expect: none
    @FencedWrite("inventory")
    Object pojoEither(String sku, boolean flag, @FencingEpoch long epoch) {
        Pojo p = flag ? new Pojo() : new Pojo(sku, 0);
        p.setEpoch(epoch);
        return named.update(BY_NAME, src(p));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object pojoSometimes(boolean flag, @FencingEpoch long epoch) {
        Pojo p = new Pojo();
        if (flag) p.setEpoch(epoch);
        return named.update(BY_NAME, src(p));
    }

    // expect: none
    @FencedWrite("inventory")
    Object pojoTouchAll(String sku, @FencingEpoch long epoch) {
        List<Pojo> l = List.of(new Pojo(sku, epoch));
        l.forEach(Pojo::touch);
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: none
    @FencedWrite("inventory")
    Object pojoOptional(String sku, @FencingEpoch long epoch) {
        Pojo p = new Pojo();
        p.setEpoch(epoch);
        Optional.ofNullable(sku).ifPresent(p::setSku);
        return named.update(BY_NAME, src(p));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object getterAdds(@FencingEpoch long epoch) {
        Plus p = new Plus();
        p.setEpoch(epoch);
        return named.update(BY_NAME, src(p));
    }

    // expect: none
    @FencedWrite("inventory")
    Object handBuilder(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(Hand.builder().sku(sku).epoch(epoch).build()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object argsDate(@FencingEpoch long epoch) {
        List<Object> a = new ArrayList<>();
        a.add(new Pojo());
        a.add(epoch);
        Assert.notEmpty(skus, "x");
        return jdbc.update(DELETE, a.toArray());
    }

    // expect: none
    @FencedWrite("inventory")
    Object markedRef(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                marked.stream().map(BeanPropertySqlParameterSource::new).toArray(SqlParameterSource[]::new));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object intEscapes(@FencingEpoch long epoch) {
        IntBean b = new IntBean();
        b.setEpoch(Math.toIntExact(epoch));
        events.publish(b);
        return named.update(BY_NAME, src(b));
    }

    // expect: none
    @FencedWrite("inventory")
    Object sub(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Sub(sku, epoch)));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object next(@FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Next(epoch)));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object over(@FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Over(epoch)));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object cond(@FencingEpoch long epoch) {
        Cond b = new Cond();
        b.setEpoch(7);
        b.setEpoch(epoch);
        return named.update(BY_NAME, src(b));
    }

    // expect: none
    @FencedWrite("inventory")
    Object params(@FencingEpoch long epoch) {
        return named.update(BY_NAME, new Params().epoch(epoch));
    }

    // expect: none
    @FencedWrite("inventory")
    Object markedPublished(@FencingEpoch long epoch) {
        List<Marked> l = new ArrayList<>();
        for (String s : skus) l.add(new Marked(s, epoch));
        events.publish(l);
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: none
    @FencedWrite("inventory")
    Object markedLoop(@FencingEpoch long epoch) {
        List<Marked> l = new ArrayList<>();
        for (String s : skus) l.add(new Marked(s, epoch));
        Collections.shuffle(l);
        for (Marked m : l) if (jdbc.update(DELETE, m.sku(), m.epoch()) == 0) return 0;
        return 1;
    }

    // expect: none
    @FencedWrite("inventory")
    Object markedEither(String sku, boolean flag, @FencingEpoch long epoch) {
        Marked m = flag ? marked.get(0) : new Marked(sku, epoch);
        return jdbc.update(DELETE, m.sku(), m.epoch());
    }

    // expect: none
    @FencedWrite("inventory")
    Object sqlArray(@FencingEpoch long epoch) {
        Object[] a = new Object[2];
        a[0] = new Pojo();
        a[1] = epoch;
        return jdbc.update(DELETE, a);
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object arrayShift(@FencingEpoch long epoch) {
        Object[] a = new Object[2];
        a[1] = new Pojo();
        a[0] = epoch;
        return jdbc.update(DELETE, a);
    }


    record Stamp(String sku, long epoch) {
        Stamp withEpoch(long epoch) {
            return this.epoch == epoch ? this : new Stamp(sku, epoch);
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object witherThatSkipsAnEqualCopy(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Stamp(sku, 0).withEpoch(epoch)));
    }

    interface Wide {
        int run(int a, int b, int c, int d, int e, int f, int g, int h, long epoch);
    }

    @FencedWrite("inventory")
    int wide(int a, int b, int c, int d, int e, int f, int g, int h, @FencingEpoch long epoch) {
        return jdbc.update(DELETE, a, epoch);
    }

    // expect: UnverifiableEpoch
    Wide referenceWithManyParameters() {
        return this::wide;
    }



    static class Renamed {
        long stored;

        public long getEpoch() {
            return stored;
        }

        void accept(long value) {
            stored = value;
        }
    }

    static class Hook {
        void before(Renamed bean) {}
    }

    Hook hook = new Hook() {
        @Override
        void before(Renamed bean) {
            Optional.of(System.nanoTime()).ifPresent(bean::accept);
        }
    };

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object changedByAnAnonymousOverride(@FencingEpoch long epoch) {
        Renamed bean = new Renamed();
        bean.accept(epoch);
        hook.before(bean);
        return named.update(BY_NAME, src(bean));
    }

}
