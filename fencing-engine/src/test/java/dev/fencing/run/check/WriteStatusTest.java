package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.WriteStatus;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.config.ModuleConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteStatusTest extends CheckedFolder {

    @ParameterizedTest
    @CsvSource({"schema.sql, upgrade.sql", "V1__create.sql, V2__fence.sql", "schema.sql, V2__fence.sql"})
    void noWriteIsFencedUntilTheEpochColumnExists(String create, String alter) throws IOException {
        write("db/" + create, "CREATE TABLE IF NOT EXISTS inventory (sku INT, quantity INT);");
        write("db/data.sql", "INSERT INTO inventory (sku) VALUES (1);\n" + FENCED);
        assertThat(config().check().writes()).isEqualTo(Map.of(WriteStatus.UNVERIFIED, 2L));

        write("db/" + alter, "ALTER TABLE inventory ADD writer_epoch BIGINT NOT NULL DEFAULT 0;");
        assertThat(config().check().writes()).isEqualTo(Map.of(WriteStatus.FENCED, 2L));
    }

    @Test
    void migrationsBeforeTheEpochColumnHaveNoFencedWrites() throws IOException {
        write(
                "db/V1__create.sql",
                "CREATE TABLE inventory (sku INT, quantity INT);\nINSERT INTO inventory (sku) VALUES (1);\n" + STALE);
        write("db/V2__fence.sql", "ALTER TABLE inventory ADD writer_epoch BIGINT NOT NULL DEFAULT 0;");

        assertThat(config().check().writes()).isEqualTo(Map.of(WriteStatus.OLD, 2L));
    }

    @Test
    void aWriteIsBaselinedAlsoWhenItsFindingIsAtAConstant() throws IOException {
        String source = """
    import dev.fencing.annotations.*;
    class Stock {
      private static final String CLEAR = "DELETE FROM inventory";
      org.springframework.jdbc.core.JdbcTemplate jdbc;
      @FencedWrite int clear(@FencingEpoch long epoch) { return jdbc.update(CLEAR); }
    """;
        write("src/Stock.java", source + "}");
        BaselineRun.write(List.of(ModuleConfig.alone(sources().build())), line -> {});
        write(
                "src/Stock.java",
                source
                        + "@FencedWrite int zero(@FencingEpoch long e) { return jdbc.update(\"UPDATE inventory SET n = 0\"); } }");

        assertThat(sources().check().writes()).isEqualTo(Map.of(WriteStatus.BASELINED, 1L, WriteStatus.VIOLATING, 1L));
    }

    @Test
    void aPropertiesFileIsNotAMapper() throws IOException {
        write("db/application.properties", "cleanup=DELETE FROM inventory WHERE sku = 1");

        assertThat(config().check().coverage().scanned()).isEqualTo("1 other file");
    }

    @Test
    void ormWritesAreListedWithTheirOwnKindsAndAllowances() throws IOException {
        write("src/Shop.java", """
                import dev.fencing.annotations.*;
                import jakarta.persistence.*;
                @Entity @Table(name = "inventory") class Item { @Id long id; }
                interface Items extends org.springframework.data.repository.CrudRepository<Item, Long> {}
                @Entity class Shelf {
                  @UnfencedWriteAllowed(tables = "inventory", reason = "edited offline")
                  @OneToMany(cascade = CascadeType.ALL) java.util.List<Item> items;
                }
                class Shop {
                  @UnfencedWriteAllowed(tables = "inventory", reason = "runs at night")
                  private static final String CLEAR = "DELETE FROM inventory";
                  void store(Items items, Item item) { items.save(item); }
                  void clear(java.sql.Statement sql) throws Exception { sql.execute(CLEAR); }
                  void load(org.jooq.DSLContext dsl, org.jooq.Table<?> table) { dsl.loadInto(table); }
                }
                """);

        assertThat(sources().check().sites())
                .extracting(each -> each.site().kind() + " " + each.site().status() + " "
                        + each.site().note())
                .containsExactly(
                        "DIRTY CHECK VIOLATING MutableFencedEntity",
                        "CASCADE ALLOWED edited offline",
                        // An allowed constant is listed at its declaration and at each use.
                        "DELETE ALLOWED runs at night",
                        "save() VIOLATING UnfencedWrite",
                        "DELETE ALLOWED runs at night",
                        "loadInto() VIOLATING UnverifiableWrite");
    }
}
