package dev.fencing.run.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.run.config.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LiquibaseMigrationTest extends MigratedProject {

    private static final String INIT = "--liquibase formatted sql\n--changeset a:1\n" + CREATE
            + "--changeset a:2 context:sample\nINSERT INTO account VALUES (1, 0);\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            master.xml  | <databaseChangeLog><include file="db/changes/007-init.sql"/>%s</databaseChangeLog>
            master.yaml | databaseChangeLog:%n- include: {file: db/changes/007-init.sql}%n%s
            master.json | {"databaseChangeLog": [{"include": {"file": "db/changes/007-init.sql"}}%s]}
            """)
    void printsTheIncludeLineUntilItIsAdded(String master, String text) throws IOException {
        resource("db/" + master, text.formatted(""));
        resource("db/changes/007-init.sql", INIT);

        MigrationResult result = migrate("postgresql", "h2");

        assertThat(written(result)).containsExactly("db/changes/008-fencing.sql");
        MigrationResult again = migrate("postgresql", "h2");
        assertThat(again.written()).isEmpty();
        assertThat(again.steps()).isEqualTo(result.steps()).hasSize(1);

        String line = result.steps().get(0).lines().toList().get(1);
        resource("db/" + master, text.formatted((master.endsWith("json") ? "," : "") + line));
        assertSettled("postgresql", "h2");
        assertThat(migrate("postgresql", "h2").steps()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            master.xml  | <databaseChangeLog>%n<include file="db/changes/007-init.sql">%n</databaseChangeLog>
            master.yaml | databaseChangeLog:%n- include: {file: db/changes/007-init.sql%n- x: [
            master.json | {"databaseChangeLog": [%n{"include": {"file": "db/changes/007-init.sql"}
            """)
    void anInvalidChangelogIsNamedAndNothingIsWritten(String master, String text) throws IOException {
        resource("db/" + master, text.formatted());
        resource("db/changes/007-init.sql", INIT);

        assertThatThrownBy(() -> migrate("postgresql"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageMatching(".*db/" + master + ":[23]: This file cannot be parsed: .* Nothing was written\\.");
        assertThat(folder.resolve(RESOURCES + "db/fencing")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "1-init.sql, 2-fencing.sql",
        "9-init.sql, 9-init_fencing.sql",
        "init.sql, init_fencing.sql",
        "account.sql, fencing.sql",
        "2024/db.changelog-1.0.sql, 2024/db.changelog-1.1-fencing.sql"
    })
    void includeAllRunsTheNewFileLast(String existing, String expected) throws IOException {
        resource("db/master.xml", "<databaseChangeLog><includeAll path='db/changes'/></databaseChangeLog>");
        resource("db/changes/" + existing, INIT);

        MigrationResult result = migrate("mariadb-java-client", "h2");

        assertThat(written(result)).containsExactly("db/changes/" + expected);
        assertThat(result.steps()).isEmpty();
        assertSettled("mariadb-java-client", "h2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<includeAll path='db/changes' context='dev'/>",
                "<includeAll path='db/changes'/><changeSet id='9' author='a'><sql>SELECT 1</sql></changeSet>"
            })
    void anIncludeAllThatIsConditionalOrNotLastIsAvoided(String entries) throws IOException {
        resource("db/master.xml", "<databaseChangeLog>" + entries + "</databaseChangeLog>");
        resource("db/changes/1-init.sql", INIT);

        MigrationResult result = migrate("postgresql");

        assertThat(written(result)).containsExactly("db/fencing.sql");
        assertThat(result.steps()).singleElement().asString().contains("<include file=\"fencing.sql\"");
    }

    @Test
    void anSqlMasterTakesTheChangeSetsThemselves() throws IOException {
        resource("db/master.sql", INIT);
        resource("db/fencing.sql", "-- the user's own");

        assertThat(migrate("h2").steps()).singleElement().asString().contains("Append", "db/fencing_2.sql");

        assertThat(read("db/fencing.sql")).isEqualTo("-- the user's own");
        String generated = read("db/fencing_2.sql");
        resource("db/master.sql", INIT + generated.substring(generated.indexOf("--changeset")));
        Files.delete(folder.resolve(RESOURCES + "db/fencing_2.sql"));
        assertSettled("h2");
    }

    @Test
    void aNewDatabaseGetsItsOwnLeaseTableAndGuards() throws IOException {
        resource("db/master.xml", "<databaseChangeLog><includeAll path='db/changes'/></databaseChangeLog>");
        resource("db/changes/1-init.sql", INIT);
        migrate("mysql-connector-j");

        assertThat(written(migrate("mysql-connector-j", "h2"))).containsExactly("db/changes/3-fencing.sql");

        assertThat(read("db/changes/3-fencing.sql"))
                .contains("fencing_lease", "dbms:h2")
                .doesNotContain("mysql");
        assertSettled("mysql-connector-j", "h2");
    }
}
