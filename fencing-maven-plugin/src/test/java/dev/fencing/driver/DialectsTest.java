package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.sql.dialect.Drivers;
import dev.fencing.table.Declarations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the dialect of a file is chosen, and how its tool splits it. In the tables, a tilde is a line break. */
@Tag("slow")
final class DialectsTest extends CheckedFolder {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            mysql            | a.sql                   | SELECT 1                | as mysql, from the driver
            h2 mysql         | a.sql                   | SELECT 1                | as mysql, from the driver
            mysql postgresql | a.sql                   | SELECT 1                | in each possible dialect
            db2 h2           | a.sql                   | SELECT 1                | in each possible dialect
            mysql            | postgresql/V1__a.sql    | SELECT 1                | as postgresql, from the path
            mysql            | schema-h2.sql           | SELECT 1                | as h2, from the path
            mysql            | V1.2__a.h2.sql          | SELECT 1                | as h2, from the path
            mysql            | V1.2__from_oracle.sql   | SELECT 1                | as mysql, from the driver
            mysql            | 007-from-oracle.sql     | SELECT 1                | as mysql, from the driver
            mysql            | a.sql                   | SELECT GETDATE()        | as sqlserver, from the syntax
            none             | a.sql                   | SELECT `a`, '$2a$10$x'  | as mysql, from the syntax
            none             | a.sql                   | SELECT 1 -- see `note`  | in each possible dialect
            none             | a.sql                   | DELIMITER $$~SELECT 1$$ | as mysql, from the syntax
            """)
    void theReportSaysHowAFileWasRead(String drivers, String file, String sql, String how) throws IOException {
        write("db/" + file, sql.replace('~', '\n'));

        assertThat(CheckRun.of(with(drivers, config())).coverage().inputs())
                .extracting(Coverage.Input::line)
                .containsExactly("db/" + file + "\tanalysed\t" + how);
        assertThat(CheckRun.of(with(drivers, config().withDialect("sqlite")))
                        .coverage()
                        .inputs())
                .extracting(Coverage.Input::reason)
                .containsExactly("as sqlite, from the option");
    }

    /** Each script has one write, at {@code @W} unless it is spelt out. {@code @L} begins a changeSet. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            none       | SELECT 'it\\'s';~@W;~SELECT 'it\\'s';
            none       | SELECT 'O\\'Neill';~@W;~-- that's all
            none       | /* a /* b */ ' */ @W;~-- it's done
            none       | /* /* */ -- */ @W;
            none       | SELECT 1;~// again~@W;
            none       | PROMPT it's time~@W;
            none       | SELECT 5--1 FROM DUAL; @W;
            h2         | SELECT 1;~// it's time~@W;
            h2         | SELECT `a`, 'C:\\';~@W;~-- that's all
            postgresql | SELECT 'it\\'s';~@W;~SELECT 'it\\'s';
            postgresql | SELECT 'O\\'Neill';~@W;~-- that's all
            postgresql | SELECT 1 # it's one~;@W;~-- that's all
            postgresql | UPDATE `inventory` SET quantity = 0;
            postgresql | UPDATE [inventory] SET quantity = 0;
            postgresql | UPDATE i SET quantity = 0 FROM inventory i;
            postgresql | WITH c AS (SELECT * FROM inventory) UPDATE c SET quantity = 0;
            postgresql | /*!50001 @W */;
            postgresql | \\echo next \\\\ @W;
            postgresql | TRUNCATE note~TRUNCATE inventory
            postgresql | SET standard_conforming_strings = off; SELECT '\\''; @W; -- '
            postgresql | SET LOCAL standard_conforming_strings TO off; COMMIT; SELECT '\\'; @W; -- '
            postgresql | @L~VACUUM note~GO~@W;
            mysql      | @L~OPTIMIZE TABLE note~/~@W;
            mysql      | @L~SELECT 1 --5 o'clock~;@W;~-- '
            mysql      | @L stripComments:false~SELECT 5--1; @W;
            mysql      | @L endDelimiter://~# it's first~FLUSH TABLES//~@W//
            mysql      | SELECT 1 --the buyer's~;@W;~-- '
            mysql      | SELECT 'C:\\exports\\';~@W;~SELECT 'D:\\archive\\';
            mysql      | SELECT 'C:\\';~@W;~-- that's all
            mysql      | SELECT sku INTO inventory FROM note;
            mysql      | SET sql_mode = 'NO_BACKSLASH_ESCAPES'; SELECT '\\'; @W; -- '
            mysql      | SET sql_mode = 'NO_BACKSLASH_ESCAPES'; SET sql_mode = @old; SELECT '\\''; @W; -- '
            mysql      | DELIMITER~$$~CREATE PROCEDURE p() BEGIN~# again~@W; END~$$
            """)
    void noWriteIsHidden(String drivers, String script) throws IOException {
        write("db/a.sql", expand(script));

        assertThat(findings(with(drivers, config())))
                .singleElement()
                .asString()
                .containsAnyOf("MissingEpochPredicate", "UnfencedWrite", "UnparsableSql");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            h2         | SELECT 1; // first; @W;
            mysql      | SELECT 'don\\'t; @W;';
            mysql      | SET GLOBAL sql_mode = 'NO_BACKSLASH_ESCAPES'; SELECT '\\'; @W; -- ';
            mysql      | @L~SELECT 5 --1; @W;
            postgresql | SET standard_conforming_strings = off; SELECT '\\'; @W; -- ';
            postgresql | @L~/* data/*.csv */ @F;
            none       | @F --only one row~AND sku = 'a';
            none       | @F AND label LIKE 'a\\_%' ESCAPE '\\';
            none       | @F AND tags #>> '{a}' = 'b';
            none       | @L~@F~PRINT 1~GO~@F~@F~GO
            """)
    void aQuotedOrFencedWriteIsNoError(String drivers, String script) throws IOException {
        write("db/a.sql", expand(script));

        assertThat(findings(with(drivers, config()))).isEmpty();
    }

    @Test
    void aPredicateThatDependsOnTheDialectAsksForIt() throws IOException {
        write("db/a.sql", expand("@F AND quantity > 0--1 OR sku = 'a'"));

        assertThat(remedies(config())).singleElement().asString().contains("dialect");
        assertThat(findings(with("mysql", config()))).singleElement().asString().endsWith("MissingEpochPredicate");
        assertThat(findings(with("postgresql", config()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"mysql-connector-j-9.4.0.jar, mysql", "r2dbc-mysql-1.4.1.jar, mysql", "jtds-1.3.1.jar, sqlserver"})
    void h2BesideAnotherDriverDoesNotCount(String jar, String database) throws IOException {
        write("db/a.sql", "SELECT 1");
        String drivers = String.join(" ", Drivers.among(Stream.of("h2-2.3.232.jar", jar)));

        assertThat(CheckRun.of(with(drivers, config())).coverage().inputs())
                .extracting(Coverage.Input::reason)
                .containsExactly("as " + database + ", from the driver");
    }

    @Test
    void h2BesideMySqlAddsNoReading() throws IOException {
        write("db/fenced.sql", """
                UPDATE inventory SET quantity = 0, writer_epoch = :epoch
                 WHERE id = 1 # the main store
                   AND writer_epoch < :epoch;
                """);
        write("db/stale.sql", """
                UPDATE inventory SET quantity = 0, writer_epoch = :epoch
                 WHERE id = 1 # AND writer_epoch < :epoch
                """);

        assertThat(findings(with("h2 mysql", config())))
                .singleElement()
                .asString()
                .contains("stale.sql");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OPTIMIZE TABLE note~-- no; semicolon~@W~", "SELECT 1 --5 o'clock~;@W;~-- '"})
    void anInitScriptIsSplitAsSpringSplitsIt(String script) throws IOException {
        write("db/application.properties", "spring.sql.init.mode=always");
        write("db/data.sql", expand(script));
        ResourceDirectory resources =
                new ResourceDirectory(folder.resolve("db"), "", List.of(), List.of(), Optional.empty());
        Project project =
                new Project(folder, List.of(resources), List.of(), List.of(), Map.of(), List.of(), List.of(), false);

        assertThat(findings(with("mysql", config().withProject(project, List.of()))))
                .singleElement()
                .asString()
                .endsWith("MissingEpochPredicate");
    }

    /** Release 0.12.0 wrote the baseline in that folder, and read its files in other dialects. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "mysql", "postgresql"})
    void aBaselineOutlivesAChangeOfTheDialect(String drivers) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/dialect-baseline"))) {
            for (Path file : files.toList()) {
                String name = String.valueOf(file.getFileName());
                write(name.endsWith(".json") ? name : "db/" + name, Files.readString(file));
            }
        }
        CheckConfig config = with(drivers, config().withBaseline("baseline.json"));
        Report report = CheckRun.of(config);

        assertThat(report.findings()).isEmpty();
        assertThat(report.baselined()).hasSize(7);

        write("db/escape.sql", Files.readString(folder.resolve("db/escape.sql")).replace("men", "women"));
        assertThat(findings(config)).isNotEmpty();
    }

    private static String expand(String script) {
        return script.replace("@L", "--liquibase formatted sql~--changeset shop:1")
                .replace("@W", STALE.replace(";\n", ""))
                .replace("@F", FENCED.replace(";\n", ""))
                .replace('~', '\n');
    }

    private static CheckConfig with(String drivers, CheckConfig config) {
        List<String> databases = drivers.equals("none") ? List.of() : List.of(drivers.split(" ", -1));
        return config.withDeclaring(new TableIndexes(List.of(), List.of(), Declarations.none(), List.of(), databases));
    }
}
