package demo;

import dev.fencing.annotations.*;
import java.util.*;
import java.util.function.Consumer;
import org.springframework.jdbc.core.namedparam.*;

/** Conditions, keys and constructors that must not be taken at face value. */
class UnknownParts {
    private static final String DELETE = "DELETE FROM inventory WHERE writer_epoch < :epoch";
    NamedParameterJdbcTemplate named;
    Consumer<Object> unknown;

    static class Source extends MapSqlParameterSource {}

    record Job(@FencingEpoch long epoch) {}

    static class Row {
        long epoch;

        Row() {}

        Row(long epoch, String... tags) {
            this.epoch = epoch + 1;
        }

        public long getEpoch() {
            return epoch;
        }
    }

    // expect: UnverifiableSql
    @FencedWrite("inventory")
    int conditionsEscape(@FencingEpoch long epoch) {
        String[] conditions = {"quantity = 0", "writer_epoch < :epoch"};
        unknown.accept(conditions);
        return named.update("DELETE FROM inventory WHERE " + String.join(" AND ", conditions), Map.of("epoch", epoch));
    }

    // expect: UnverifiableEpoch
    @FencedWrite("inventory")
    int computedKey(String key, @FencingEpoch long epoch) {
        return named.update(DELETE, new Source().addValue("epoch", epoch).addValue(key, 7));
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int variadicConstructor(@FencingEpoch long epoch) {
        return named.update(DELETE, new BeanPropertySqlParameterSource(new Row(epoch)));
    }

    // expect: UnfencedWrite
    void joinerEscapes() {
        StringJoiner sql = new StringJoiner(", ", "DELETE FROM inventory WHERE sku IN (", ")");
        sql.add("'a'");
        unknown.accept(sql);
    }

    // expect: EpochNotFromClaim
    @FencedWrite("inventory")
    int copiedUnlessNull(Job job) {
        Row row = new Row();
        if (job != null) {
            row.epoch = job.epoch();
        }
        return named.update(DELETE, new BeanPropertySqlParameterSource(row));
    }
}
