package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.PATH;

import dev.fencing.run.config.BuildModule;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The migration goal in an application without Flyway or Liquibase. */
final class PlainScriptMigrationTest extends MigratedProject {

    @Test
    void eachDatabaseGetsACompleteScript() throws IOException {
        resource("db/h2/schema.sql", CREATE);

        MigrationResult result = migrate("postgresql", "mysql-connector-j", "h2");

        assertThat(written(result))
                .containsExactlyInAnyOrder("db/fencing/postgresql.sql", "db/fencing/mysql.sql", "db/fencing/h2.sql");
        assertThat(read("db/fencing/mysql.sql")).contains("fencing_lease", "DELIMITER", "CREATE TRIGGER");
        assertThat(result.steps()).anyMatch(step -> step.contains("classpath:db/fencing/h2.sql"));
        assertSettled("postgresql", "mysql-connector-j", "h2");
    }

    @Test
    void oneScriptServesTheTablesOfAllModules() throws IOException {
        write("bank/" + RESOURCES + "tables.sql", "CREATE TABLE billing.account (id INT);");
        write("shop/" + RESOURCES + "tables.sql", "CREATE TABLE \"Stock\" (sku INT);");
        List<BuildModule> modules = List.of(
                new BuildModule(module("bank").build(), () -> drivers("postgresql")),
                new BuildModule(
                        module("shop").withTables("stock:-:TRANSACTION", "").build(), () -> drivers("postgresql")));

        assertThat(MigrationRun.of(modules, MigrationOptions.NONE, NOW).written())
                .singleElement(PATH)
                .content()
                .contains("fencing_lease (", "ON \"billing\".\"account\" FOR", "ON \"Stock\" FOR");
    }

    @Test
    void aVariableInAnInitLocationSelectsAnyFolder() throws IOException {
        resource("application.properties", "spring.sql.init.schema-locations=classpath*:db/${database}/schema.sql");
        resource("db/h2/schema.sql", CREATE);

        assertThat(findings(project())).isEmpty();
    }

    @Test
    void anOutdatedScriptIsNotOverwritten() throws IOException {
        resource("schema.sql", CREATE);
        resource("db/fencing/h2.sql", "-- edited");

        assertThatThrownBy(() -> migrate("h2")).hasMessageContaining("is never overwritten");
        assertThat(read("db/fencing/h2.sql")).isEqualTo("-- edited");
    }
}
