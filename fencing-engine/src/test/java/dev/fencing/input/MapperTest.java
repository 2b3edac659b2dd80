package dev.fencing.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.input.file.Location;
import dev.fencing.input.file.Project;
import dev.fencing.input.mybatis.MapperStatement;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sqlrules.check.UnreadPart;
import dev.fencing.sqlrules.parse.DialectChooser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MapperTest {

    private static final String HEAD = """
            <?xml version="1.0" encoding="UTF-8"?>
            <!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "http://mybatis.org/dtd/mybatis-3-mapper.dtd">
            """;

    @TempDir
    private Path root;

    @Test
    void aStatementKeepsItsSourcePosition() throws IOException {
        String xml = HEAD + """
                <mapper namespace="shop.StockMapper">
                  <update id="clear">
                    UPDATE stock SET n = 0
                    WHERE n &lt; #{epoch, jdbcType=BIGINT} <![CDATA[ AND a < b ]]>
                  </update>
                </mapper>
                """;
        write("a.xml", xml);

        MapperStatement statement = statements().get(0);

        assertThat(statement.method()).isEqualTo("shop.StockMapper.clear");
        SqlText text = statement.variants().get(0).text();
        assertThat(words(text)).isEqualTo("UPDATE stock SET n = 0 WHERE n < #{epoch} AND a < b");
        assertThat(text.sourceOffset(text.text().indexOf("UPDATE"))).isEqualTo(xml.indexOf("UPDATE"));
        assertThat(text.sourceOffset(text.text().indexOf("a < b"))).isEqualTo(xml.indexOf("a < b"));
    }

    @Test
    void dynamicPartsExpandToEveryVariant() throws IOException {
        assertThat(
                        variants(
                                "UPDATE t <set>a = 1, <if test='x'>b = 2,</if></set> <where><if test='y'>AND c = 3</if></where>"))
                .containsExactly(
                        "UPDATE t SET a = 1, b = 2 WHERE c = 3",
                        "UPDATE t SET a = 1, b = 2",
                        "UPDATE t SET a = 1 WHERE c = 3",
                        "UPDATE t SET a = 1");
        assertThat(variants(
                        "DELETE FROM t WHERE <choose><when test='x'>a = 1</when><otherwise>b = 2</otherwise></choose>"))
                .containsExactly("DELETE FROM t WHERE a = 1", "DELETE FROM t WHERE b = 2");
        assertThat(
                        variants(
                                "DELETE FROM t WHERE a IN <foreach collection='l' item='i' open='(' separator=',' close=')'>#{i}</foreach>"))
                .containsExactly("DELETE FROM t WHERE a IN (#{i} , #{i})");
        assertThat(variants("DELETE FROM t <trim prefix='WHERE' prefixOverrides='AND |OR '>or a = 1</trim>"))
                .containsExactly("DELETE FROM t WHERE a = 1");
    }

    @Test
    void anIbatisFileIsReadAsAMapper() throws IOException {
        write("a.xml", """
                <!DOCTYPE sqlMap PUBLIC "-//ibatis.apache.org//DTD SQL Map 2.0//EN" "http://ibatis.apache.org/dtd/sql-map-2.dtd">
                <sqlMap namespace="Stock">
                  <sql id="guard">writer_epoch &lt; #epoch:BIGINT#</sql>
                  <update id="set">
                    UPDATE stock SET n = #n#, hue = '##f00', writer_epoch = #epoch# WHERE <include refid="Stock.guard"/>
                    <dynamic prepend="AND (">
                      <isNotNull prepend="OR" property="sku">sku = #sku#</isNotNull>
                      <isNull prepend="OR" property="sku">sku IS NULL</isNull>
                      )
                    </dynamic>
                  </update>
                  <delete id="some">
                    DELETE FROM $table$
                    <dynamic prepend="WHERE">
                      <iterate prepend="AND" property="skus" open="sku IN (" close=")" conjunction=",">#skus[]#</iterate>
                    </dynamic>
                  </delete>
                </sqlMap>
                """);

        List<MapperStatement> statements = statements();

        assertThat(statements).extracting(MapperStatement::method).containsExactly("Stock.set", "Stock.some");
        assertThat(statements.get(0).variants())
                .extracting(each -> words(each.text()))
                .containsExactly(
                        "UPDATE stock SET n = #{n}, hue = '#f00', writer_epoch = #{epoch} WHERE writer_epoch < #{epoch}"
                                + " AND ( sku = #{sku} )",
                        "UPDATE stock SET n = #{n}, hue = '#f00', writer_epoch = #{epoch} WHERE writer_epoch < #{epoch}"
                                + " AND ( sku IS NULL )");
        assertThat(statements.get(1).variants())
                .extracting(each -> words(each.text()))
                .containsExactly("DELETE FROM ${table} WHERE sku IN ( #{skus[]} , #{skus[]} )");
    }

    @Test
    void partsWithTheSameConditionAppearTogether() throws IOException {
        String columns =
                "<trim prefix='(' suffix=')' suffixOverrides=','><if test='a != null'>a,</if><if test='b'>b,</if></trim>";
        String values =
                "<trim prefix='VALUES (' suffix=')' suffixOverrides=','><if test='a!=null'>1,</if><if test='b'>2,</if></trim>";

        assertThat(variants("INSERT INTO t " + columns + " " + values))
                .containsExactly(
                        "INSERT INTO t ( a,b ) VALUES ( 1,2 )",
                        "INSERT INTO t ( a ) VALUES ( 1 )",
                        "INSERT INTO t ( b ) VALUES ( 2 )",
                        "INSERT INTO t");
    }

    @Test
    void partsWithOppositeConditionsExcludeEachOther() throws IOException {
        assertThat(variants("DELETE FROM t WHERE <if test='a != null'>a = 1</if><if test='a == null'>a IS NULL</if>"))
                .containsExactly("DELETE FROM t WHERE a = 1", "DELETE FROM t WHERE a IS NULL");
        assertThat(variants("DELETE FROM t WHERE a = 1 <if test='!all'>AND b = 2</if><if test='all'>AND c = 3</if>"))
                .containsExactly("DELETE FROM t WHERE a = 1 AND c = 3", "DELETE FROM t WHERE a = 1 AND b = 2");
        assertThat(variants("DELETE FROM t WHERE <if test='x'>a = 1 AND</if>"
                        + " <choose><when test='x'>b = 2</when><otherwise>c = 3</otherwise></choose>"))
                .containsExactly("DELETE FROM t WHERE a = 1 AND b = 2", "DELETE FROM t WHERE c = 3");
    }

    @Test
    void fragmentsAreIncludedWithTheirProperties() throws IOException {
        write("b.xml", "<mapper namespace='b'><sql id='guard'>AND ${alias}.writer_epoch &lt; #{epoch}</sql></mapper>");

        assertThat(
                        variants(
                                "DELETE FROM t x WHERE a = 1 <include refid='b.guard'><property name='alias' value='x'/></include>"))
                .containsExactly("DELETE FROM t x WHERE a = 1 AND x.writer_epoch < #{epoch}");
        assertThat(variants("DELETE FROM t <include refid='gone'/>")).containsExactly("DELETE FROM t \uE000");
    }

    @Test
    void manyChoicesAreEachTriedBothWays() throws IOException {
        String ifs = parts(40);

        assertThat(variants("DELETE FROM t WHERE b = 2 " + ifs + " <if test='e'>AND e = 3</if>"))
                .hasSizeLessThan(200)
                .contains("DELETE FROM t WHERE b = 2")
                .anyMatch(v -> v.contains("a = 1") && !v.contains("e = 3"));
    }

    @Test
    void aSelectNeedsOnlyOneVariant() throws IOException {
        String ifs = parts(40);

        assertThat(variants("SELECT * FROM t WHERE b = 2 " + ifs)).hasSize(1);
        assertThat(variants("${before} FROM t <!-- the last update counts --> WHERE b = 2 " + ifs))
                .hasSize(1);
        assertThat(variants("SELECT * FROM t WHERE b = 2 " + ifs + " <if test='e'>; DELETE FROM t</if>"))
                .hasSizeGreaterThan(2);
        assertThat(variants("<choose><when test='q'>SELECT 1 FROM t</when><otherwise>${sql}</otherwise></choose>"))
                .containsExactly("SELECT 1 FROM t", "${sql}");
    }

    @Test
    void exponentialAndRecursiveFragmentsTerminate() throws IOException {
        StringBuilder fragments = new StringBuilder(
                "<mapper namespace='b'><sql id='f0'>x</sql><sql id='loop'><include refid='loop'/></sql>");
        for (int i = 1; i <= 30; i++) {
            fragments
                    .append("<sql id='f" + i + "'>")
                    .append(("<include refid='f" + (i - 1) + "'/>").repeat(2))
                    .append("</sql>");
        }
        write("b.xml", fragments + "</mapper>");

        assertThat(variants("DELETE FROM t WHERE <include refid='b.f30'/>")).hasSize(1);
        assertThat(variants("DELETE FROM t WHERE <include refid='b.loop'/>")).hasSize(1);
        assertThat(variants("DELETE FROM t WHERE " + parts(5_000))).hasSize(1);
    }

    @Test
    void aCommentBeforeAStatementPrecedesItsSql() throws IOException {
        String xml =
                "<mapper namespace='a'><!-- fencing:allow stock because of a repair -->\n<delete id='d'>DELETE FROM stock</delete></mapper>";
        write("a.xml", xml);

        SqlText text = statements().get(0).variants().get(0).text();

        assertThat(text.text())
                .startsWith("/* fencing:allow stock because of a repair")
                .contains("*/\nDELETE");
        assertThat(text.sourceOffset(text.text().indexOf("fencing"))).isEqualTo(xml.indexOf("fencing"));
    }

    @Test
    void aMalformedMapperIsReportedAtTheError() throws IOException {
        write("a.xml", "<mapper namespace='a'>\n<update></mapper>");

        assertThat(read().unread()).extracting(UnreadPart::path).containsExactly("a.xml");
    }

    /** Returns MyBatis XML with {@code count} dynamic elements, each with a different condition. */
    private static String parts(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> "<if test='x" + i + "'>AND a = 1</if>")
                .collect(Collectors.joining());
    }

    private List<String> variants(String body) throws IOException {
        write("a.xml", HEAD + "<mapper namespace='a'><update id='u'>" + body + "</update></mapper>");
        return statements().stream()
                .filter(s -> s.method().equals("a.u"))
                .flatMap(s -> s.variants().stream())
                .map(SqlSource::text)
                .map(MapperTest::words)
                .toList();
    }

    private static String words(SqlText text) {
        return text.text().strip().replaceAll("\\s+", " ");
    }

    private List<MapperStatement> statements() {
        Inputs inputs = read();
        assertThat(inputs.unread()).isEmpty();
        return inputs.statements();
    }

    private Inputs read() {
        return InputReader.read(
                List.of(new Location(root, true)),
                Project.none(root),
                root,
                StandardCharsets.UTF_8,
                (path, text) -> () -> "auto");
    }

    private void write(String path, String text) throws IOException {
        Files.writeString(root.resolve(path), text);
    }

    @Test
    void aFragmentCanBeInAnotherModule(@TempDir Path build) throws IOException {
        Path other = Files.createDirectory(build.resolve("other"));
        Files.writeString(other.resolve("A.xml"), "<mapper namespace='A'><sql id='t'>stock</sql></mapper>");
        Path own = Files.writeString(
                build.resolve("B.xml"),
                "<mapper namespace='B'><delete id='d'>DELETE FROM <include refid='A.t'/></delete></mapper>");
        Project project = new Project(build, List.of(), List.of(), List.of(other), Map.of(), List.of());

        Inputs inputs = InputReader.read(
                List.of(new Location(own, true)),
                project,
                build,
                StandardCharsets.UTF_8,
                new DialectByPath(new DialectChooser("auto", List.of())));

        assertThat(inputs.statements().get(0).variants())
                .extracting(source -> source.text().text())
                .containsExactly("DELETE FROM stock");
    }
}
