package dev.fencing.gradle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReadFilesTest {

    @TempDir
    private Path folder;

    private ReadFiles read;
    private Path script;

    @BeforeEach
    void listTwoFolders() throws IOException {
        read = new ReadFiles(folder);
        script = Files.createDirectories(folder.resolve("db")).resolve("a.sql");
        Files.setLastModifiedTime(Files.writeString(script, "SELECT 1"), FileTime.fromMillis(0));
        Files.write(read.list(), List.of(folder + "/db", folder + "/scripts"));
    }

    @Test
    void anEditOfTheSameLengthIsAChange() throws IOException {
        read.remember(Instant.now());
        assertThat(read.areUnchanged()).isTrue();

        Files.writeString(script, "SELECT 2");

        assertThat(read.areUnchanged()).isFalse();
    }

    @Test
    void aFileInAFolderThatWasMissingIsAChange() throws IOException {
        read.remember(Instant.now());

        Files.move(script, Files.createDirectories(folder.resolve("scripts")).resolve("a.sql"));

        assertThat(read.areUnchanged()).isFalse();
    }

    @Test
    void aCheckOfAnEarlierDayIsRepeated() throws IOException {
        read.remember(Instant.now().minus(Duration.ofDays(2)));

        assertThat(read.areUnchanged()).isFalse();
    }

    @Test
    void aCheckIsRepeatedIfAFileChangedWhileItRan() throws IOException {
        Files.writeString(script, "SELECT 2");
        read.remember(Instant.now().minusSeconds(30));

        assertThat(read.areUnchanged()).isFalse();
    }

    @Test
    void aCheckThatListedNothingIsRepeated() throws IOException {
        read.forget();
        read.remember(Instant.now());

        assertThat(read.areUnchanged()).isFalse();
    }
}
