package dev.fencing.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.finding.CallPaths;
import dev.fencing.finding.CheckResult;
import dev.fencing.finding.Finding;
import dev.fencing.finding.Rule;
import dev.fencing.report.ConsoleReport.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ConsoleReportTest {

    @Test
    void aFindingIsFormattedLikeACompilerError() {
        Report report = Reports.of("db/V1__x.sql", "-- repair\n\tUPDATE inventory SET quantity = 0;\n");

        assertThat(ConsoleReport.of(report).get(0).text()).isEqualTo("""
                        db/V1__x.sql:2:2: error: [MissingEpochPredicate] inventory is written without its epoch
                            \tUPDATE inventory SET quantity = 0;
                            \t^
                          fix: add AND writer_epoch < :epoch
                          see: mvn fencing:explain -Dpage=MissingEpochPredicate""");
    }

    @Test
    void findingsAreSortedByPathAndPosition() {
        Report report = Reports.of(Map.of("b.sql", "UPDATE a;\nUPDATE b", "a.sql", "UPDATE c", "B.sql", "UPDATE d"));

        assertThat(report.findings())
                .extracting(f -> f.place().toString())
                .containsExactly("B.sql:1:1", "a.sql:1:1", "b.sql:1:1", "b.sql:2:1");
    }

    @Test
    void theSummarySaysWhatWasScanned() {
        List<Message> messages = ConsoleReport.of(Reports.of("a.sql", "UPDATE c"));

        assertThat(messages.get(messages.size() - 1).text())
                .isEqualTo("Scanned 1 SQL script: 1 write to 1 declared table (1 violating); 1 error.");
    }

    @Test
    void theSummaryCountsBaselinedFindings() {
        Report found = Reports.of("a.sql", "UPDATE c");
        Report heldBack = new Report(List.of(), found.findings(), List.of(), found.sites(), found.coverage());

        List<Message> messages = ConsoleReport.of(heldBack);
        assertThat(messages.get(messages.size() - 1).text())
                .endsWith("(1 baselined); no new findings, 1 in the baseline.");
    }

    @Test
    void opaqueObjectsAreCountedWithUnreadableFiles() {
        Report nothing = Reports.of("a.sql", "SELECT 1");
        Coverage coverage = new Coverage(
                List.of("inventory"),
                Set.of(),
                Map.of(Coverage.Kind.SCRIPT, 1, Coverage.Kind.MAPPER, 1),
                1,
                List.of("B.kt: not read"),
                List.of("A note."),
                List.of(),
                Set.of(),
                Overrides.NONE,
                new GuardStatus(List.of(), List.of()),
                false);
        Report report = new Report(List.of(), List.of(), List.of(), List.of(), coverage);

        assertThat(ConsoleReport.of(nothing))
                .extracting(Message::text)
                .containsExactly("Scanned 1 SQL script: no writes to 1 declared table; no findings.");
        assertThat(ConsoleReport.of(report))
                .containsExactly(
                        new Message(ConsoleReport.Level.WARNING, "B.kt: not read"),
                        new Message(ConsoleReport.Level.WARNING, "A note."),
                        new Message(
                                ConsoleReport.Level.INFO,
                                "Scanned 1 SQL script and 1 mapper file: no writes to 1 declared table; no findings. Could not fully read 2 files."));
    }

    @Test
    void aVeryLongLineIsShownAroundTheFinding() {
        Report report = Reports.of("a.sql", " ".repeat(100_000) + "UPDATE c" + " ".repeat(100_000));

        String text = ConsoleReport.of(report).get(0).text();

        assertThat(text).hasSizeLessThan(1_000).contains("UPDATE c");
        List<String> lines = text.lines().toList();
        assertThat(lines.get(2).indexOf('^')).isEqualTo(lines.get(1).indexOf("UPDATE"));
    }

    @Test
    void nothingInAFileMovesTheCursor() {
        Report report = Reports.of("a.sql", "\u001b[31mUPDATE c \u202E \uD800");

        assertThat(ConsoleReport.of(report).get(0).text()).doesNotContain("\u001b", "\u202E", "\uD800");
    }

    @Test
    void showsOneCauseInManyFilesOnce() {
        Map<String, String> files = new TreeMap<>(Map.of("a.sql", "UPDATE a;\n".repeat(3)));
        IntStream.range(10, 21).forEach(number -> files.put("b" + number + ".sql", "UPDATE a;"));

        Report statements = Reports.of(files);
        List<Finding> unknown = statements.findings().stream()
                .map(each -> each.finding().as(Rule.UnverifiableWrite))
                .toList();

        List<Message> messages =
                ConsoleReport.of(Report.of(new CheckResult(unknown, List.of()), files, Reports.coverage()));

        assertThat(messages).hasSize(3);
        assertThat(messages.get(0).text())
                .startsWith("a.sql:1:1: error")
                .contains("""
                          also: 13 more UnverifiableWrite findings with the same message, in 12 files:
                                a.sql:2, 3
                                b10.sql:1
                        """)
                .endsWith("b18.sql:1\n        and 2 more files");
        assertThat(messages.get(1).text()).contains("same kind of fix", "--html FILE");
        assertThat(messages.get(2).text()).endsWith("14 errors.");
        assertThat(ConsoleReport.of(statements))
                .as("wrong statements stay apart")
                .hasSize(14);
    }

    @Test
    void callsThatLeadToOneWriteAreOneCause() {
        Map<String, String> files = new TreeMap<>();
        List<Finding> findings = new ArrayList<>();
        for (String caller : List.of("A", "B", "C", "D", "E", "F")) {
            String writer = caller.equals("F") ? "Dao.open" : "Dao.close";
            files.put(caller + ".java", "UPDATE");
            Finding finding = Reports.finding(
                    Rule.UnfencedWrite, caller + ".java", 0, "This call of " + caller + " writes inventory.");
            CallPaths.Place call = new CallPaths.Place(caller, caller + ".run", "UPDATE", finding);
            CallPaths.Place write = new CallPaths.Place("Dao", writer, "", finding);
            findings.add(finding.along(new CallPaths(
                    List.of(new CallPaths.Entry(
                            CallPaths.Origin.JOB, "inventory", List.of(call), List.of(), List.of(), false)),
                    List.of(new CallPaths.Write(
                            "inventory",
                            write,
                            Optional.empty(),
                            List.of(call, write),
                            List.of(),
                            Optional.empty())))));
        }

        List<Message> messages =
                ConsoleReport.of(Report.of(new CheckResult(findings, List.of()), files, Reports.coverage()));

        assertThat(messages).hasSize(4);
        assertThat(messages.get(0).text())
                .contains("also: 4 more UnfencedWrite findings that lead to Dao.close, in 4 files:");
        assertThat(messages.get(1).text()).startsWith("F.java").doesNotContain("also:");
    }

    @Test
    void groupsRepeatedFindingsOfOneFile() {
        List<Message> messages = ConsoleReport.of(
                Reports.of(Map.of("data.sql", "UPDATE a;\n".repeat(26), "fix.sql", "UPDATE a;\nUPDATE b;")));

        assertThat(messages).hasSize(5);
        assertThat(messages.get(0).text())
                .startsWith("data.sql:1:1: error")
                .endsWith(
                        "also: 25 more MissingEpochPredicate findings for inventory in this file, on lines 2, 3, 4, 5, 6, 7, 8, 9, 10, 11 and 15 more");
        assertThat(messages.get(4).text()).endsWith("28 errors.");
    }

    @Test
    void findingsThatNeedAnotherFixAreNotFolded() {
        List<String> fixes = List.of(
                "Annotate Desk.a with @NonJobWriter(tables = \"inventory\").",
                "Annotate Desk.b with @FencedJob(\"desk-b\").",
                "Annotate Desk.c with @NonJobWriter(tables = \"inventory\").",
                "Annotate Desk.d with @NonJobWriter(tables = \"inventory\").");
        List<Finding> findings = IntStream.range(0, fixes.size())
                .mapToObj(i -> Reports.finding(Rule.UnfencedWrite, "Desk.java", i * 7, "")
                        .saying("This call writes inventory.", fixes.get(i)))
                .toList();

        List<Message> messages = ConsoleReport.of(Report.of(
                new CheckResult(findings, List.of()), Map.of("Desk.java", "UPDATE\n".repeat(4)), Reports.coverage()));

        assertThat(messages.get(0).text()).contains("Desk.a").endsWith("in this file, on lines 3, 4");
        assertThat(messages.get(1).text()).contains("@FencedJob").doesNotContain("also:");
    }
}
