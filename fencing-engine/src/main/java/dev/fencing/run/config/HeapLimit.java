package dev.fencing.run.config;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Explains a check that did not fit in the heap. */
public final class HeapLimit {

    private static final int MEGABYTE = 1_048_576;

    private HeapLimit() {}

    public static ConfigurationException exceeded(List<CheckConfig> modules) {
        String largest = modules.stream()
                .flatMap(HeapLimit::files)
                .max(Comparator.comparingLong(file -> file.toFile().length()))
                .map(file ->
                        " The largest file is " + file + " (" + file.toFile().length() / MEGABYTE + " MB).")
                .orElse("");
        return new ConfigurationException("The check exceeds the heap limit of "
                + Runtime.getRuntime().maxMemory() / MEGABYTE + " MB." + largest + " Raise "
                + modules.get(0).frontEnd().choose("-Xmx in MAVEN_OPTS", "fencing.maxHeapSize", "-Xmx")
                + ", or scan fewer files.");
    }

    private static Stream<Path> files(CheckConfig config) {
        InputLedger ledger = config.newLedger();
        return InputPaths.of(config).stream().flatMap(location -> FileTree.of(location, ledger).stream());
    }
}
