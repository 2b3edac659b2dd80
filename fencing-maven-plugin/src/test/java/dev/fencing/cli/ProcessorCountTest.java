package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources are parsed on several threads, which must not show in the output. */
@Tag("slow")
final class ProcessorCountTest {

    @TempDir
    private Path folder;

    @Test
    void theOutputIsTheSameOnOneProcessorAndOnFour() throws Exception {
        Path sources = Files.createDirectory(folder.resolve("src"));
        for (int i = 0; i < 40; i++) {
            // Earlier files take longer to parse. Each class is declared twice, so the order decides which one is
            // called.
            Files.writeString(sources.resolve("File" + i + ".java"), """
                    class Store%d {
                        %s
                        static String table() { return "%s"; }
                        void clear(java.sql.Statement s) throws Exception { s.execute("DELETE FROM " + Store%d.table()); }
                    %s""".formatted(
                            i / 2,
                            "void unused(int a) {}".repeat(10 * (40 - i)),
                            i % 3 == 0 ? "audit" : "inventory",
                            (i / 2 + 1) % 20,
                            i == 7 ? "" : "}"));
        }

        assertThat(check(4))
                .contains("[UnfencedWrite]", "cannot be parsed as Java")
                .isEqualTo(check(1));
    }

    /** Returns the console's output, followed by the SARIF. */
    private String check(int processors) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=" + processors,
                Main.class.getName(),
                "check",
                "--tables=inventory",
                "--sarif=out.sarif",
                "src");
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Path log = folder.resolve("output.txt");
        Path sarif = folder.resolve("out.sarif");
        Files.deleteIfExists(sarif);
        // Standard error has the progress of a slow run.
        Process check = command.directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(check.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            check.destroyForcibly();
        }
        return Files.readString(log) + Files.readString(sarif);
    }
}
