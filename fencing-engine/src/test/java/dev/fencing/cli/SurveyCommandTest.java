package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SurveyCommandTest {
    @ParameterizedTest
    @CsvSource({"., main", "shop, main", "shop/src, main", "shop/src/test, test"})
    void testsAreReadOnlyIfTheyAreNamed(String path, String read, @TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("docs"));
        for (String set : List.of("main", "test")) {
            Files.writeString(
                    Files.createDirectories(folder.resolve("shop/src/" + set)).resolve("Job.java"),
                    "package %1$s; class Job { @org.springframework.scheduling.annotation.Scheduled void %1$sJob() {} }"
                            .formatted(set));
        }
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed);

        Main.run(folder, new Terminal(out, out), "survey", path);

        assertThat(printed.toString()).contains("1 job found", "Job." + read + "Job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"src/generated", "src", "tools", "."})
    void onlyTheTestsAreLeftOut(String place, @TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve("src/main"));
        Files.createDirectories(folder.resolve("src/test"));
        Files.writeString(folder.resolve("NOTES"), "UPDATE it when it's due");
        Files.writeString(
                Files.createDirectories(folder.resolve(place)).resolve("Job.java"),
                "class Job { @org.springframework.scheduling.annotation.Scheduled void run() {} }");
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed);

        Main.run(folder, new Terminal(out, out), "survey", ".");

        assertThat(printed.toString()).contains("1 job found", "Job.run").doesNotContain("NOTES");
    }
}
