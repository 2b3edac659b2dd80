package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.fixtures.cases.Javac;
import dev.fencing.fixtures.compatibility.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Command lines that a release accepted still run, and end with the same exit code. */
@Tag("slow")
final class ReleasedCommandsTest {

    /**
     * Each line is an exit code and the arguments. The commands run in order, in a copy of the release's project. The
     * later releases have the same files as the tenth.
     */
    @ParameterizedTest
    @EnumSource(
            mode = Mode.EXCLUDE,
            names = {"FIRST", "ELEVENTH", "TWELFTH", "THIRTEENTH", "FOURTEENTH", "FIFTEENTH", "SIXTEENTH"})
    void everyCommandKeepsItsExitCode(Release release, @TempDir Path folder) throws Exception {
        release.copy("project", folder);
        try (Connection live = DriverManager.getConnection("jdbc:h2:" + folder + "/live", "operator", "secret");
                Statement sql = live.createStatement()) {
            for (String script : List.of("schema-h2.sql", "application.sql", "marks-h2.sql")) {
                Release.SIXTH.run(script, sql, "h2");
            }
            sql.execute("UPDATE job_epoch SET epoch = 100");
        }

        for (String line : release.lines("commands.txt")) {
            StringWriter output = new StringWriter();
            PrintWriter printed = new PrintWriter(output, true);
            int exit = Main.run(
                    folder,
                    new Terminal(printed, printed),
                    Stream.of(line.substring(2).split(" ", -1))
                            .map(word -> word.replace("${folder}", folder.toString()))
                            .toArray(String[]::new));

            assertThat(exit).as("%s%n%s", line, output).isEqualTo(Integer.parseInt(line.substring(0, 1)));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SEVENTH", "EIGHTH", "NINTH", "TENTH"})
    void aBaselineOfStoredStatementsAndUnexplainedCallsStillAcceptsThem(Release release, @TempDir Path folder)
            throws IOException {
        release.copy("indirect", folder);
        Javac.withoutChecks(folder.resolve("classes"), List.of(folder.resolve("library/Database.java")));
        String[] check =
                "check --tables=ledger:-:TRANSACTION --class-path=classes --fail-on=warning src".split(" ", -1);
        StringWriter output = new StringWriter();
        Terminal terminal = new Terminal(new PrintWriter(output, true), new PrintWriter(output, true));

        assertThat(Main.run(folder, terminal, check)).as("%s", output).isZero();

        Files.delete(folder.resolve("fencing-baseline.json"));
        assertThat(Main.run(folder, terminal, check)).isOne();
        assertThat(output.toString()).contains("3 errors");
    }

    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "FIRST")
    void theCommandsUseEveryReleasedOption(Release release) throws IOException {
        List<String> commands = release.lines("commands.txt");

        assertThat(release.lines("options.txt")).allSatisfy(line -> {
            String[] words = line.split("[ =]", -1);
            assertThat(commands)
                    .anyMatch(command -> command.matches(". " + words[0] + "( .*)? " + words[1] + "( .*)?"));
        });
    }
}
