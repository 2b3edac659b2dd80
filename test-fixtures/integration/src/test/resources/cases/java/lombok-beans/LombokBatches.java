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
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** Lombok beans from elsewhere that receive the epoch before they are bound. */
class LombokBatches {
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    NamedParameterJdbcTemplate named;
    List<Item> done;
    Item current;

    @Data
    @NoArgsConstructor
    @AllArgsConstructor
    @Builder(toBuilder = true)
    static class Item {
        private String sku;
        private long epoch;
    }

    int byBean(@ExecutesSql String sql, Object bean) {
        return named.update(sql, new BeanPropertySqlParameterSource(bean));
    }

    <T> int[] byBeans(@ExecutesSql String sql, List<T> beans) {
        return named.batchUpdate(
                sql, beans.stream().map(BeanPropertySqlParameterSource::new).toArray(SqlParameterSource[]::new));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object unmarkedThroughObject(@FencingEpoch long epoch) {
        return byBean(BY_NAME, current);
    }

    // expect: none
    @FencedWrite("inventory")
    Object copyOfGiven(@FencingEpoch long epoch) {
        return byBean(BY_NAME, current.toBuilder().epoch(epoch).build());
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object copyOfGivenWithoutEpoch(String sku, @FencingEpoch long epoch) {
        return byBean(BY_NAME, current.toBuilder().sku(sku).build());
    }

    // expect: none
    @FencedWrite("inventory")
    Object stampedByForEach(@FencingEpoch long epoch) {
        List<Item> l = done;
        l.forEach(i -> i.setEpoch(epoch));
        return byBeans(BY_NAME, l);
    }

    // expect: none
    @FencedWrite("inventory")
    Object stampedByLoop(String sku, @FencingEpoch long epoch) {
        List<Item> l = done;
        for (Item i : l) {
            i.setSku(sku);
            i.setEpoch(epoch);
        }
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object stampedThenExtended(@FencingEpoch long epoch) {
        List<Item> l = done;
        l.forEach(i -> i.setEpoch(epoch));
        l.add(current);
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object stampedSometimes(boolean flag, @FencingEpoch long epoch) {
        List<Item> l = done;
        if (flag) l.forEach(i -> i.setEpoch(epoch));
        return named.batchUpdate(BY_NAME, SqlParameterSourceUtils.createBatch(l));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object stampedThenReset(@FencingEpoch long epoch) {
        List<Item> l = done;
        l.forEach(i -> i.setEpoch(epoch));
        l.forEach(i -> i.setEpoch(0));
        return byBeans(BY_NAME, l);
    }
}
