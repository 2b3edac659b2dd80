package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import lombok.AllArgsConstructor;
import lombok.Builder;
import lombok.Data;
import lombok.NoArgsConstructor;
import lombok.With;
import org.slf4j.Logger;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/** Lombok beans that are filled, copied and passed on before they are bound. */
class LombokBeans {
    public static final String DELETE = "DELETE FROM inventory WHERE sku = ? AND writer_epoch < ?";
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    JdbcTemplate jdbc;
    NamedParameterJdbcTemplate named;
    TransactionTemplate tx;
    List<String> skus;
    Logger log;
    Events events;
    List<Item> done;
    Map<String, Item> cache;
    Item current;

    interface Events {
        void publish(Object o);
    }

    @Data
    @NoArgsConstructor
    @AllArgsConstructor
    @Builder(toBuilder = true)
    static class Item {
        private String sku;
        private long epoch;
    }

    @lombok.Value
    @With
    @Builder(toBuilder = true)
    static class Val {
        String sku;
        long epoch;
    }

    private SqlParameterSource src(Object o) {
        return new BeanPropertySqlParameterSource(o);
    }

    private Item load(String s) {
        return cache.get(s);
    }

    private void stamp(Item i, long e) {
        i.setEpoch(e);
    }

    private void validate(Item i) {
        Assert.notNull(i, "i");
        Objects.requireNonNull(i.getSku());
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokSet(String sku, @FencingEpoch long epoch) {
        Item i = new Item();
        i.setSku(sku);
        i.setEpoch(epoch);
        log.debug("{}", i);
        int n = named.update(BY_NAME, src(i));
        events.publish(i);
        done.add(i);
        return n;
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokOverwrite(String sku, @FencingEpoch long epoch) {
        Item i = new Item(sku, 0);
        i.setEpoch(epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokBuilder(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(Item.builder().sku(sku).epoch(epoch).build()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokBuilderVar(String sku, boolean flag, @FencingEpoch long epoch) {
        var b = Item.builder();
        b.epoch(epoch);
        if (flag) b.sku(sku);
        return named.update(BY_NAME, src(b.build()));
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokToBuilder(String sku, @FencingEpoch long epoch) {
        Item i = new Item(sku, 0);
        return named.update(BY_NAME, src(i.toBuilder().epoch(epoch).build()));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object lombokToBuilderOld(String sku, @FencingEpoch long epoch) {
        Item i = new Item(sku, 0);
        Item j = i.toBuilder().epoch(epoch).build();
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object wither(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Val(sku, 0).withEpoch(epoch)));
    }

    // expect: none
    @FencedWrite("inventory")
    Object witherOther(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(new Val(sku, epoch).withSku("b")));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object witherDropped(String sku, @FencingEpoch long epoch) {
        Val v = new Val(sku, 0);
        v.withEpoch(epoch);
        return named.update(BY_NAME, src(v));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object witherOld(String sku, @FencingEpoch long epoch) {
        Val v = new Val(sku, 0);
        Val w = v.withEpoch(epoch);
        return named.update(BY_NAME, src(v));
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokOptional(String sku, @FencingEpoch long epoch) {
        Item p = new Item();
        p.setEpoch(epoch);
        Optional.ofNullable(sku).ifPresent(p::setSku);
        return named.update(BY_NAME, src(p));
    }

    // expect: none
    @FencedWrite("inventory")
    Object lombokEquals(String sku, @FencingEpoch long epoch) {
        Item p = new Item(sku, epoch);
        if (p.equals(done.get(0)) || done.contains(p)) return 0;
        return named.update(BY_NAME, src(p));
    }

    // expect: none
    @FencedWrite("inventory")
    Object mapPerItem(@FencingEpoch long epoch) {
        for (String s : skus) {
            Item i = new Item(s, epoch);
            if (named.update(BY_NAME, src(i)) == 0) return 0;
            done.add(i);
            events.publish(i);
        }
        return 1;
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchBeans(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                skus.stream()
                        .map(s -> new Item(s, epoch))
                        .map(BeanPropertySqlParameterSource::new)
                        .toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchBeansHelper(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME,
                skus.stream().map(s -> new Item(s, epoch)).map(this::src).toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchBeansRead(@FencingEpoch long epoch) {
        List<Item> l = skus.stream().map(s -> new Item(s, epoch)).toList();
        List<String> k = l.stream().map(Item::getSku).toList();
        if (l.stream().anyMatch(i -> i.getSku() == null)) return 0;
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: none
    @FencedWrite("inventory")
    Object batchBeansSetter(@FencingEpoch long epoch) {
        List<Item> l = skus.stream().map(s -> new Item(s, epoch)).toList();
        return jdbc.batchUpdate(DELETE, l, 10, (p, i) -> {
            p.setString(1, i.getSku());
            p.setLong(2, i.getEpoch());
        });
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object batchOneStamped(@FencingEpoch long epoch) {
        List<Item> l = skus.stream().map(s -> new Item(s, 0)).toList();
        l.get(0).setEpoch(epoch);
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object unmarkedRef(@FencingEpoch long epoch) {
        return named.batchUpdate(
                BY_NAME, done.stream().map(BeanPropertySqlParameterSource::new).toArray(SqlParameterSource[]::new));
    }

    // expect: none
    @FencedWrite("inventory")
    Object loaded(String sku, @FencingEpoch long epoch) {
        Item i = load(sku);
        i.setEpoch(epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object loadedOrNew(String sku, @FencingEpoch long epoch) {
        Item i = load(sku);
        if (i == null) i = new Item();
        i.setEpoch(epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object orElseGet(String sku, @FencingEpoch long epoch) {
        Item i = Optional.ofNullable(load(sku)).orElseGet(Item::new);
        i.setEpoch(epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object orElseNew(String sku, @FencingEpoch long epoch) {
        Item i = Optional.ofNullable(load(sku)).orElse(new Item());
        i.setEpoch(epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object loadedOrStamped(String sku, @FencingEpoch long epoch) {
        Item i = load(sku);
        if (i == null) i = new Item(sku, epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object loadedInTry(String sku, @FencingEpoch long epoch) {
        Item i = load(sku);
        try {
            i.setEpoch(epoch);
            return named.update(BY_NAME, src(i));
        } finally {
            log.debug("x");
        }
    }

    // expect: none
    @FencedWrite("inventory")
    Object loadedStampedByHelper(String sku, @FencingEpoch long epoch) {
        Item i = load(sku);
        stamp(i, epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object stampedByHelper(@FencingEpoch long epoch) {
        Item i = new Item();
        stamp(i, epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object validated(String sku, @FencingEpoch long epoch) {
        Item i = new Item(sku, epoch);
        validate(i);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object copied(@FencingEpoch long epoch) {
        Item i = new Item();
        org.springframework.beans.BeanUtils.copyProperties(current, i);
        i.setEpoch(epoch);
        return named.update(BY_NAME, src(i));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object copiedLate(@FencingEpoch long epoch) {
        Item i = new Item();
        i.setEpoch(epoch);
        org.springframework.beans.BeanUtils.copyProperties(current, i);
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object eachLoaded(@FencingEpoch long epoch) {
        for (Item i : done) {
            i.setEpoch(epoch);
            if (named.update(BY_NAME, src(i)) == 0) return 0;
        }
        return 1;
    }

    // expect: none
    @FencedWrite("inventory")
    Object emptyUtil(@FencingEpoch long epoch) {
        List<Item> l = skus.stream().map(s -> new Item(s, epoch)).toList();
        if (org.springframework.util.CollectionUtils.isEmpty(l)) return 0;
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: none
    @FencedWrite("inventory")
    Object txReturnsItem(String sku, @FencingEpoch long epoch) {
        Item i = new Item(sku, epoch);
        tx.execute(s -> {
            if (named.update(BY_NAME, src(i)) == 0) throw new IllegalStateException();
            return i;
        });
        return named.update(BY_NAME, src(i));
    }

    // expect: none
    @FencedWrite("inventory")
    Object json(String sku, @FencingEpoch long epoch) {
        Item i = new Item(sku, epoch);
        String j = String.valueOf(i) + i.hashCode();
        return named.update(BY_NAME, src(i));
    }
}
