package dev.fencing.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Migration;
import dev.fencing.sql.SqlSource;
import dev.fencing.sql.tables.TableOptions;
import dev.fencing.sqlrules.Edits;
import dev.fencing.sqlrules.check.SqlRules;
import dev.fencing.sqlrules.context.SqlOrigin;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Findings stand in the file, and what would mend them can be put in place, in a script as in a migration. */
class FindingsFuzzTest {

    private static final SqlRules CHECKER = new SqlRules(
            TableOptions.parse(
                    "inventory:writer_epoch:STRICT,report_line:writer_epoch:REENTRANT", "jobs:lease_epoch:status"),
            LocalDate.of(2026, 6, 1));

    @SqlFuzzTest
    void findings(byte[] bytes) {
        SqlSource source = FuzzedSql.source(bytes);
        BoundedTime.hold(source.text().length(), () -> read(source));
    }

    private static void read(SqlSource source) {
        List<Migration> history = List.of(new Migration("V1", List.of(source)));
        CHECKER.withSchema(CHECKER.schemaAfter(history));
        for (CheckResult result :
                List.of(CHECKER.script(source, SqlOrigin.Script.SQL), CHECKER.history(history, Optional.empty()))) {
            result.findings().forEach(finding -> stands(finding, source.text().text()));
        }
    }

    private static void stands(Finding finding, String text) {
        assertThat(finding.start()).isBetween(0, text.length());
        assertThat(finding.end()).isBetween(finding.start(), text.length());
        assertThat(Edits.apply(text, finding.edits())).isNotNull();
    }
}
