package dev.fencing.sqlrules.parse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableNamePrefilterTest {

    private final TableNamePrefilter prefilter =
            TableNamePrefilter.forNames(Set.of("inventory", "größe", "order line"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "inventory",
                "DELETE FROM app.\"Inventory\";",
                "DELETE FROM GRÖßE",
                "DELETE FROM [Order Line]",
                "DELETE FROM :target",
                "DELETE FROM ${prefix}stock",
                "EXECUTE statement",
                "-- fencing:allow stock because it is empty"
            })
    void acceptsTextThatMayAffectADeclaredTable(String sql) {
        assertThat(prefilter.mayBeRelevant(sql)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "DELETE FROM inventory_log", "DELETE FROM old_inventory", "UPDATE stock SET n = :n"})
    void rejectsOtherText(String sql) {
        assertThat(prefilter.mayBeRelevant(sql)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE stock SET n=#{n} WHERE id = #{row.id}",
                "INSERT INTO stock VALUES (#{id,jdbcType=BIGINT},#{n})"
            })
    void aBoundValueOfMyBatisNamesNoTable(String sql) {
        assertThat(prefilter.mayBeRelevant(sql, true)).isFalse();
        assertThat(prefilter.mayBeRelevant(sql, false)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE stock SET n = #{n} ${rest}",
                "DELETE FROM #{table}",
                "DELETE FROM stock_#{n}",
                "DELETE FROM app.#{table}",
                "DELETE FROM `#{table}`",
                "UPDATE IGNORE #{n}_stock SET n = 0",
                "UPDATE stock SET n = #{${name}}",
                "UPDATE stock SET n = #{n",
                "#{statement}"
            })
    void otherPlaceholdersOfMyBatisMayNameOne(String sql) {
        assertThat(prefilter.mayBeRelevant(sql, true)).isTrue();
    }
}
