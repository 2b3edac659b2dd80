package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.Edit;
import dev.fencing.finding.Finding;
import dev.fencing.report.ReportedFinding;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Findings about JPQL and XML mappers use the user's notation, and leave all other words as they are. */
class WordingRunTest extends CheckedFolder {

    @Test
    void anEntityNameThatIsAnEnglishWordIsReplacedOnlyWhereItNamesTheTable() throws IOException {
        Finding finding = jpql("Condition", "inventory", "delete from Condition c where c.id = 1");

        assertThat(finding.table()).contains("inventory");
        assertThat(finding.message())
                .isEqualTo("This DELETE from inventory is not fenced because its condition does not compare"
                        + " writerEpoch with the claim's epoch.");
    }

    @Test
    void aCorrectedQueryKeepsLiteralsAndParametersThatResembleTheEpochAttribute() throws IOException {
        Finding finding =
                jpql("Stock", "inventory", "delete from Stock s where s.a = 'writerepoch' and s.b = :writerepoch");

        assertThat(finding.remedy())
                .contains("delete from Stock s where s.a = 'writerepoch' and s.b = :writerepoch"
                        + " AND s.writerEpoch < :epoch");
        assertThat(finding.edits()).extracting(Edit::text).containsExactly(" AND s.writerEpoch < :epoch");
    }

    @Test
    void adviceToPermitAnEntitysTableNamesTheTable() throws IOException {
        write("src/Line.java", """
                import jakarta.persistence.*;
                @Entity @org.hibernate.annotations.Immutable @Table(name = "report_line") class Line {}
                """);

        Finding finding = jpql("Stock", "report_line", "delete from Stock s where s.writerEpoch < :epoch");

        assertThat(finding.message())
                .isEqualTo("This DELETE writes inventory, which the method's @FencedWrite does not name.");
        assertThat(finding.remedy()).contains("Add \"inventory\" to the @FencedWrite of the method.");
    }

    @Test
    void anEmbeddedEpochAttributeIsQuotedWithItsPath() throws IOException {
        write("src/Stock.java", """
                import jakarta.persistence.*;
                @Embeddable class Audit { @Column(name = "writer_epoch") long writerEpoch; }
                @Entity @org.hibernate.annotations.Immutable @Table(name = "inventory")
                class Stock { @Embedded Audit audit; }
                """);

        Finding finding = query(
                "inventory",
                "update Stock s set s.audit.writerEpoch = s.audit.writerEpoch + 1 where s.audit.writerEpoch < :epoch");

        assertThat(finding.message()).contains("it sets audit.writerEpoch to s.audit.writerEpoch + 1,");
        assertThat(finding.remedy())
                .contains("update Stock s set s.audit.writerEpoch = :epoch where s.audit.writerEpoch < :epoch");
    }

