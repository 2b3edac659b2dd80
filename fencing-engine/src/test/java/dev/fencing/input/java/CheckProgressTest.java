package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.run.check.sources.JavaSourceCheck;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.check.SqlRules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class CheckProgressTest {

    @Test
    void theWorkForOtherFilesIsNotShownAsTheCheckOfTheFirst() {
        JavaFile job = new JavaFile("Job.java", "class Job { Store store; void run() { store.clear(); } }");
        JavaFile store = new JavaFile("Store.java", """
                class Store {
                    org.springframework.jdbc.core.JdbcTemplate jdbc;
                    void clear() { jdbc.update("DELETE FROM goods"); }
                }""");
        Declarations tables = TableOptions.parse("goods:-:TRANSACTION", "");
        LocalDate today = LocalDate.of(2026, 1, 1);
        List<String> lines = new ArrayList<>();

        new JavaSourceCheck(JavaSources.read(List.of(job, store), List.of(), List.of(), OptionalInt.empty()))
                .check(
                        tables,
                        new SqlRules(tables, today),
                        today,
                        Set.of(),
                        Map.of(),
                        Map.of(),
                        Set.of(),
                        List.of(),
                        lines::add);

        assertThat(lines)
                .containsSubsequence(
                        "finding the writes in Store.java",
                        "following the calls that lead to writes",
                        "checking source file 2 of 2 (Store.java)")
                .noneMatch(line -> line.contains("1 of 2"));
    }
}
