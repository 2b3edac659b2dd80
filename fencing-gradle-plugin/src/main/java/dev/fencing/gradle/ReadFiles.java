package dev.fencing.gradle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells whether the files and folders that the last check read are unchanged, on the same day. The date matters because
 * allowances expire.
 *
 * <p>They are not declared as inputs of the task. Only the check knows them, and Gradle fails a build in which a task
 * declares a folder that another task generates code into.
 *
 * @param folder where the list and its state are kept
 */
record ReadFiles(Path folder) {

    /** Returns the file in which the check lists what it read. It writes none if it cannot list everything. */
    Path list() {
        return folder.resolve("read.txt");
    }

    void forget() throws IOException {
        Files.deleteIfExists(state());
        Files.deleteIfExists(list());
    }

    /** Records the state after a successful check, unless a file has changed since that check began. */
    void remember(Instant start) throws IOException {
        Optional<String> state = stateAt(start);
        if (state.isPresent()) {
            Files.writeString(state(), state.get());
        }
    }

    boolean areUnchanged() {
        try {
            return stateAt(Instant.now()).equals(Optional.of(Files.readString(state())));
        } catch (IOException neverChecked) {
            return false;
        }
    }

    private Path state() {
        return folder.resolve("state.txt");
    }

    /** Returns the date and each file's size and time, or empty if a file is unreadable or newer than that time. */
    private Optional<String> stateAt(Instant time) {
        StringBuilder state = new StringBuilder(LocalDate.ofInstant(time, ZoneId.systemDefault()) + "\n");
        try {
            for (String place : Files.readAllLines(list())) {
                if (Files.notExists(Path.of(place))) {
                    continue;
                }
                try (Stream<Path> tree = Files.walk(Path.of(place), FileVisitOption.FOLLOW_LINKS)) {
                    for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
                        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
                        if (attributes.lastModifiedTime().toInstant().isAfter(time)) {
                            return Optional.empty();
                        }
                        state.append(file + "\t" + attributes.size() + "\t" + attributes.lastModifiedTime() + "\n");
                    }
                }
            }
        } catch (IOException | UncheckedIOException unknown) {
            return Optional.empty();
        }
        return Optional.of(state.toString());
    }
}
