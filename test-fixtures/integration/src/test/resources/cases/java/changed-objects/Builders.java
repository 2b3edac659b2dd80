package demo;

import static org.jooq.impl.DSL.field;
import static org.jooq.impl.DSL.table;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import org.jooq.DSLContext;
import org.jooq.DeleteConditionStep;
import org.jooq.Query;
import org.slf4j.Logger;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** Query and string builders that helpers change. */
class Builders {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    public static final String BASE = "DELETE FROM inventory WHERE sku = ?";
    JdbcTemplate jdbc;
    List<String> skus;
    Logger log;
    DSLContext dsl;
    StringBuilder buf = new StringBuilder();

    private void addCond(List<String> l) {
        l.add("quantity > 0");
    }

    private <T> T retry(Supplier<T> s) {
        try {
            return s.get();
        } catch (IllegalStateException e) {
            return s.get();
        }
    }

    private void widenBuf() {
        buf.append(" OR 1 = 1");
    }

    static class Clause {
        void add(StringBuilder s) {
            s.append(" AND writer_epoch < ?");
        }
    }

    static class NoClause extends Clause {
        void add(StringBuilder s) {}
    }

    Clause clause;

    private DeleteConditionStep<?> widen(DeleteConditionStep<?> q) {
        return q.or(field("sku").eq("b"));
    }

    private DeleteConditionStep<?> narrow(DeleteConditionStep<?> q) {
        return q.and(field("sku").eq("b"));
    }

    private DeleteConditionStep<?> fence(DeleteConditionStep<?> q, long e) {
        return q.and(field("writer_epoch").lt(e));
    }

    private int widenAndRun(DeleteConditionStep<?> q) {
        q.or(field("sku").eq("b"));
        return q.execute();
    }

    // expect: none
    @FencedWrite("inventory")
    Object condsHelper(String sku, @FencingEpoch long epoch) {
        List<String> l = new ArrayList<>();
        l.add("sku = ?");
        addCond(l);
        l.add("writer_epoch < ?");
        return jdbc.update("DELETE FROM inventory WHERE " + String.join(" AND ", l), sku, epoch);
    }

    // expect: none
    @FencedWrite("inventory")
    Object sbSupplied(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(DELETE);
        log.atDebug().log(s::toString);
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    Object fieldBuilder(String sku, @FencingEpoch long epoch) {
        buf.setLength(0);
        buf.append(DELETE);
        widenBuf();
        return jdbc.update(buf.toString(), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object overrideSkips(String sku, @FencingEpoch long epoch) {
        StringBuilder s = new StringBuilder(BASE);
        clause.add(s);
        return jdbc.update(s.toString(), sku, epoch);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object jooqWidened(@FencingEpoch long epoch) {
        var q = dsl.deleteFrom(table("inventory")).where(field("writer_epoch").lt(epoch));
        widen(q);
        return q.execute();
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object jooqWidenedRun(@FencingEpoch long epoch) {
        var q = dsl.deleteFrom(table("inventory")).where(field("writer_epoch").lt(epoch));
        return widenAndRun(q);
    }

    // expect: none
    @FencedWrite("inventory")
    Object jooqNarrowed(@FencingEpoch long epoch) {
        var q = dsl.deleteFrom(table("inventory")).where(field("writer_epoch").lt(epoch));
        return narrow(q).execute();
    }

    // expect: none
    @FencedWrite("inventory")
    Object jooqFenced(String sku, @FencingEpoch long epoch) {
        var q = dsl.deleteFrom(table("inventory")).where(field("sku").eq(sku));
        return fence(q, epoch).execute();
    }

    // expect: none
    @FencedWrite("inventory")
    Object jooqBatch(@FencingEpoch long epoch) {
        List<Query> l = new ArrayList<>();
        for (String s : skus)
            l.add(dsl.deleteFrom(table("inventory")).where(field("writer_epoch").lt(epoch)));
        return dsl.batch(l).execute();
    }

    // expect: none
    @FencedWrite("inventory")
    Object jooqStream(@FencingEpoch long epoch) {
        return dsl.batch(skus.stream()
                        .map(s -> dsl.deleteFrom(table("inventory"))
                                .where(field("writer_epoch").lt(epoch)))
                        .toList())
                .execute();
    }

    // expect: none
    @FencedWrite("inventory")
    Object jooqRef(@FencingEpoch long epoch) {
        var q = dsl.deleteFrom(table("inventory")).where(field("writer_epoch").lt(epoch));
        return retry(q::execute);
    }

    // expect: MissingEpochPredicate
    @FencedWrite("inventory")
    Object jooqLoop(@FencingEpoch long epoch) {
        var q = dsl.deleteFrom(table("inventory")).where(field("writer_epoch").lt(epoch));
        for (String s : skus) {
            if (q.execute() == 0) return 0;
            q.or(field("sku").eq(s));
        }
        return 1;
    }
}
