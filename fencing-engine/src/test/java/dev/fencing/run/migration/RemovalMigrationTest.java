package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.ModuleConfig.Role;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The last guards are dropped when their table is no longer declared, and never because its declaration was not read.
 */
@Tag("slow")
final class RemovalMigrationTest extends MigratedProject {

    private static final String DECLARED = "@dev.fencing.annotations.FencedTable(\"account\") class Account {";

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "mariadb-java-client", "h2"})
    void dropsTheLastGuardsOnceAndKeepsTheLeaseTable(String driver) throws IOException {
        adoptAndUndeclare(driver);
        write("src/main/java/Account.java", "// " + DECLARED + "\nclass Account {}");

        assertThat(written(migrate(driver))).containsExactly("db/migration/V3__fencing.sql");
        assertThat(read("db/migration/V3__fencing.sql"))
                .contains("DROP TRIGGER")
                .doesNotContain("fencing_lease", "CREATE");
        assertThatThrownBy(() -> migrate(driver)).hasMessageContaining("No table is declared");
    }

    @Test
    void dropsThemWithoutAMigrationToolToo() throws IOException {
        resource("schema.sql", CREATE);
        migrate("postgresql");
        tables = "";

        assertThat(written(migrate("postgresql"))).containsExactly("db/fencing/postgresql-2.sql");
        assertThat(read("db/fencing/postgresql-2.sql")).contains("DROP TRIGGER", "\"account\" IN ACCESS EXCLUSIVE");
        assertThat(migrate("postgresql").written()).isEmpty();
    }

    @Test
    void dropsThemWithLiquibase() throws IOException {
        resource(
                "db/changelog/db.changelog-master.yaml",
                "databaseChangeLog:\n  - includeAll:\n      path: db/changelog/changes\n");
        resource("db/changelog/changes/001-account.sql", CREATE);
        migrate("postgresql");
        tables = "";

        assertThat(migrate("postgresql").written())
                .singleElement()
                .satisfies(file -> assertThat(file).content().contains("changeset", "DROP TRIGGER"));
    }

    @ParameterizedTest
    @CsvSource({
        "src/main/java/Account.java, " + DECLARED,
        "src/main/java/Account.groovy, " + DECLARED + "}",
        "src/main/java/Account.kt, " + DECLARED + "}",
        "other/src/main/java/Account.java, " + DECLARED + "}",
        "pom.xml, <fencing.tables>account</fencing.tables>"
    })
    void keepsThemIfADeclarationWasNotRead(String file, String text) throws IOException {
        adoptAndUndeclare("postgresql");
        write(file, text);

        assertThatThrownBy(() -> migrate("postgresql")).hasMessageContainingAll(file, "Nothing was written");
    }

    @Test
    void keepsThoseOfOneTableTooIfItsDeclarationWasNotRead() throws IOException {
        adoptAndUndeclare("postgresql");
        resource("db/migration/V3__seat.sql", "CREATE TABLE seat (id INT);");
        tables = "seat:-:TRANSACTION";
        write("src/main/java/Account.java", DECLARED);

        assertThatThrownBy(() -> migrate("postgresql")).hasMessageContainingAll("Account.java", "Nothing was written");
    }

    @ParameterizedTest
    @CsvSource({
        "other/src/main/java/Account.java, " + DECLARED + "}",
        "build.gradle, if (billing) fencing.tables.add('account')"
    })
    void keepsThoseOfATableThatIsDeclaredElsewhereAndWritesTheRest(String file, String text) throws IOException {
        replaceAccountWithSeat();
        write(file, text);

        assertThat(migrate("postgresql").warnings())
                .singleElement()
                .asString()
                .contains("guards of account are kept", file, "-Dfencing.removeGuards=account");
        assertThat(read("db/migration/V4__fencing.sql")).contains("seat").doesNotContain("account");
    }

    @Test
    void keepsThemIfTheBuildToolLeftSomethingOutUntilTheTableIsNamed() throws IOException {
        replaceAccountWithSeat();

        assertThat(migrateWithoutProfile(null).warnings())
                .singleElement()
                .asString()
                .contains("are kept", "the profile billing");
        assertThat(read("db/migration/V4__fencing.sql")).doesNotContain("account");
        assertThatThrownBy(() -> migrateWithoutProfile("seat")).hasMessageContaining("still declared");
        assertThatThrownBy(() -> migrateWithoutProfile("acount")).hasMessageContaining("has no guards");

        assertThat(migrateWithoutProfile("account").warnings())
                .singleElement()
                .asString()
                .contains("drops the guards of account");
        assertThat(read("db/migration/V5__fencing.sql"))
                .contains("DROP TRIGGER", "account")
                .doesNotContain("seat");
    }

    @Test
    void namingOneTableKeepsTheGuardsOfTheOthers() throws IOException {
        replaceAccountWithSeat();
        migrateWithoutProfile(null);
        tables = "";

        assertThatThrownBy(() -> migrateWithoutProfile(null))
                .hasMessageContainingAll("account", "seat", "Nothing was written");
        assertThat(migrateWithoutProfile("seat").deployment()).isEmpty();
        assertThat(read("db/migration/V5__fencing.sql"))
                .contains("DROP TRIGGER", "seat")
                .doesNotContain("account");
    }

    @Test
    void keepsThemIfAModuleIsNotSelected() throws IOException {
        replaceAccountWithSeat();
        write("app/src/main/java/App.java", "class App {}");
        List<BuildModule> build = Stream.of(
                        new ModuleConfig("db", project().build(), "", Set.of(), Set.of(), Role.CHECKED),
                        new ModuleConfig("app", module("app").build(), "", Set.of("db"), Set.of(), Role.LEFT_OUT))
                .map(module -> new BuildModule(module, () -> drivers("postgresql")))
                .toList();

        assertThat(MigrationRun.of(build, MigrationOptions.NONE, NOW).warnings())
                .singleElement()
                .asString()
                .contains("are kept", "module app");
    }

    @Test
    void anOptionThatNamesOnlyOtherTablesDoesNotKeepThem() throws IOException {
        replaceAccountWithSeat();
        write("pom.xml", "<artifactId>account-service</artifactId><fencing.tables>seat</fencing.tables>");

        assertThat(migrate("postgresql").warnings()).singleElement().asString().contains("drops the guards of account");
    }

    private MigrationResult migrateWithoutProfile(@Nullable String removed) {
        return MigrationRun.of(
                List.of(new BuildModule(project().build(), () -> drivers("postgresql"))),
                MigrationOptions.NONE.removing(removed, List.of("the profile billing")),
                NOW);
    }

    private void replaceAccountWithSeat() throws IOException {
        adoptAndUndeclare("postgresql");
        resource("db/migration/V3__seat.sql", "CREATE TABLE seat (id INT);");
        tables = "seat:-:TRANSACTION";
    }

    private void adoptAndUndeclare(String driver) throws IOException {
        resource("db/migration/V1__account.sql", CREATE);
        migrate(driver);
        tables = "";
    }
}
