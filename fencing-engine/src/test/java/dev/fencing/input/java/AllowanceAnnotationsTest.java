package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.java.JavaChecker;
import dev.fencing.java.JavaProgram;
import dev.fencing.java.program.resolve.ClasspathLookup;
import dev.fencing.java.syntax.tree.SourceFile;
import dev.fencing.sql.tables.TableOptions;
import java.time.LocalDate;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code @UnfencedWriteAllowed} allows what it says, and nothing else. {@code AllowancesTest} covers SQL comments. */
final class AllowanceAnnotationsTest {

    private static final LocalDate TODAY = LocalDate.of(2026, 6, 1);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tables = "inventory", reason = "why"                       |
            tables = "app.inventory", reason = "why"                   |
            tables = {"report_line", "Inventory"}, reason = "why"      |
            tables = "inventory", reason = "why", until = "2026-06-01" |
            tables = "inventory", reason = "why", until = "2026-05-31" | InvalidAllowance.*expired on 2026-05-31.*
            tables = "inventory", reason = "why", until = "spring"     | InvalidAllowance.*'spring' is not a date.*
            tables = "inventory", reason = " "                         | InvalidAllowance.*no reason.*
            tables = {}, reason = "why"                                | InvalidAllowance.*no table.*; UnfencedWrite.*
            tables = "inventry", reason = "why"                        | InvalidAllowance.*inventry.*; UnfencedWrite.*
            tables = "report_line", reason = "why"                     | UnfencedWrite.*; UnusedAllowance.*
            """)
    void anAllowanceNamesItsTablesItsReasonAndItsLastDay(String attributes, String expected) {
        String source = """
                class A {
                    @dev.fencing.annotations.UnfencedWriteAllowed(%s)
                    void clear(java.sql.Statement sql) throws Exception {
                        sql.execute("DELETE FROM app.inventory");
                    }
                }
                """.formatted(attributes);

        assertThat(String.join("; ", findings(source))).matches(expected == null ? "" : expected);
    }

    private static List<String> findings(String source) {
        SourceFile file = ((SourceParser.Parsed.Read) new SourceParser(OptionalInt.empty())
                        .parseAll(List.of(new JavaFile("A.java", source)))
                        .get(0))
                .file();
        JavaProgram module = JavaProgram.of(List.of(file), ClasspathLookup.none());
        return new JavaChecker(module, TableOptions.parse("inventory,report_line", ""), TODAY, true)
                .check(file).findings().stream()
                        .map(finding -> finding.rule() + ": " + finding.message())
                        .sorted()
                        .toList();
    }
}
