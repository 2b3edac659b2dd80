package dev.fencing.run.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.check.CheckedFolder;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationErrorsTest extends CheckedFolder {

    @Test
    void anUnmentionedTableIsLikelyMisspelt() throws IOException {
        write("db/repair.sql", "SELECT 1; -- nothing here\nDELETE FROM app.account WHERE id = 1;");

        assertThat(notes(config().withTables("acount", "jobs")))
                .containsExactly(
                        "No scanned file mentions the declared table acount: the closest name is account.",
                        "No scanned file mentions the declared table jobs: correct its name, or add the"
                                + " missing files with -Dfencing.migrations, -Dfencing.mappers or"
                                + " -Dfencing.sources.");
        assertThat(notes(config().withTables("app.account", ""))).isEmpty();
    }

    @Test
    void aDeclarationDoesNotCountAsAMention() throws IOException {
        write("src/Stock.java", """
                import dev.fencing.annotations.*;
                @FencedTable("inventroy")
                class Stock {
                    @FencedWrite("inventory") void clear() {}
                    String read() { return "SELECT sku FROM inventory"; }
                }
                """);

        assertThat(notes(sources().withTables("", "")))
                .containsExactly(
                        "No scanned file mentions the declared table inventroy: the closest name is inventory.",
                        "A @FencedWrite names the table inventory, which is not declared: the closest declared name"
                                + " is inventroy.");
    }

    @Test
    void theNameOfAClassIsNoMentionOfItsTableUnlessTheClassIsMapped() throws IOException {
        write("src/ReportLine.java", "@dev.fencing.annotations.FencedTable class ReportLine {}");
        assertThat(notes(sources().withTables("", "")))
                .singleElement()
                .asString()
                .startsWith("No scanned file mentions");

        write(
                "src/ReportLine.java",
                "@jakarta.persistence.Entity @dev.fencing.annotations.FencedTable class ReportLine {}");

        assertThat(notes(sources().withTables("", ""))).isEmpty();
    }

    @Test
    void aTableCannotBeBothFencedAndAClaimTable() throws IOException {
        write("db/repair.sql", STALE);

        assertOneSentence(config().withTables("jobs", "app.jobs"), "as both a fenced table and a claim table");
    }

    @ParameterizedTest
    @ValueSource(strings = {"inventory:writer_epoch:STRCIT", "inventory:", ",", "inventory:writer_epoch:STRICT:s:x"})
    void aMalformedTableOptionIsAOneSentenceError(String tables) throws IOException {
        write("db/repair.sql", STALE);

        assertOneSentence(config().withTables(tables, ""), "tables");
    }

    @Test
    void missingConfigurationIsAOneSentenceError() throws IOException {
        write("db/notes.txt", "");

        assertOneSentence(config().withTables("", ""), "No table is declared");
        assertOneSentence(config(), "No SQL, mapper or Java file was found");
        assertOneSentence(config().withMigrations("gone"), "'gone'");
        assertOneSentence(config().withMigrations("a\0b"), "fencing.migrations");
        assertOneSentence(config().withDialect("sybase"), "fencing.dialect");
        assertOneSentence(config().withBaseline("gone.json"), "gone.json");
        write("fencing-baseline.json", "{");
        assertOneSentence(config(), "fencing-baseline.json");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"postgres; write postgresql", "mysql8; write mysql", "sybase; use one of", "' '; is empty"})
    void anUnknownDialectGetsASuggestion(String dialect, String said) throws IOException {
        write("db/repair.sql", STALE);
        assertOneSentence(config().withDialect(dialect), said);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "classpath:db/migration; without the prefix",
                "db/**/*.sql; patterns are not supported",
                "${flyway.locations}; has no value",
                "/gone; does not exist: correct the path"
            })
    void anInvalidPathGetsACorrection(String path, String said) throws IOException {
        write("db/repair.sql", STALE);
        assertOneSentence(config().withMigrations(path), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "\0", "{\"version\": 1, \"findings\": [{\"rule\": \"UnfencedWrite\"}]}"})
    void aMalformedBaselineMustBeRegenerated(String text) throws IOException {
        write("db/repair.sql", STALE);
        write("fencing-baseline.json", text);

        assertOneSentence(config(), "delete it and create a new baseline");
    }

    @Test
    void aBaselinePastTheLimitsMustBeRegenerated() throws IOException {
        write("db/repair.sql", STALE);
        write("fencing-baseline.json", "{\"findings\":" + "[".repeat(100_000));
        assertOneSentence(config(), "nesting depth (501) exceeds the maximum allowed (500). Restore the file");

        Files.write(folder.resolve("fencing-baseline.json"), new byte[] {(byte) 0xff, (byte) 0xfe});
        assertOneSentence(config(), "is not UTF-8 text. Restore the file");
    }

    @Test
    void warnsOfAClaimTableWithoutItsStatusColumn() throws IOException {
        write("db/V1__create.sql", """
                CREATE TABLE jobs (id INT, state TEXT, locked_until TIMESTAMP, lease_epoch BIGINT NOT NULL DEFAULT 0);
                """);

        assertThat(notes(config().withTables("", "jobs")))
                .singleElement()
                .satisfies(note -> assertThat(note)
                        .startsWith("The claim table jobs has no column status")
                        .contains("statusColumn = \"…\"", "leaseColumn = \"…\"")
                        .endsWith("Its columns are id, state, locked_until, lease_epoch."));
        assertThat(notes(config().withTables("", "jobs:lease_epoch:state"))).isEmpty();
    }
}
