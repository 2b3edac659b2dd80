package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.fencing.fixtures.database.TestJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Runs one command after another in a JVM with a cap on time and memory. Only a failure costs a new JVM. */
public final class CommandLineProcess implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String END = "The command ended with ";

    private @Nullable Process process;

    /** Returns the output of a command, which must succeed. */
    public String run(Path folder, String... arguments) throws IOException {
        if (process == null) {
            process = TestJvm.java(
                            "-Xmx512m",
                            "-cp",
                            System.getProperty("java.class.path"),
                            CommandLineProcess.class.getName())
                    .redirectErrorStream(true)
                    .start();
        }
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        Writer input = process.outputWriter(StandardCharsets.UTF_8);
        try {
            input.write(folder + "\t" + String.join("\t", arguments) + "\n");
            input.flush();
            return assertTimeoutPreemptively(TIMEOUT, () -> readCommand(output));
        } catch (IOException | AssertionError failure) {
            close();
            throw failure;
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly();
            process = null;
        }
    }

    /** Reads a folder and the arguments from each line of the input. */
    public static void main(String[] none) {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .forEach(line -> {
                    String[] words = line.split("\t", -1);
                    int exit = Main.run(
                            Path.of(words[0]), Terminal.ofSystem(), Arrays.copyOfRange(words, 1, words.length));
                    System.out.println(END + exit);
                });
    }

    private static String readCommand(BufferedReader output) throws IOException {
        StringBuilder text = new StringBuilder();
        String line = output.readLine();
        while (line != null && !line.startsWith(END)) {
            text.append(line).append('\n');
            line = output.readLine();
        }
        assertThat(line).as("%s", text).isEqualTo(END + 0);
        return text.toString();
    }
}
