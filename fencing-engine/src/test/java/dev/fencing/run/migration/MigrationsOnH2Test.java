package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.config.BuildModule;
import dev.fencing.run.config.ModuleLibraries;
import dev.fencing.run.config.ModuleLibraries.Library;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** H2 gets a migration of its own, unless the migrations certainly never run there. */
@Tag("slow")
class MigrationsOnH2Test extends MigratedProject {

    private static final String OFF = "spring.flyway.enabled=false";
    private static final String ON = "spring.flyway.enabled=true";
    private static final List<String> FOR_BOTH =
            List.of("db/fencing/postgresql/V2__fencing.sql", "db/fencing/h2/V2__fencing.sql");

    @ParameterizedTest
    @CsvSource({
        "test/resources/application.properties, " + OFF,
        "test/resources/config/application.yml, 'spring: {flyway: {enabled: no}}'",
        "main/resources/application.properties, " + OFF,
        "test/resources/application.properties, spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration"
    })
    void testsWithoutFlywayLeaveOneFileInTheTeamsFolder(String file, String settings) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        resource("application-prod.properties", "spring.datasource.url=jdbc:postgresql://db/shop");
        write("src/" + file, settings);

        MigrationResult result = migrateWithH2InTests();

        assertThat(written(result)).containsExactly("db/migration/V2__fencing.sql");
        assertThat(result.steps()).anyMatch(step -> step.contains("allow-fixtures=true"));
        assertThat(findings(project())).isEmpty();
        assertThat(migrateWithH2InTests().written()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "main/resources/application-prod.properties, " + OFF,
        "test/resources/application-test.properties, " + OFF,
        "test/resources/application.properties, spring.liquibase.enabled=false",
        "test/resources/application.properties, spring.flyway.enabled=off",
        "test/resources/application.properties, quarkus.flyway.enabled=false",
        "test/resources/application.properties, 'migrate=false\nspring.flyway.enabled=${migrate}'",
        "test/resources/unused/application.properties, " + OFF,
        "test/resources/application.properties, spring.flyway.enabled=${MIGRATE:false}",
        "test/resources/application.yml, 'a: b\n---\nspring: {config.activate.on-profile: test, flyway.enabled: false}'"
    })
    void h2StaysIfSomeTestsMayRunFlyway(String file, String settings) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/" + file, settings);

        assertThat(written(migrateWithH2InTests())).isEqualTo(FOR_BOTH);
    }

    @ParameterizedTest
    @CsvSource({
        "test/resources/application-it.properties, " + ON,
        "main/resources/application-it.properties, " + ON,
        "main/resources/config/application.properties, " + ON,
        "integrationTest/resources/application.properties, " + ON,
        "main/java/Tenants.java, 'import org.flywaydb.core.Flyway; class Tenants {}'",
        "test/resources/other.yml, 'spring: {flyway: {enabled: true}}'",
        "test/java/ShopTest.java, '@SpringBootTest(properties = \"" + ON + "\") class ShopTest {}'",
        "test/java/ShopTest.java, 'import org.flywaydb.core.Flyway; class ShopTest {}'"
    })
    void h2StaysIfSomethingSwitchesFlywayOnAgain(String file, String text) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/test/resources/application.properties", OFF);
        write("src/" + file, text);

        assertThat(written(migrateWithH2InTests())).isEqualTo(FOR_BOTH);
    }

    @ParameterizedTest
    @CsvSource({"test, 2", "main, 1"})
    void theApplicationItselfMayStartAnEmbeddedH2(String switchedOffIn, int files) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/" + switchedOffIn + "/resources/application.properties", OFF);

        assertThat(migrate("postgresql", "h2").written()).hasSize(files);
    }

    @Test
    void testsWithoutLiquibaseGetNoChangeSets() throws IOException {
        resource("db/changelog/db.changelog-master.yaml", "databaseChangeLog:\n- includeAll: {path: db/changes}\n");
        resource("db/changes/1-account.sql", "--liquibase formatted sql\n--changeset ann:1\n" + CREATE);
        write("src/test/resources/application.properties", "spring.liquibase.enabled=false");

        assertThat(read(written(migrateWithH2InTests()).get(0)))
                .contains("dbms:postgresql")
                .doesNotContain("dbms:h2");
    }

    private MigrationResult migrateWithH2InTests() {
        ModuleLibraries libraries = new ModuleLibraries(
                List.of(new Library("example", "postgresql", false), new Library("example", "h2", true)), List.of());
        return MigrationRun.of(
                List.of(new BuildModule(project().build(), () -> libraries)), MigrationOptions.NONE, NOW);
    }
}
