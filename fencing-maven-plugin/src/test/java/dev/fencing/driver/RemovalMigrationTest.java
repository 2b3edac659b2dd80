package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The last guards are dropped when their table is no longer declared, and never because its declaration was not read.
 */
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

    private void adoptAndUndeclare(String driver) throws IOException {
        resource("db/migration/V1__account.sql", CREATE);
        migrate(driver);
        tables = "";
    }
}
