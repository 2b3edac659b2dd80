package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources and scripts are read on several threads, which must not show in the output. */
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

        assertThat(check(4, "--tables=inventory"))
                .contains("[UnfencedWrite]", "cannot be parsed as Java")
                .isEqualTo(check(1, "--tables=inventory"));
    }

    /** The statements of all scripts make one protocol, whose findings name the first statement that does not fit. */
    @Test
    void scriptsWithAClaimTableGiveTheSameProtocol() throws Exception {
        Path sources = Files.createDirectory(folder.resolve("src"));
        Files.writeString(sources.resolve("Worker.java"), """
                import dev.fencing.annotations.*;
                import org.springframework.jdbc.core.JdbcTemplate;
                class Worker {
                    @ClaimStatement long claim(JdbcTemplate jdbc) {
                        return jdbc.queryForObject("UPDATE jobs SET status = 'claimed', lease_epoch = lease_epoch + 1,"
                            + " lease_expires_at = now() + INTERVAL '1 minute' WHERE status = 'pending' RETURNING lease_epoch", Long.class);
                    }
                    int complete(JdbcTemplate jdbc, long id, @FencingEpoch long epoch) {
                        return jdbc.update("UPDATE jobs SET status = 'done' WHERE id = ? AND lease_epoch = ?", id, epoch);
                    }
                }""");
        for (int i = 0; i < 100; i++) {
            // The first script takes longest.
            Files.writeString(
                    sources.resolve("reap%03d.sql".formatted(i)),
                    "SELECT count(*) FROM jobs;\n".repeat(i == 0 ? 5_000 : 1)
                            + "UPDATE jobs SET status = 'failed' WHERE status = 'claimed' AND lease_expires_at < now();");
        }

        assertThat(check(4, "--claim-tables=jobs"))
                .contains("sets it to failed (reap000.sql:5001)")
                .isEqualTo(check(1, "--claim-tables=jobs"));
    }

    /** Returns the console's output, followed by the SARIF. */
    private String check(int processors, String tables) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=" + processors,
                Main.class.getName(),
                "check",
                tables,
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
