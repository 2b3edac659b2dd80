package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.database.migrations.LeaseTable;
import dev.fencing.input.file.ReportPath;
import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.ModuleLibraries.Library;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FlywayMigrationTest extends MigratedProject {

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql-connector-j", "mariadb-java-client", "h2"})
    void writesOnlyWhatTheDeclarationsStillNeed(String driver) throws IOException {
        resource("db/migration/V001__init.sql", CREATE + "CREATE TABLE stock (sku INT);");
        resource("db/migration/V002__seed.sql", "INSERT INTO account VALUES (1, 0);");

        MigrationResult first = migrate(driver);
        assertThat(written(first)).containsExactly("db/migration/V003__fencing.sql");
        assertThat(read("db/migration/V003__fencing.sql")).contains("fencing_lease", "fencing_guard_account");
        assertSettled(driver);

        tables += ",stock:writer_epoch:REENTRANT:writer_seq";
        assertThat(written(migrate(driver))).containsExactly("db/migration/V004__fencing.sql");
        assertThat(read("db/migration/V004__fencing.sql"))
                .containsPattern("(?s)ADD COLUMN .?writer_epoch.*ADD COLUMN .?writer_seq.*fencing_guard_stock")
                .doesNotContain("fencing_lease", "account");
        assertSettled(driver);

        tables = "stock:writer_epoch:STRICT";
        assertThat(migrate(driver).messages()).anyMatch(line -> line.contains("REMOVES the guards of account"));
        assertSettled(driver);
    }

    @ParameterizedTest
    @CsvSource({
        "auto, postgresql, postgresql",
        "postgresql, none, postgresql",
        "mysql, none, mysql",
        "auto, mariadb-java-client, mariadb"
    })
    void h2BesideTheProductionDatabaseGetsAFolderOfItsOwn(String option, String driver, String production)
            throws IOException {
        dialect = option;
        resource("db/migration/V1__init.sql", CREATE);

        MigrationResult result = migrate(driver, "h2");

        assertThat(written(result))
                .containsExactly("db/fencing/" + production + "/V2__fencing.sql", "db/fencing/h2/V2__fencing.sql");
        String setting = "spring.flyway.locations=classpath:db/migration,classpath:db/fencing/{vendor}";
        assertThat(result.steps()).anyMatch(step -> step.contains(setting));
        assertSettled(driver, "h2");
        assertThat(migrate(driver, "h2").steps()).singleElement().asString().contains(setting);

        resource("application.properties", setting);
        assertSettled(driver, "h2");
        assertThat(migrate(driver, "h2").steps()).isEmpty();
        resource("db/migration/V3__other.sql", "CREATE TABLE other (id INT);");
        tables += ",other:-:TRANSACTION";
        assertThat(written(migrate(driver, "h2")))
                .containsExactly("db/fencing/" + production + "/V4__fencing.sql", "db/fencing/h2/V4__fencing.sql");
        assertSettled(driver, "h2");
    }

    @Test
    void existingVendorFoldersNeedNoConfiguration() throws IOException {
        resource("application.yml", "spring.flyway.locations: classpath:sql/common,classpath:sql/{vendor}");
        resource("sql/common/V1__init.sql", CREATE);
        resource("sql/postgresql/V1.1__index.sql", "CREATE INDEX i ON account (balance);");

        MigrationResult result = migrate("postgresql", "h2");

        assertThat(written(result)).containsExactly("sql/postgresql/V1.2__fencing.sql", "sql/h2/V1.2__fencing.sql");
        assertThat(result.steps()).isEmpty();
        assertSettled("postgresql", "h2");
    }

    @Test
    void followsTheConfiguredNamingAndLeaseTable() throws IOException {
        resource("application.properties", """
                spring.flyway.locations=classpath:schema
                spring.flyway.sql-migration-prefix=M
                spring.flyway.sql-migration-separator=-
                fencing.runtime.lease-table=${LEASES:app.leases}
                """);
        resource("schema/2024/M20240101120000-init.sql", CREATE);

        assertThat(written(migrate("postgresql"))).containsExactly("schema/2024/M20300203040506-fencing.sql");
        assertThat(read("schema/2024/M20300203040506-fencing.sql")).contains("EXISTS app.leases (");
        assertSettled("postgresql");
    }

    @Test
    void skipsVersionsThatJavaTestsAndProfilesUse() throws IOException {
        resource("application-dev.properties", "spring.flyway.locations=classpath:db/migration,classpath:db/dev");
        resource("db/migration/V1__init.sql", CREATE + "CREATE TABLE fencing_lease (id VARCHAR(200));");
        write("src/main/java/db/migration/V2__Java.java", "class V2__Java extends BaseJavaMigration {}");
        write("src/test/resources/db/migration/V3__test.sql", "SELECT 1;");
        resource("db/dev/V4__sample.sql", "SELECT 1;");
        resource("db/dev/V900__sample.sql", "SELECT 1;");

        assertThat(written(migrate("postgresql"))).containsExactly("db/migration/V5__fencing.sql");
        assertThat(read("db/migration/V5__fencing.sql"))
                .doesNotContain("CREATE TABLE IF NOT EXISTS fencing_lease")
                .contains("fencing_lease_held");
    }

    @Test
    void anExistingLeaseTableGetsItsIndex() throws IOException {
        resource("db/migration/V1__init.sql", CREATE + LeaseTable.create("fencing_lease", "postgresql"));

        assertThat(migrate("postgresql").deployment())
                .anyMatch(step -> step.contains("CREATE INDEX CONCURRENTLY IF NOT EXISTS fencing_lease_held"));
        assertSettled("postgresql");
    }

    @Test
    void aTableThatIsDeclaredInGroovyIsNamedAsUnguarded() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/main/java/Coupon.groovy", "@FencedTable(\"coupon\") class Coupon {}");

        assertThat(migrate("postgresql").steps()).anyMatch(step -> step.startsWith("src/main/java/Coupon.groovy: "));
    }

    @Test
    void aTableThatIsDeclaredInUncompiledKotlinStopsTheMigration() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/main/java/Coupon.kt", "@FencedTable(\"coupon\") class Coupon");

        assertThatThrownBy(() -> migrate("postgresql"))
                .hasMessageStartingWith("src/main/java/Coupon.kt: ")
                .hasMessageContaining("Compile the Kotlin code first")
                .hasMessageEndingWith("Nothing was written.");
    }

    @Test
    void aFirstMigrationComesAfterTheBaseline() throws IOException {
        resource("application.properties", "spring.flyway.baseline-on-migrate=true");
        ModuleLibraries flyway = new ModuleLibraries(
                List.of(new Library("org.flywaydb", "flyway-core", false)),
                List.of(new Library("org.postgresql", "postgresql", false)));

        MigrationResult result =
                MigrationRun.of(List.of(new BuildModule(project().build(), () -> flyway)), MigrationOptions.NONE, NOW);

        assertThat(written(result)).containsExactly("db/migration/V2__fencing.sql");
        assertThat(result.steps()).singleElement().asString().startsWith("No migration creates account.");
    }

    @Test
    void eachModuleGuardsTheTablesThatItCreates() throws IOException {
        tables += ",stock:-:TRANSACTION";
        write("bank/" + RESOURCES + "db/migration/V1__init.sql", CREATE);
        write("shop/" + RESOURCES + "db/migration/V7__init.sql", "CREATE TABLE stock (sku INT);");
        write("mail/" + RESOURCES + "db/migration/V1__init.sql", "CREATE TABLE mail (id INT);");

        List<Path> written = MigrationRun.of(
                        Stream.of("", "bank", "shop", "mail")
                                .map(name -> new BuildModule(module(name).build(), () -> drivers("h2")))
                                .toList(),
                        MigrationOptions.NONE,
                        NOW)
                .written();

        assertThat(written)
                .map(file -> ReportPath.of(folder, file))
                .containsExactly(
                        "bank/" + RESOURCES + "db/migration/V2__fencing.sql",
                        "shop/" + RESOURCES + "db/migration/V8__fencing.sql");
        assertThat(written.get(1)).content().contains("stock").doesNotContain("account");
    }

    @Test
    void withoutAnySchemaAPlainScriptIsWritten() {
        MigrationResult result = migrate("postgresql");

        assertThat(written(result)).containsExactly("db/fencing/postgresql.sql");
        assertThat(result.messages()).anyMatch(message -> message.contains("-Dfencing.migrations"));
    }

    @Test
    void aPlainScriptLeavesTheEpochColumnToTheUserAndSaysSo() {
        tables = "stock:writer_epoch:STRICT";

        assertThat(migrate("postgresql").steps())
                .anyMatch(step -> step.contains("ALTER TABLE \"stock\" ADD COLUMN \"writer_epoch\" BIGINT"));
    }

    @Test
    void errorsNameTheRemedy() throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        ModuleLibraries onlyInTests = new ModuleLibraries(
                List.of(
                        new Library("com.h2database", "h2", true),
                        new Library("org.testcontainers", "postgresql", true)),
                List.of());
        assertThatThrownBy(() -> onlyInTests.dialects("auto")).hasMessageContaining("Set -Dfencing.dialect");
        assertThatThrownBy(() -> migrate("ojdbc11", "h2")).hasMessageContaining("not 'oracle'");
        resource("application.properties", "fencing.runtime.lease-table=a; DROP TABLE b");
        assertThatThrownBy(() -> migrate("h2"))
                .hasMessageContaining("application.properties sets fencing.runtime.lease-table");
        tables = "";
        assertThatThrownBy(() -> migrate("h2")).hasMessageStartingWith("No table is declared");
        assertThat(folder.resolve(RESOURCES + "db/migration").toFile().list()).containsExactly("V1__init.sql");
    }
}
