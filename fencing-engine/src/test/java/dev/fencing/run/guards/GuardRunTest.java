package dev.fencing.run.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.database.guards.GuardScript;
import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.TestConfig;
import dev.fencing.run.migration.MigratedProject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GuardRunTest {

    private static final TestConfig HERE = TestConfig.in(Path.of("."));

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mysql", "MariaDB", "h2"})
    void everyDeclaredTableIsGuarded(String dialect) {
        GuardScript script = MigratedProject.guards(
                HERE.withTables("inventory,app.report_line", "jobs").withDialect(dialect));

        assertThat(script.install())
                .contains("inventory must store a newer writer_epoch")
                .contains("lease_epoch of jobs counts claims")
                .containsPattern("ON .?app.?\\..?report_line");
        assertThat(script.undo()).containsPattern("DROP TRIGGER IF EXISTS .*report_line");
    }

    @ParameterizedTest
    @ValueSource(strings = {"oracle", "sqlserver", "sqlite"})
    void aDialectWithoutGuardsIsRefusedInOneSentence(String dialect) {
        assertThatThrownBy(() ->
                        MigratedProject.guards(HERE.withTables("inventory", "").withDialect(dialect)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("'" + dialect + "'. Set -Dfencing.dialect");
    }

    @Test
    void theDialectIsThatOfTheProductionDriver() {
        TestConfig config = HERE.withTables("inventory", "");

        assertThat(MigratedProject.guards(config, "h2", "postgresql").install()).contains("on PostgreSQL");
        assertThatThrownBy(() -> MigratedProject.guards(config, "mysql-connector-j", "postgresql"))
                .hasMessageContaining("mysql, postgresql. Choose one with -Dfencing.dialect");
        assertThatThrownBy(() -> MigratedProject.guards(config)).hasMessageContaining("Set -Dfencing.dialect");
    }

    @Test
    void withoutATableThereIsNothingToGuard() {
        assertThatThrownBy(() -> MigratedProject.guards(HERE.withDialect("h2")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageStartingWith("No table is declared");
    }

    @Test
    void tablesWithLongNamesKeepGuardsOfTheirOwn() {
        String stem = "a".repeat(60);
        GuardScript script = MigratedProject.guards(
                HERE.withTables(stem + "b," + stem + "c", "").withDialect("mysql"));

        assertThat(script.undo().lines().filter(line -> line.startsWith("DROP")))
                .hasSize(4)
                .doesNotHaveDuplicates()
                .allSatisfy(line -> assertThat(line).hasSizeLessThan(100));
    }

    @ParameterizedTest
    @CsvSource({
        "db/V42__guards.sql, db/U42__guards.sql",
        "db/V1.2__g.sql,     db/U1.2__g.sql",
        "guards.sql,         guards-undo.sql",
        "guards,             guards-undo"
    })
    void theUndoScriptIsWrittenBesideTheGuards(String install, String undo) {
        assertThat(GuardRun.undoBeside(Path.of(install))).isEqualTo(Path.of(undo));
    }
}
