package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.Report;
import dev.fencing.report.WriteStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MapperRunTest extends CheckedFolder {

    @Test
    void conditionalSqlIsCheckedInTheVariantsThatHaveIt() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <insert id="insertSelective">INSERT INTO inventory
                    <trim prefix="(" suffix=")" suffixOverrides=",">
                      <if test="sku != null">sku,</if><if test="quantity != null">quantity,</if>writer_epoch</trim>
                    <trim prefix="VALUES (" suffix=")" suffixOverrides=",">
                      <if test="sku != null">#{sku},</if><if test="quantity != null">#{quantity},</if>#{epoch}</trim>
                  </insert>
                  <update id="updateSelective">UPDATE inventory
                    <set><if test="quantity != null">quantity = #{quantity},</if>writer_epoch = #{epoch}</set>
                    WHERE sku = #{sku}</update>
                </mapper>
                """);

        assertThat(findings(config()))
                .containsExactly("db/m.xml:2:32 UnfencedInsert", "db/m.xml:8:32 MissingEpochPredicate");
    }

    @Test
    void fixUsesTheMappersOwnSyntax() throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("src/Stock.java", """
                import jakarta.persistence.*;
                @Entity @org.hibernate.annotations.Immutable @Table(name = "inventory")
                class Stock { @Column(name = "writer_epoch") long writerEpoch; }
                """);
        write("src/Stocks.java", """
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                import jakarta.persistence.EntityManager;
                import org.jooq.DSLContext;
                class Stocks {
                    EntityManager em;
                    DSLContext dsl;
                    @FencedWrite("inventory") int query(@FencingEpoch long epoch) {
                        return em.createQuery("delete from Stock s where s.id = 1").executeUpdate();
                    }
                    @FencedWrite("inventory") int built(@FencingEpoch long epoch) {
                        return dsl.update(INVENTORY).set(INVENTORY.QUANTITY, 0).where(INVENTORY.ID.eq(1)).execute();
                    }
                    @FencedWrite("inventory") int criteria(@FencingEpoch long epoch) {
                        var delete = em.getCriteriaBuilder().createCriteriaDelete(Stock.class);
                        return em.createQuery(delete).executeUpdate();
                    }
                }
                """);

        assertThat(both().check().findings())
                .extracting(found -> found.finding().remedy().orElse(""))
                .containsExactly(
                        "delete from Stock s where s.id = 1 AND s.writerEpoch < :epoch",
                        "Add .set(INVENTORY.WRITER_EPOCH, epoch) and .and(INVENTORY.WRITER_EPOCH.lt(epoch)).",
                        "Add where(builder.lessThan(root.get(\"writerEpoch\"), epoch)).");
    }

    @Test
    void aPredicateThatMayBeMissingFromAMapperProvesNothing() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <delete id="some">DELETE FROM inventory
                    <where><if test="epoch != null">writer_epoch &lt; #{epoch}</if></where>
                  </delete>
                  <delete id="always">DELETE FROM inventory
                    WHERE writer_epoch &lt; #{epoch} <if test="sku != null">AND sku = #{sku}</if>
                  </delete>
                  <delete id="brings-an-or">DELETE FROM inventory
                    WHERE writer_epoch &lt; #{epoch} <if test="sku != null">OR sku = #{sku}</if>
                  </delete>
                  <!-- fencing:allow inventory because the shop is closed -->
                  <delete id="allowed">DELETE FROM inventory <where><if test="x">sku = 1</if></where></delete>
                </mapper>
                """);

        assertThat(findings(config()))
                .containsExactly("db/m.xml:2:21 MissingEpochPredicate", "db/m.xml:8:29 MissingEpochPredicate");
    }

    @Test
    void aVoidMapperMethodLosesTheUpdateCount() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.StockMapper">
                  <delete id="drop">DELETE FROM inventory WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}</delete>
                  <delete id="count">DELETE FROM inventory WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}</delete>
                  <insert id="add">INSERT INTO inventory (sku, writer_epoch) VALUES (#{sku}, #{epoch})</insert>
                </mapper>
                """);
        write("src/StockMapper.java", """
                package shop;
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                interface StockMapper {
                    @FencedWrite("inventory") void drop(String sku, @FencingEpoch long epoch);
                    @FencedWrite("inventory") int count(String sku, @FencingEpoch long epoch);
                    @FencedWrite("inventory") void add(String sku, @FencingEpoch long epoch);
                }
                """);

        assertThat(findings(both()))
                .containsExactly("db/m.xml:4:20 UnfencedInsert", "src/StockMapper.java:5:5 FencedResultIgnored");
    }

    @Test
    void annotationsOnTheInterfaceApplyToItsStatements() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.StockMapper">
                  <update id="fenced">UPDATE inventory SET writer_epoch = #{epoch} WHERE writer_epoch &lt; #{epoch}</update>
                  <update id="other">UPDATE inventory SET writer_epoch = #{version} WHERE writer_epoch &lt; #{version}</update>
                  <update id="unmarked">UPDATE inventory SET writer_epoch = #{epoch} WHERE writer_epoch &lt; #{epoch}</update>
                  <insert id="add">
                    <selectKey keyProperty="sku">DELETE FROM inventory RETURNING sku</selectKey>
                    INSERT INTO product (sku) VALUES (#{sku})
                  </insert>
                </mapper>
                """);
        write("src/StockMapper.java", """
                package shop;
                import dev.fencing.annotations.FencedWrite;
                import dev.fencing.annotations.FencingEpoch;
                interface StockMapper {
                    @FencedWrite("inventory") int fenced(@FencingEpoch long epoch);
                    @FencedWrite("inventory") int other(long version, @FencingEpoch long epoch);
                    int unmarked(@FencingEpoch long epoch);
                    int add(Product product);
                }
                """);

        assertThat(findings(both()))
                .containsExactly(
                        "db/m.xml:3:22 EpochNotFromClaim",
                        "db/m.xml:4:25 UnfencedWrite",
                        "db/m.xml:6:34 UnfencedWrite");
    }

    @Test
    void ibatisFilesAreCheckedAndFixedInIbatisSyntax() throws IOException {
        write("db/Stock.xml", """
                <sqlMap namespace="Stock">
                  <typeAlias alias="stock" type="shop.Stock"/>
                  <update id="fenced">UPDATE inventory SET quantity = #quantity:INTEGER#, writer_epoch = #epoch#
                    WHERE sku = #sku# AND writer_epoch &lt; #epoch#</update>
                  <update id="clear" parameterClass="string">UPDATE inventory SET quantity = 0 WHERE sku = #sku#</update>
                  <statement id="empty">DELETE FROM inventory</statement>
                  <delete id="some">DELETE FROM inventory
                    <dynamic prepend="WHERE"><isNotNull prepend="AND" property="epoch">writer_epoch &lt; #epoch#</isNotNull></dynamic>
                  </delete>
                  <select id="read">SELECT quantity FROM inventory WHERE sku = #sku#</select>
                  <procedure id="count">{call count_stock(#sku#)}</procedure>
                </sqlMap>
                """);

        assertThat(findings(config()))
                .containsExactly(
                        "db/Stock.xml:5:46 MissingEpochPredicate",
                        "db/Stock.xml:6:25 MissingEpochPredicate",
                        "db/Stock.xml:7:21 MissingEpochPredicate");
        assertThat(remedies(config()).get(0))
                .isEqualTo("Outside any dynamic element, add to its SET list: writer_epoch = #epoch#, and to its"
                        + " condition: AND writer_epoch &lt; #epoch#.");
    }

    @Test
    void aMapperWithoutStatementsIsReportedOnce() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.HereMapper"><update id="touch">UPDATE product SET n = 0</update></mapper>
                """);
        write("src/Mappers.java", """
                package shop;
                import com.baomidou.mybatisplus.core.mapper.BaseMapper;
                import org.apache.ibatis.annotations.*;
                @Mapper interface AwayMapper {
                    Stock selectStock(String sku);
                    int countStock();

                    int setQuantity(@Param("sku") String sku, @Param("n") int n);
                    int clear(@Param("sku") String sku);
                }
                @Mapper interface HereMapper { int touch(); }
                @Mapper interface AnnotatedMapper {
                    @Update("UPDATE product SET n = 0") int clear();
                    @UpdateProvider(type = ProductSql.class, method = "set") int set(int n);
                    default int both() { return clear() + set(1); }
                }
                interface PlusMapper extends BaseMapper<Product> { int updateById(Product product); }
                @Mapper interface ReadingMapper { Product findByName(String name); boolean existsByName(String name); }
                interface BaseDao<T> extends BaseMapper<T> { int insertAll(java.util.List<T> all); }
                interface ProductDao extends BaseDao<Product> {}
                @SuppressWarnings("UnverifiableSql") @Mapper interface AuditMapper { int add(String what); }
                """);

        assertThat(findings(both())).containsExactly("src/Mappers.java:8:5 UnverifiableSql");
    }

    @Test
    void aMessageSaysIfOnlySomeVariantsAreWrong() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="a">UPDATE inventory
                    <set><if test="n != null">quantity = #{n}, writer_epoch = #{epoch}</if></set>
                    WHERE writer_epoch &lt; #{epoch}
                  </update>
                  <delete id="b">DELETE FROM inventory
                    <where><if test="epoch != null">writer_epoch &lt; #{epoch}</if></where>
                  </delete>
                  <delete id="c">DELETE FROM inventory</delete>
                </mapper>
                """);

        Report report = config().check();

        assertThat(report.findings())
                .extracting(f -> f.rule().id())
                .containsExactly("MissingEpochPredicate", "MissingEpochPredicate");
        assertThat(report.findings())
                .extracting(f -> f.finding().message().contains("depending on an <if>"))
                .containsExactly(true, false);
        assertThat(report.writes()).isEqualTo(Map.of(WriteStatus.FENCED, 1L, WriteStatus.VIOLATING, 2L));
    }

    @Test
    void fixForDynamicSqlNamesTheAdditionsInsteadOfOneVariant() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="a">UPDATE inventory
                    <set><if test="n != null">quantity = #{n},</if></set>
                    <where><if test="sku != null">sku = #{sku}</if></where>
                  </update>
                  <delete id="b">DELETE FROM inventory WHERE sku IN
                    <foreach collection="list" item="i" open="(" separator="," close=")">#{i}</foreach></delete>
                  <insert id="c">INSERT INTO inventory (sku, quantity)
                    VALUES <foreach collection="list" item="i" separator=",">(#{i.sku}, #{i.n})</foreach></insert>
                  <update id="d">UPDATE jobs SET status = 'done'<if test="n != null">, note = #{n}</if>
                    WHERE id = #{id}</update>
                  <update id="e">UPDATE inventory
                       SET quantity = #{n}
                     WHERE sku = #{sku}</update>
                </mapper>
                """);

        assertThat(remedies(config().withTables("inventory", "jobs")))
                .containsExactly(
                        "Outside any <if> or <choose>, add to its SET list: writer_epoch = #{epoch}, and to its"
                                + " condition: AND writer_epoch &lt; #{epoch}.",
                        "Outside any <if> or <choose>, add to its condition: AND writer_epoch &lt; #{epoch}.",
                        "Outside any <if> or <choose>, add to its columns: writer_epoch, and to each row of its"
                                + " values: #{epoch}.",
                        "Outside any <if> or <choose>, add to its condition: AND lease_epoch = #{epoch}.\n"
                                + "-- If its caller has no claim, add instead: AND (status = 'claimed' AND lease_expires_at &lt; CURRENT_TIMESTAMP)",
                        """
                        UPDATE inventory
                               SET quantity = #{n}, writer_epoch = #{epoch}
                             WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}""");
    }

    @Test
    void fixSuggestsAnnotatingTheMapperMethod() throws IOException {
        write("db/m.xml", """
                <mapper namespace="shop.InventoryMapper">
                  <update id="setQuantity">UPDATE inventory SET quantity = #{n} WHERE sku = #{sku}</update>
                  <update id="clear">UPDATE inventory SET quantity = 0</update>
                  <update id="other">UPDATE inventory SET quantity = 0</update>
                </mapper>
                """);
        write("src/InventoryMapper.java", """
                package shop;
                import dev.fencing.annotations.*;
                import org.apache.ibatis.annotations.*;
                interface InventoryMapper {
                    int setQuantity(@Param("sku") String sku, @Param("n") int n);
                    int clear(@Param("epoch") @FencingEpoch long epoch);
                    @FencedWrite("report_line") int other(@Param("epoch") @FencingEpoch long epoch);
                    @Delete("DELETE FROM inventory") int empty();
                }
                """);

        List<String> remedies = remedies(both().withTables("inventory,report_line", ""));

        assertThat(remedies.get(0))
                .endsWith("\nUPDATE inventory SET quantity = #{n}, writer_epoch = #{epoch}"
                        + " WHERE sku = #{sku} AND writer_epoch &lt; #{epoch}");
        assertThat(remedies)
                .extracting(remedy -> remedy.lines().findFirst().orElse(""))
                .containsExactly(
                        "Annotate InventoryMapper.setQuantity with @FencedWrite(\"inventory\"), and add the parameter"
                                + " @Param(\"epoch\") @FencingEpoch long epoch.",
                        "Annotate InventoryMapper.clear with @FencedWrite(\"inventory\").",
                        "Add \"inventory\" to the @FencedWrite of InventoryMapper.other.",
                        "Annotate InventoryMapper.empty with @FencedWrite(\"inventory\"), and add the parameter"
                                + " @Param(\"epoch\") @FencingEpoch long epoch.");
    }

    @Test
    void fixForAMapperIsEscapedAsXml() throws IOException {
        write("db/StockMapper.xml", """
                <mapper namespace="Stock">
                  <update id="clear">UPDATE inventory SET quantity = 0 WHERE sku = #{sku}</update>
                </mapper>
                """);

        assertThat(config().check().findings())
                .singleElement()
                .satisfies(found -> assertThat(found.finding().remedy())
                        .hasValueSatisfying(remedy -> assertThat(remedy).contains("writer_epoch &lt; ")));
    }
}
