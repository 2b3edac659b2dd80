package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.migration.run.MigrationRun;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** H2 gets a migration of its own only if the migrations run there. */
@Tag("slow")
class MigrationsOnH2Test extends MigratedProject {

    private static final String OFF = "spring.flyway.enabled=false";
    private static final String ON_H2 = "spring.datasource.url=jdbc:h2:mem:shop";

    @ParameterizedTest
    @CsvSource({
        "test/resources/application.properties, " + OFF,
        "test/resources/config/application.yml, 'spring: {flyway: {enabled: false}}'",
        "test/resources/application-test.properties, " + OFF,
        "main/resources/application-test.properties, " + OFF,
        "test/resources/application-it.properties, '" + ON_H2 + "\n" + OFF + "'",
        "test/resources/application.properties, spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration"
    })
    void testsWithoutFlywayLeaveOneFileInTheTeamsFolder(String file, String settings) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/" + file, settings);

        MigrationRun.Result result = migrate("postgresql", "h2");

        assertThat(written(result)).containsExactly("db/migration/V2__fencing.sql");
        assertThat(result.steps()).anyMatch(step -> step.contains("allow-fixtures=true"));
        assertSettled("postgresql", "h2");
    }

    @ParameterizedTest
    @CsvSource({
        "main/resources/application-prod.properties, " + OFF + ", ''",
        "test/resources/application-mocked.properties, " + OFF + ", ''",
        "test/resources/application.properties, spring.liquibase.enabled=false, ''",
        "test/resources/application.properties, " + OFF + ", " + ON_H2
    })
    void h2StaysIfSomeConfigurationRunsFlywayThere(String file, String settings, String local) throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        resource("application-local.properties", local);
        write("src/" + file, settings);

        assertThat(written(migrate("postgresql", "h2")))
                .containsExactly("db/fencing/postgresql/V2__fencing.sql", "db/fencing/h2/V2__fencing.sql");
    }

    @ParameterizedTest
    @CsvSource({
        "main/resources/application-test.properties, " + OFF + ", " + ON_H2 + ", 1",
        "main/resources/application.properties, " + OFF + ", " + ON_H2 + ", 1",
        "main/resources/application.yml, 'a: b\n---\nspring: {config.activate.on-profile: test, flyway.enabled: false}', '', 1",
        "test/resources/application.properties, " + OFF + ", spring.flyway.enabled=true, 2"
    })
    void theTestProfileIsCombinedWithTheOtherSettings(String file, String settings, String profile, int files)
            throws IOException {
        resource("db/migration/V1__init.sql", CREATE);
        write("src/" + file, settings);
        write("src/test/resources/config/application-test.properties", profile);

        assertThat(migrate("postgresql", "h2").written()).hasSize(files);
    }

    @Test
    void testsWithoutLiquibaseGetNoChangeSets() throws IOException {
        resource("db/changelog/db.changelog-master.yaml", "databaseChangeLog:\n- includeAll: {path: db/changes}\n");
        resource("db/changes/1-account.sql", "--liquibase formatted sql\n--changeset ann:1\n" + CREATE);
        write("src/test/resources/application.properties", "spring.liquibase.enabled=false");

        assertThat(read(written(migrate("postgresql", "h2")).get(0)))
                .contains("dbms:postgresql")
                .doesNotContain("dbms:h2");
    }
}
