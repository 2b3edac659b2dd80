package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.report.ConsoleReport;
import dev.fencing.report.ConsoleReport.Level;
import dev.fencing.report.ConsoleReport.Message;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherLanguagesTest extends CheckedFolder {

    @Test
    void theSummaryAndAWarningCountWhatWasNotAnalysed() throws IOException {
        write("db/Job.kt", "class Job(val stock: Stock) { fun run() = stock.clear() }");
        write("db/Other.kt", "class Other");
        write("db/fix.sql", FENCED);
        write("db/Task.groovy", "class Task {}");
        write("db/Step.scala", "class Step");
        String files = "1 Groovy file and 2 Kotlin files and 1 Scala file";

        List<Message> log = ConsoleReport.of(config().check());

        assertThat(log.get(log.size() - 1).text()).contains("Not analysed, except for SQL strings: " + files + ".");
        assertThat(log)
                .filteredOn(message -> message.level() == Level.WARNING)
                .extracting(Message::text)
                .anySatisfy(text -> assertThat(text)
                        .startsWith("In " + config().build().folder())
                        .contains(files));
    }

    @Test
    void javaAloneGetsNoSuchSentence() throws IOException {
        write("db/Job.java", "class Job {}");
        write("db/fix.sql", FENCED);

        assertThat(ConsoleReport.of(config().check()))
                .singleElement()
                .satisfies(summary -> assertThat(summary.text()).endsWith("no findings."));
    }
}
