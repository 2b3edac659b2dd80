package dev.fencing.sqlrules.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.tables.TableOptions;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unread input is an error if it appears to write a declared table, and otherwise a warning. */
final class UnreadPartCheckTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run("DELETE FROM app.inventory")                        | UnparsableSql
            run("DELETE FROM stock$log")                            | UnparsableSql
            run("DELETE FROM inventory\\nWHERE n = 1")              | UnparsableSql
            run("UPDATE a JOIN inventory i USING (id) SET i.n = 0") | UnparsableSql
            run("DELETE FROM inventory.audit")                      | UnreadInput
            run("INSERT INTO audit SELECT * FROM inventory")        | UnreadInput
            copy inventory.csv backup                               | UnreadInput
            """)
    void ruleDependsOnWhetherTheUnreadContentWritesADeclaredTable(String content, Rule expected) {
        UnreadPart part = new UnreadPart(
                UnreadPart.Kind.EXECUTED,
                "a.ps1",
                0,
                content.length(),
                content,
                SqlText.of(""),
                "Not read.",
                "Review it.");
        assertThat(UnreadPartCheck.addTo(
                                CheckResult.empty(),
                                List.of(part),
                                TableOptions.parse("inventory,stock$log", ""),
                                LocalDate.EPOCH)
                        .findings())
                .extracting(Finding::rule)
                .containsExactly(expected);
    }
}
