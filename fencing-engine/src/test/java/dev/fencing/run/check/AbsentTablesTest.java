package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.Report;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An annotation that declares a table which does not exist protects nothing. */
final class AbsentTablesTest extends CheckedFolder {

    private static final String MISSPELT =
            "@FencedTable(value = \"stocks\", fence = Fence.TRANSACTION) class Tables {}";

    @BeforeEach
    void createStock() throws IOException {
        write("app/db/V1__stock.sql", "CREATE TABLE stock (sku TEXT PRIMARY KEY);");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                MISSPELT,
                "@ClaimTable(\"stocks\") class Tables {}",
                "@FencedTable(\"public.stocks\") class Tables {}",
                "@FencedTable class Stocks {}",
                "@FencedTable(\"sto_ck\") class Tables {}",
                MISSPELT + "\n// Takes from stocks.\nclass Log { String line = \"stocks recounted\"; }",
                MISSPELT + "class Count { @FencedJob(value = \"stocks\", transactions = EACH) public void run() {} }",
                "@FencedTable(value = \"stock\", fence = Fence.TRANSACTION) " + MISSPELT,
                MISSPELT + "@NonJobWriter(tables = \"stocks\", reason = \"requests\") class Web { int stocks; }"
            })
    void aMisspeltNameIsReportedWithTheClosestOne(String code) throws IOException {
        writeJava("app", code);

        assertThat(findings(config("app"))).singleElement().asString().endsWith("IneffectiveDeclaration");
        assertThat(remedies(config("app")))
                .containsExactly("Correct its name. The closest one in the migrations is stock.");
    }

    @Test
    void soIsOneOnAPackage() throws IOException {
        write("app/src/shop/package-info.java", "@dev.fencing.annotations.FencedTable(\"pallet\") package shop;");

        assertThat(remedies(config("app"))).containsExactly("Correct its name, or add the migration that creates it.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "@FencedTable(value = \"stock\", fence = Fence.TRANSACTION) class Tables {}",
                "@SuppressWarnings(\"IneffectiveDeclaration\") " + MISSPELT,
                MISSPELT + "@Entity class Stocks { @Id long id; }",
                MISSPELT + "@Entity @Table(name = \"stocks\") class Row { @Id long id; }",
                MISSPELT + "class Names { String table = \"stocks\"; }",
                "@FencedTable(\"shelf_tags\") class Tables {} @Entity class Shelf { @Id long id; }",
                MISSPELT + "class Reads { String sql = \"SELECT sku FROM stocks\"; }",
                "@FencedTable(fence = Fence.TRANSACTION) @Entity class PalletRow { @Id long id; }"
            })
    void aTableThatIsCreatedMappedOrNamedIsNot(String code) throws IOException {
        writeJava("app", code);

        assertThat(findings(config("app"))).isEmpty();
    }

    @Test
    void aCommentInAMigrationIsNoMention() throws IOException {
        write("app/db/V2__index.sql", "-- For the stocks of one shop\nCREATE INDEX by_sku ON stock (sku);");
        writeJava("app", MISSPELT);

        assertThat(findings(config("app"))).singleElement().asString().endsWith("IneffectiveDeclaration");
    }

    @Test
    void migrationsThatCreateNothingShowNothing() throws IOException {
        write("app/db/V1__stock.sql", "CREATE INDEX by_sku ON stock (sku);");
        writeJava("app", MISSPELT);

        assertThat(findings(config("app"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stocks, false, 0", "pallet, false, 1", "pallet, true, 0"})
    void allModulesCount(String created, boolean lacksModules, int findings) throws IOException {
        writeJava("app", MISSPELT);
        writeJava("schema", "class Empty {}");
        write("schema/db/V2__more.sql", "CREATE TABLE " + created + " (id INT);");
        List<ModuleConfig> modules = List.of(module("app", lacksModules), module("schema", lacksModules));

        Report report = BuildRun.of(modules, line -> {}).report("app");

        assertThat(report.findings()).hasSize(findings);
    }

    private ModuleConfig module(String name, boolean lacksModules) {
        return new ModuleConfig(name, config(name).build(), "", Set.of(), Set.of(), Role.CHECKED, lacksModules, false);
    }

    private TestConfig config(String module) {
        return TestConfig.in(folder.resolve(module)).withSources("src").withMigrations("db");
    }

    private void writeJava(String module, String code) throws IOException {
        write(module + "/src/Code.java", "import dev.fencing.annotations.*; import jakarta.persistence.*;\n" + code);
    }
}
