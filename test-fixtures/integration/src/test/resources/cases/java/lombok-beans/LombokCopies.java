package demo;

import dev.fencing.annotations.*;
import java.sql.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;
import lombok.Builder;
import lombok.With;
import org.springframework.jdbc.core.*;
import org.springframework.jdbc.core.namedparam.*;

/** Generated builders and withers of objects from elsewhere. */
class LombokCopies {
    public static final String BY_NAME = "DELETE FROM inventory WHERE sku = :sku AND writer_epoch < :epoch";
    NamedParameterJdbcTemplate named;
    Val value;

    static long now() {
        return System.nanoTime();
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

    @Builder(toBuilder = true)
    record Built(String sku, @FencingEpoch long epoch) {}

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    Object builderReference(String sku, @FencingEpoch long epoch) {
        var b = new Built(sku, epoch).toBuilder();
        Optional.of(now()).ifPresent(b::epoch);
        return named.update(BY_NAME, src(b.build()));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    Object witherOfGiven(String sku, @FencingEpoch long epoch) {
        return named.update(BY_NAME, src(value.withSku(sku)));
    }

    // expect: none
    @FencedWrite("inventory")
    Object witherOfGivenWithEpoch(@FencingEpoch long epoch) {
        return named.update(BY_NAME, src(value.withEpoch(epoch)));
    }
}
