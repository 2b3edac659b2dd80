package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.Report;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A string that has the name of a caption is a statement if code executes it, and a caption if code only prints it. */
final class ExecutedCaptionsTest extends CheckedFolder {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            static final String LABEL = SQL;                                 | USE(Texts.LABEL);
            static String label = SQL;                                       | USE(Texts.label);
            String message = SQL;                                            | USE(texts.message);
            String message = SQL; String getMessage() { return message; }    | USE(texts.getMessage());
            String describe() { return SQL; }                                | USE(texts.describe());
            public String toString() { return SQL; }                         | USE(texts.toString());
            static final List<String> LABELS = List.of(SQL);                 | Texts.LABELS.forEach(REFERENCE);
            static final List<String> LABELS = List.of(SQL);                 | Texts.LABELS.stream().forEach(REFERENCE);
            static final List<String> LABELS = List.of(SQL);                 | Texts.LABELS.forEach(each -> USE(each));
            static final List<String> LABELS = List.of(SQL);                 | for (String each : Texts.LABELS) { USE(each); }
            static final List<String> LABELS = List.of(SQL);                 | USE(Texts.LABELS.get(0));
            static final String[] ERRORS = {SQL};                            | Arrays.stream(Texts.ERRORS).forEach(REFERENCE);
            static final String[] ERRORS = {SQL};                            | ALL(Texts.ERRORS);
            static final List<String> ERRORS = List.of(SQL);                 | ALL(Texts.ERRORS.toArray(String[]::new));
            static final List<String> ERRORS = List.of(SQL);                 | ALL(Texts.ERRORS.toArray(new String[0]));
            static final Map<String, String> TITLES = Map.of("a", SQL);      | USE(Texts.TITLES.get("a"));
            static final Map<String, String> TITLES = Map.of("a", SQL);      | Texts.TITLES.values().forEach(REFERENCE);
            static final Map<String, String> ALL_OF = Map.of("label", SQL);  | Texts.ALL_OF.forEach((key, each) -> USE(each));
            record Step(String title) {} static Step STEP = new Step(SQL);   | USE(Texts.STEP.title());
            record Step(String title) {} static List<Step> STEPS = List.of(new Step(SQL)); | Texts.STEPS.forEach(each -> USE(each.title()));
            enum Step { A(SQL); final String label; Step(String label) { this.label = label; } } | for (Texts.Step each : Texts.Step.values()) { USE(each.label); }
            ``                                                               | String[] messages = {SQL}; ALL(messages);
            ``                                                               | List<String> messages = List.of(SQL); messages.forEach(REFERENCE);
            List<String> messages = new ArrayList<>(); void fill() { messages.add(SQL); } | texts.fill(); texts.messages.forEach(REFERENCE);
            """)
    void whatIsDoneWithTheStringDecides(String declaration, String use) throws IOException {
        String executed = use.replace("USE", "jdbc.update")
                .replace("REFERENCE", "jdbc::update")
                .replace("ALL(", "jdbc.batchUpdate(");
        String printed = use.replace("USE", "System.out.println")
                .replace("REFERENCE", "System.out::println")
                .replace("ALL(", "Arrays.toString(");

        for (String file : List.of("Timer", "Texts")) {
            assertThat(check(file, declaration, executed).errors()).as(file).isPositive();
            assertThat(check(file, declaration, printed).findings()).as(file).isEmpty();
        }
    }

    /** @param file the file that declares the string */
    private Report check(String file, String declaration, String use) throws IOException {
        String sql = "\"DELETE FROM parcel\"";
        String texts = "class Texts { " + declaration.replace("SQL", sql) + " }";
        write("src/Texts.java", "import java.util.*;\n" + (file.equals("Texts") ? texts : ""));
        write("src/Timer.java", """
                import java.util.*;
                import org.springframework.jdbc.core.JdbcTemplate;
                import org.springframework.scheduling.annotation.Scheduled;
                class Timer {
                    JdbcTemplate jdbc;
                    Texts texts;
                    @Scheduled(cron = "@hourly") public void run() { %s }
                }
                %s
                """.formatted(use.replace("SQL", sql), file.equals("Timer") ? texts : ""));
        return sources().withTables("parcel:-:TRANSACTION", "").check();
    }
}
