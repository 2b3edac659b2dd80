package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.input.file.ReportPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In the POSIX locale, the JVM can neither decode nor encode a file name outside ASCII. */
@Tag("slow")
final class PosixLocaleTest {

    @TempDir
    private Path folder;

    @Test
    void filesAreReadAndReportedUnderTheirRealNames() throws Exception {
        write("db/größen/V1__größe.sql", "CREATE TABLE inventory (n int, writer_epoch bigint NOT NULL);");
        write("db/größen/V2__größe.sql", "DELETE FROM ${table};");
        write("db/größen/V2__größe.sql.conf", "placeholders.table=inventory");
        write("db/ä.sql", "DELETE FROM inventory;");
        write("db/ö.sql", "DELETE FROM inventory;");
        write("db/run.sql", "\\ir ../more/ü.sql\n");
        write("more/ü.sql", "DELETE FROM inventory;");
        write("db/Größe.java", "class Größe {}");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                Main.class.getName(),
                "check",
                "--tables=inventory",
                "--exclude=**/data.sql",
                "--sarif=out.sarif",
                "db");
        command.environment().put("LC_ALL", "C");
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Path log = folder.resolve("output.txt");

        Process check = command.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(check.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            check.destroyForcibly();
        }

        assertThat(Files.readString(log, StandardCharsets.ISO_8859_1)).contains("2 migrations", "1 Java file");
        assertThat(folder.resolve("out.sarif"))
                .content(StandardCharsets.UTF_8)
                .contains(
                        "db/gr%C3%B6%C3%9Fen/V2__gr%C3%B6%C3%9Fe.sql",
                        "db/%C3%A4.sql", "db/%C3%B6.sql", "more/%C3%BC.sql");
    }

    private void write(String path, String text) throws IOException {
        Path file = ReportPath.resolve(folder, path);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
    }
}
