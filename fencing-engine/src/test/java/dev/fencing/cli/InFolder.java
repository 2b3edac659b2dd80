package dev.fencing.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command line in a temporary folder, whose resources are in {@code r}. */
abstract class InFolder {

    @TempDir
    Path folder;

    /** Returns what the command has printed on both streams. */
    String run(int expectedExit, String arguments) {
        StringWriter printed = new StringWriter();
        PrintWriter both = new PrintWriter(printed);
        int exit = Main.run(folder, new Terminal(both, both), (arguments + " --resources r r").split(" "));
        assertThat(exit).as(printed.toString()).isEqualTo(expectedExit);
        return printed.toString();
    }

    void write(String name, String text) throws IOException {
        write(name, text, StandardCharsets.UTF_8);
    }

    void write(String name, String text, Charset encoding) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text, encoding);
    }

    String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }
}
