package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.report.Report;
import dev.fencing.run.config.TestConfig;
import dev.fencing.run.migration.MigratedProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transaction fences and non-job writers, from their declarations to the report. */
class DeclaredWritersTest {

    @TempDir
    Path folder;

    @Test
    void mapperFilesFollowTheirInterface() throws IOException {
        write("java/Stock.java", """
                import dev.fencing.annotations.*;
                interface Stock {
                    @NonJobWriter(tables = "inventory", reason = "the form") void edit();
                    @FencedWrite int locked(long job, @FencingEpoch long epoch);
                    @FencedWrite int weak(long job, @FencingEpoch long epoch);
                }
                """);
        write("resources/Stock.xml", """
                <mapper namespace="Stock">
                  <update id="edit">UPDATE inventory SET quantity = 0</update>
                  <delete id="locked">DELETE FROM ledger WHERE EXISTS (%1$s FOR SHARE)</delete>
                  <delete id="weak">DELETE FROM ledger WHERE EXISTS (%1$s FOR KEY SHARE)</delete>
                </mapper>
                """.formatted("SELECT 1 FROM jobs WHERE id = #{job} AND lease_epoch = #{epoch}"));

        Report report = config().check();

        assertThat(sites(report))
                .containsExactlyInAnyOrder(
                        "inventory ALLOWED Not a job: the form", "ledger FENCED ", "ledger VIOLATING UnfencedWrite");
        assertThat(report.findings())
                .singleElement()
                .satisfies(each -> assertThat(each.finding().message()).contains("FOR KEY SHARE"));
    }

    @Test
    void aNonJobWriterMaySaveOnlyEntitiesWithoutAnEpoch() throws IOException {
        write("java/Admin.java", """
                import dev.fencing.annotations.*;
                import jakarta.persistence.Entity;
                import jakarta.persistence.EntityManager;
                import jakarta.persistence.Table;
                @Entity @Table(name = "inventory") class Item { int quantity; long writerEpoch; }
                @Entity @Table(name = "ledger") class Account { int total; }
                @NonJobWriter(tables = {"inventory", "ledger"}, reason = "the form")
                class Admin {
                    void edit(EntityManager entities, Item item, Account account) {
                        entities.merge(account);
                        entities.createQuery("update Item i set i.quantity = 0").executeUpdate();
                        entities.merge(item);
                        entities.createQuery("update Item i set i.writerEpoch = 0").executeUpdate();
                    }
                }
                """);

        assertThat(sites(config().check()))
                .containsExactlyInAnyOrder(
                        "inventory VIOLATING MutableFencedEntity",
                        "ledger ALLOWED Not a job: the form",
                        "inventory ALLOWED Not a job: the form",
                        "inventory VIOLATING UnfencedWrite",
                        "inventory VIOLATING UnfencedWrite");
    }

    @Test
    void declarationsMustAgreeOnTheFence() throws IOException {
        write("java/Ledger.java", "@dev.fencing.annotations.FencedTable class Ledger {}");

        assertThatThrownBy(() -> config().check()).hasMessageContaining("the fence TRANSACTION and once with EPOCH");
    }

    @Test
    void guardsKeepTheCaseOfNamesThatAnAnnotationQuotes() throws IOException {
        write(
                "java/Item.java",
                "@dev.fencing.annotations.FencedTable(value = \"Shop.`Item`\", epochColumn = \"`Epoch`\") class Item {}");

        assertThat(MigratedProject.guards(config().withDialect("postgresql")).install())
                .contains("ON \"shop\".\"Item\"", "NEW.\"Epoch\"");
    }

    private TestConfig config() {
        return TestConfig.in(folder)
                .withTables("inventory,ledger:-:TRANSACTION", "jobs")
                .withMigrations("src");
    }

    private static List<String> sites(Report report) {
        return report.sites().stream()
                .map(each -> each.site().table() + " " + each.site().status() + " "
                        + each.site().note())
                .toList();
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve("src/main").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
