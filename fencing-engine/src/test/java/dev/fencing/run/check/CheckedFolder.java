package dev.fencing.driver;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A temporary project in which {@code inventory} is fenced. */
abstract class CheckedFolder {

    static final String STALE = "UPDATE inventory SET quantity = 0;\n";
    static final String FENCED =
            "UPDATE inventory SET quantity = 0, writer_epoch = :epoch WHERE writer_epoch < :epoch;\n";

    @TempDir
    Path folder;

    static void assertOneSentence(TestConfig config, String about) {
        assertThatThrownBy(() -> config.check())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(about)
                .hasMessageNotContaining("\n")
                .hasMessageEndingWith(".");
    }

    static List<String> notes(TestConfig config) {
        return config.check().coverage().notes();
    }

    TestConfig config() {
        return TestConfig.in(folder).withTables("inventory", "").withMigrations("db");
    }

    TestConfig sources() {
        return TestConfig.in(folder).withTables("inventory", "").withSources("src");
    }

    TestConfig both() {
        return sources().withMigrations("db");
    }

    static List<String> remedies(TestConfig config) {
        return config.check().findings().stream()
                .flatMap(f -> f.finding().remedy().stream())
                .toList();
    }

    static List<String> findings(TestConfig config) {
        return config.check().findings().stream()
                .map(f -> f.place() + " " + f.rule().id())
                .toList();
    }

    void write(String path, String text) throws IOException {
        Files.createDirectories(folder.resolve(path).getParent());
        Files.writeString(folder.resolve(path), text);
    }

    TestConfig severities(String... entries) {
        return config().withControls(Controls.parse(List.of(entries), List.of()));
    }

    TestConfig excludes(String... patterns) {
        return config().withControls(Controls.parse(List.of(), List.of(patterns)));
    }
}
