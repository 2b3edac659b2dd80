package dev.fencing.sqlrules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.SqlOrigin;
import java.lang.management.ManagementFactory;
import java.time.LocalDate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The running time is linear in the length of the text: 16 times the text takes about 16 times as long, whereas a
 * quadratic algorithm would take 256 times. It measures the thread's CPU time, so a busy machine does not affect it.
 */
class GrowthTest {

    private static final int SHORT = 10_000;
    private static final int TIMES = 16;
    private static final int MOST_GROWTH = 4 * TIMES;
    private static final int TRIES = 4;

    /** The shortest time that is compared. Shorter times mostly reflect the clock's resolution and JIT compilation. */
    private static final long LEAST_NANOSECONDS = 3_000_000;

    private static final SqlRules CHECKER = new SqlRules(
            TableOptions.parse("inventory:writer_epoch:STRICT", "jobs:lease_epoch:status"), LocalDate.of(2026, 6, 1));

    @ParameterizedTest(name = "{0}: {1}[{2}]{3}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "mysql|UPDATE |inventory, jobs, | x SET a = 1",
                "mysql|DELETE |inventory, jobs, |x FROM inventory, jobs",
                "mysql|DELETE inventory, jobs FROM |inventory, jobs, |x",
                "mysql|CREATE PROCEDURE p() |BEGIN IF a THEN DELETE FROM inventory; |END",
                "postgresql|DO $$ |BEGIN DELETE FROM inventory; |END $$",
                "postgresql|DO $$ BEGIN |BEGIN EXECUTE 'DELETE FROM inventory' |END $$",
                "postgresql|BEGIN; |PREPARE a AS | DELETE FROM inventory",
                "postgresql|UPDATE inventory SET a = 1 FROM |x JOIN |y WHERE a = b",
                "postgresql|BEGIN |x THEN UPDATE |; DELETE FROM inventory",
                "postgresql|BEGIN |x THEN MERGE |; DELETE FROM inventory",
                "postgresql||(SELECT |; DELETE FROM inventory",
                "postgresql||(UPDATE x |; DELETE FROM inventory",
                "postgresql||WITH a AS (SELECT 1) EXPLAIN ANALYZE |; DELETE FROM inventory",
                "postgresql||DO 'SELECT $a$'; |DELETE FROM inventory",
                "sqlserver||CREATE FUNCTION f() RETURNS void AS |; DELETE FROM inventory",
                "sqlserver||EXECUTE 'DELETE FROM inventory' |",
                "sqlserver||EXEC('DELETE FROM inventory WHERE a = ''b'); |",
            })
    @Tag("long")
    void timeIsLinearInTheLengthOfTheText(String dialect, String head, String piece, String tail) {
        long small = shortest(source(dialect, head, piece, tail, SHORT));
        long large = shortest(source(dialect, head, piece, tail, SHORT * TIMES));

        assertThat(large).isLessThan(MOST_GROWTH * Math.max(small, LEAST_NANOSECONDS));
    }

    @ParameterizedTest
    @CsvSource({"1", "2000"})
    @Tag("slow")
    void longDynamicSqlIsNotParsedForEachExecution(int runs) {
        String text = "DECLARE @s varchar(max) = 'DELETE FROM inventory WHERE " + "a = 1 OR ".repeat(20_000) + "a = 1';"
                + " EXEC(@s);".repeat(runs);

        CheckResult result = CHECKER.script(source("sqlserver", text), SqlOrigin.Script.SQL);

        assertThat(result.findings()).extracting(Finding::rule).contains(Rule.MissingEpochPredicate);
        if (runs > 1) {
            assertThat(result.findings()).extracting(Finding::rule).contains(Rule.UnparsableSql);
        }
    }

    private static SqlSource source(String dialect, String head, String piece, String tail, int length) {
        String before = head == null ? "" : head;
        return source(dialect, before + piece.repeat(length / piece.length()) + (tail == null ? "" : tail));
    }

    private static SqlSource source(String dialect, String text) {
        return new SqlSource("grown.sql", SqlText.of(text), DialectNames.named(dialect));
    }

    private static long shortest(SqlSource source) {
        return LongStream.generate(() -> timed(source)).limit(TRIES).min().orElseThrow();
    }

    private static long timed(SqlSource source) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        CHECKER.script(source, SqlOrigin.Script.SQL);
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start;
    }
}
