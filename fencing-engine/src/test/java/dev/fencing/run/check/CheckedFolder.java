package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fencing.run.config.ConfigurationException;
import dev.fencing.run.config.FindingOptions;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A temporary project in which {@code inventory} is fenced. */
public abstract class CheckedFolder {

    protected static final String STALE = "UPDATE inventory SET quantity = 0;\n";
    protected static final String FENCED =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch;\n";

    @TempDir
    protected Path folder;

    protected static void assertOneSentence(TestConfig config, String about) {
        assertThatThrownBy(() -> config.check())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(about)
                .hasMessageNotContaining("\n")
                .hasMessageEndingWith(".");
    }

    protected static List<String> notes(TestConfig config) {
        return config.check().coverage().notes();
    }

    protected TestConfig config() {
        return TestConfig.in(folder).withTables("inventory", "").withMigrations("db");
    }

    protected TestConfig sources() {
        return TestConfig.in(folder).withTables("inventory", "").withSources("src");
    }

    protected TestConfig both() {
        return sources().withMigrations("db");
    }

    protected static List<String> remedies(TestConfig config) {
        return config.check().findings().stream()
                .flatMap(f -> f.finding().remedy().stream())
                .toList();
    }

    protected static List<String> findings(TestConfig config) {
        return config.check().findings().stream()
                .map(f -> f.place() + " " + f.rule().id())
                .toList();
    }

    protected void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    protected TestConfig severities(String... entries) {
        return config().withControls(FindingOptions.parse(List.of(entries), List.of()));
    }

    protected TestConfig excludes(String... patterns) {
        return config().withControls(FindingOptions.parse(List.of(), List.of(patterns)));
    }
}
