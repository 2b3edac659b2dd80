package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.report.Coverage;
import dev.fencing.report.Report;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.TestConfig;
import dev.fencing.sql.syntax.dialect.Drivers;
import dev.fencing.sql.tables.Declarations;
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
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the dialect of a file is chosen, and how its tool splits it. */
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
            """)
    void theReportSaysHowAFileWasRead(String drivers, String file, String sql, String how) throws IOException {
        write("db/" + file, sql);

        assertThat(with(drivers, config()).check().coverage().inputs())
                .extracting(Coverage.Input::line)
                .containsExactly("db/" + file + "\tanalysed\t" + how);
        assertThat(with(drivers, config().withDialect("sqlite"))
                        .check()
                        .coverage()
                        .inputs())
                .extracting(Coverage.Input::reason)
                .containsExactly("as sqlite, from the option");
    }

    @Test
    void aDelimiterCommandShowsMySql() throws IOException {
        theReportSaysHowAFileWasRead("none", "a.sql", """
                DELIMITER $$
                SELECT 1$$""", "as mysql, from the syntax");
    }

    /** The module's drivers, and a script in which a wrong reading would miss the write. */
    static List<Arguments> scriptsWithOneStaleWrite() {
        return List.of(
                // Without a driver, a write counts if any database would run it.
                arguments("none", """
                        SELECT 'it\\'s';
                        UPDATE inventory SET quantity = 0;
                        SELECT 'it\\'s';"""),
                arguments("none", """
                        SELECT 'O\\'Neill';
                        UPDATE inventory SET quantity = 0;
                        -- that's all"""),
                arguments("none", """
                        /* a /* b */ ' */ UPDATE inventory SET quantity = 0;
                        -- it's done"""),
                arguments("none", "/* /* */ -- */ UPDATE inventory SET quantity = 0;"),
                arguments("none", """
                        SELECT 1;
                        // again
                        UPDATE inventory SET quantity = 0;"""),
                arguments("none", """
                        PROMPT it's time
                        UPDATE inventory SET quantity = 0;"""),
                arguments("none", "SELECT 5--1 FROM DUAL; UPDATE inventory SET quantity = 0;"),
                // H2 has comments of its own, and no escapes.
                arguments("h2", """
                        SELECT 1;
                        // it's time
                        UPDATE inventory SET quantity = 0;"""),
                arguments("h2", """
                        SELECT `a`, 'C:\\';
                        UPDATE inventory SET quantity = 0;
                        -- that's all"""),
                // The script is meant for another database than the driver's.
                arguments("postgresql", """
                        SELECT 'it\\'s';
                        UPDATE inventory SET quantity = 0;
                        SELECT 'it\\'s';"""),
                arguments("postgresql", """
                        SELECT 'O\\'Neill';
                        UPDATE inventory SET quantity = 0;
                        -- that's all"""),
                arguments("postgresql", """
                        SELECT 1 # it's one
                        ;UPDATE inventory SET quantity = 0;
                        -- that's all"""),
                arguments("postgresql", "UPDATE `inventory` SET quantity = 0;"),
                arguments("postgresql", "UPDATE [inventory] SET quantity = 0;"),
                arguments("postgresql", "UPDATE i SET quantity = 0 FROM inventory i;"),
                arguments("postgresql", "WITH c AS (SELECT * FROM inventory) UPDATE c SET quantity = 0;"),
                arguments("postgresql", "/*!50001 UPDATE inventory SET quantity = 0 */;"),
                // psql runs what follows two backslashes.
                arguments("postgresql", "\\echo next \\\\ UPDATE inventory SET quantity = 0;"),
                // A tool may split a script at its line ends.
                arguments("postgresql", """
                        TRUNCATE note
                        TRUNCATE inventory"""),
                // A setting changes whether a backslash escapes a quote.
                arguments("postgresql", """
                        SET standard_conforming_strings = off; SELECT '\\''; UPDATE inventory SET quantity = 0; -- '"""),
                arguments("postgresql", """
                        SET LOCAL standard_conforming_strings TO off; COMMIT; SELECT '\\'; UPDATE inventory SET quantity = 0; -- '"""),
                // Liquibase splits a changeSet and strips its comments by its own rules.
                arguments("postgresql", """
                        --liquibase formatted sql
                        --changeset shop:1
                        VACUUM note
                        GO
                        UPDATE inventory SET quantity = 0;"""),
                arguments("mysql", """
                        --liquibase formatted sql
                        --changeset shop:1
                        OPTIMIZE TABLE note
                        /
                        UPDATE inventory SET quantity = 0;"""),
                arguments("mysql", """
                        --liquibase formatted sql
                        --changeset shop:1
                        SELECT 1 --5 o'clock
                        ;UPDATE inventory SET quantity = 0;
                        -- '"""),
                arguments("mysql", """
                        --liquibase formatted sql
                        --changeset shop:1 stripComments:false
                        SELECT 5--1; UPDATE inventory SET quantity = 0;"""),
                arguments("mysql", """
                        --liquibase formatted sql
                        --changeset shop:1 endDelimiter://
                        # it's first
                        FLUSH TABLES//
                        UPDATE inventory SET quantity = 0//"""),
                // The script does not suit MySQL's usual rules.
                arguments("mysql", """
                        SELECT 1 --the buyer's
                        ;UPDATE inventory SET quantity = 0;
                        -- '"""),
                arguments("mysql", """
                        SELECT 'C:\\exports\\';
                        UPDATE inventory SET quantity = 0;
                        SELECT 'D:\\archive\\';"""),
                arguments("mysql", """
                        SELECT 'C:\\';
                        UPDATE inventory SET quantity = 0;
                        -- that's all"""),
                arguments("mysql", "SELECT sku INTO inventory FROM note;"),
                // The SQL mode changes whether a backslash escapes a quote.
                arguments("mysql", """
                        SET sql_mode = 'NO_BACKSLASH_ESCAPES'; SELECT '\\'; UPDATE inventory SET quantity = 0; -- '"""),
                arguments("mysql", """
                        SET sql_mode = 'NO_BACKSLASH_ESCAPES'; SET sql_mode = @old; SELECT '\\''; UPDATE inventory SET quantity = 0; -- '"""),
                // Flyway accepts the delimiter on the next line.
                arguments("mysql", """
                        DELIMITER
                        $$
                        CREATE PROCEDURE p() BEGIN
                        # again
                        UPDATE inventory SET quantity = 0; END
                        $$"""));
    }

    @ParameterizedTest
    @MethodSource("scriptsWithOneStaleWrite")
    void noWriteIsHidden(String drivers, String script) throws IOException {
        write("db/a.sql", script);

        assertThat(findings(with(drivers, config())))
                .singleElement()
                .asString()
                .containsAnyOf("MissingEpochPredicate", "UnfencedWrite", "UnparsableSql");
    }

    /** The module's drivers, and a script in which a wrong reading would report a write. */
    static List<Arguments> scriptsWithoutStaleWrite() {
        return List.of(
                // The stale write is in a comment or a string.
                arguments("h2", "SELECT 1; // first; UPDATE inventory SET quantity = 0;"),
                arguments("mysql", "SELECT 'don\\'t; UPDATE inventory SET quantity = 0;';"),
                arguments("mysql", """
                        SET GLOBAL sql_mode = 'NO_BACKSLASH_ESCAPES'; SELECT '\\'; UPDATE inventory SET quantity = 0; -- ';"""),
                arguments("mysql", """
                        --liquibase formatted sql
                        --changeset shop:1
                        SELECT 5 --1; UPDATE inventory SET quantity = 0;"""),
                arguments("postgresql", """
                        SET standard_conforming_strings = off; SELECT '\\'; UPDATE inventory SET quantity = 0; -- ';"""),
                // The write is fenced.
                arguments("postgresql", """
                        --liquibase formatted sql
                        --changeset shop:1
                        /* data/*.csv */ UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch;"""),
                arguments("none", """
                        UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch --only one row
                        AND sku = 'a';"""),
                arguments("none", """
                        UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch AND label LIKE 'a\\_%' ESCAPE '\\';"""),
                arguments("none", """
                        UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch AND tags #>> '{a}' = 'b';"""),
                arguments("none", """
                        --liquibase formatted sql
                        --changeset shop:1
                        UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch
                        PRINT 1
                        GO
                        UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch
                        UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch
                        GO"""));
    }

    @ParameterizedTest
    @MethodSource("scriptsWithoutStaleWrite")
    void aQuotedOrFencedWriteIsNoError(String drivers, String script) throws IOException {
        write("db/a.sql", script);

        assertThat(findings(with(drivers, config()))).isEmpty();
    }

    @Test
    void aPredicateThatDependsOnTheDialectAsksForIt() throws IOException {
        write("db/a.sql", """
                UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch AND quantity > 0--1 OR sku = 'a'""");

        assertThat(remedies(config())).singleElement().asString().contains("dialect");
        assertThat(findings(with("mysql", config()))).singleElement().asString().endsWith("MissingEpochPredicate");
        assertThat(findings(with("postgresql", config()))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"mysql-connector-j-9.4.0.jar, mysql", "r2dbc-mysql-1.4.1.jar, mysql", "jtds-1.3.1.jar, sqlserver"})
    void h2BesideAnotherDriverDoesNotCount(String jar, String database) throws IOException {
        write("db/a.sql", "SELECT 1");
        String drivers = String.join(" ", Drivers.among(Stream.of("h2-2.3.232.jar", jar)));

        assertThat(with(drivers, config()).check().coverage().inputs())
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
    @ValueSource(strings = {"""
                        OPTIMIZE TABLE note
                        -- no; semicolon
                        UPDATE inventory SET quantity = 0
                        """, """
                        SELECT 1 --5 o'clock
                        ;UPDATE inventory SET quantity = 0;
                        -- '"""})
    void anInitScriptIsSplitAsSpringSplitsIt(String script) throws IOException {
        write("db/application.properties", "spring.sql.init.mode=always");
        write("db/data.sql", script);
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
        TestConfig config = with(drivers, config().withBaseline("baseline.json"));
        Report report = config.check();

        assertThat(report.findings()).isEmpty();
        assertThat(report.baselined()).hasSize(7);

        write("db/escape.sql", Files.readString(folder.resolve("db/escape.sql")).replace("men", "women"));
        assertThat(findings(config)).isNotEmpty();
    }

    private static TestConfig with(String drivers, TestConfig config) {
        List<String> databases = drivers.equals("none") ? List.of() : List.of(drivers.split(" ", -1));
        return config.withDeclaring(
                new ExternalDeclarations(List.of(), List.of(), Declarations.none(), List.of(), databases));
    }
}