    @Test
    void aCorrectedMapperStatementIsValidXml() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m">
                  <delete id="a">DELETE FROM inventory WHERE a&lt;1 AND b &lt;> 2 AND c = 'R&amp;D'</delete>
                </mapper>
                """);

        assertThat(remedies(config()))
                .containsExactly("DELETE FROM inventory WHERE a&lt;1 AND b &lt;> 2 AND c = 'R&amp;D'"
                        + " AND writer_epoch &lt; #{epoch}");
    }

    @Test
    void aConditionThatAFixSuggestsForAMapperIsEscaped() throws IOException {
        write("db/m.xml", """
                <mapper namespace="m"><update id="a">UPDATE jobs SET status = 'claimed' WHERE id = #{id}</update></mapper>
                """);

        assertThat(only(config().withTables("inventory", "jobs")).remedy().orElseThrow())
                .contains(" &lt; CURRENT_TIMESTAMP");
    }

    @Test
    void anIbatisMessageQuotesParametersInIbatisSyntaxAndKeepsLiterals() throws IOException {
        write("db/m.xml", """
                <sqlMap namespace="m">
                  <delete id="a">DELETE FROM inventory WHERE writer_epoch &lt; #a# + length('##{b}')</delete>
                </sqlMap>
                """);

        Finding finding = only(config());

        assertThat(finding.message()).contains("it compares writer_epoch with #a# + length('#{b}'),");
        assertThat(finding.remedy()).contains("Bind the claim's token: writer_epoch &lt; #epoch#");
    }

    @Test
    void instructionsForAMapperUseAMapperParameter() throws IOException {
        // The statement is too long to be shown in corrected form.
        write("db/m.xml", """
                <mapper namespace="m">
                  <update id="a">UPDATE inventory SET note = '%s' WHERE sku = #{sku}</update>
                </mapper>
                """.formatted("x".repeat(2_000)));

        assertThat(only(config()).remedy()).contains("Add to its condition: writer_epoch &lt; #{epoch}");
    }

    @Test
    void aFixIsEscapedInAScriptAnnotationButNotInAPlainOne() throws IOException {
        write("src/StockMapper.java", """
                import dev.fencing.annotations.*;
                import org.apache.ibatis.annotations.*;
                interface StockMapper {
                    @FencedWrite("inventory") @Delete("<script>DELETE FROM inventory WHERE sku = 1</script>")
                    int script(@Param("epoch") @FencingEpoch long epoch);
                    @FencedWrite("inventory") @Delete("DELETE FROM inventory WHERE sku = 1")
                    int plain(@Param("epoch") @FencingEpoch long epoch);
                }
                """);

        assertThat(remedies(sources()))
                .containsExactly(
                        "Outside any <if> or <choose>, add to its condition: AND writer_epoch &lt; #{epoch}.",
                        "DELETE FROM inventory WHERE sku = 1 AND writer_epoch < #{epoch}");
    }

    @Test
    void aFixForAQueryBuilderNamesTheValueThatIsNotTheEpoch() throws IOException {
        write("src/Stocks.java", """
                import dev.fencing.annotations.*;
                class Stocks {
                    org.jooq.DSLContext dsl;
                    @FencedWrite("inventory") int delete(long version, @FencingEpoch long epoch) {
                        return dsl.deleteFrom(INVENTORY).where(INVENTORY.WRITER_EPOCH.lt(version)).execute();
                    }
                }
                """);

        assertThat(remedies(sources())).containsExactly("Replace version with epoch wherever it stands for the epoch.");
    }

    @Test
    void aMessageAboutAClaimEntityNamesItsTableAndItsAttributes() throws IOException {
        write("src/Claim.java", """
                import jakarta.persistence.*;
                @Entity @org.hibernate.annotations.Immutable @Table(name = "jobs")
                class Claim {
                    String status;
                    @Column(name = "lease_epoch") long leaseEpoch;
                }
                """);
        write("src/Claims.java", """
                class Claims {
                    jakarta.persistence.EntityManager em;
                    int claim() {
                        return em.createQuery("update Claim c set c.status = 'running', c.leaseEpoch = 1").executeUpdate();
                    }
                }
                """);

        Finding finding = only(sources().withTables("inventory", "jobs"));

        assertThat(finding.message()).startsWith("This claim of jobs is not fenced because it sets leaseEpoch to 1,");
        assertThat(finding.remedy().orElseThrow()).contains("leaseEpoch = leaseEpoch + 1");
    }

    private Finding jpql(String entity, String permitted, String query) throws IOException {
        write("src/" + entity + ".java", """
                import jakarta.persistence.*;
                @Entity @org.hibernate.annotations.Immutable @Table(name = "inventory")
                class %s { @Column(name = "writer_epoch") long writerEpoch; }
                """.formatted(entity));
        return query(permitted, query);
    }

    private Finding query(String permitted, String query) throws IOException {
        write("db/V1__create.sql", "CREATE TABLE inventory (sku INT, writer_epoch BIGINT NOT NULL DEFAULT 0);\n");
        write("src/Stocks.java", """
                import dev.fencing.annotations.*;
                class Stocks {
                    jakarta.persistence.EntityManager em;
                    @FencedWrite("%s") int write(@FencingEpoch long epoch) {
                        return em.createQuery("%s").setParameter("epoch", epoch).executeUpdate();
                    }
                }
                """.formatted(permitted, query));
        return only(both().withTables("inventory,report_line", ""));
    }

    private static Finding only(TestConfig config) {
        List<Finding> findings =
                config.check().findings().stream().map(ReportedFinding::finding).toList();
        assertThat(findings).hasSize(1);
        return findings.get(0);
    }
}
