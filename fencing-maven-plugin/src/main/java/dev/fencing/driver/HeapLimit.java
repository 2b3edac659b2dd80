package dev.fencing.driver;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import java.util.Comparator;

/** Explains a check that did not fit in the heap. */
final class HeapLimit {

    private static final int MEGABYTE = 1_048_576;

    private HeapLimit() {}

    static ConfigurationException exceeded(CheckConfig config) {
        InputLedger ledger = new InputLedger(config.root(), Encoding.named(config.encoding()), config.project());
        String largest = Locations.of(config).stream()
                .flatMap(location -> FileTree.of(location, ledger).stream())
                .max(Comparator.comparingLong(file -> file.toFile().length()))
                .map(file ->
                        " The largest file is " + file + " (" + file.toFile().length() / MEGABYTE + " MB).")
                .orElse("");
        return new ConfigurationException(
                "The check exceeds the heap limit of " + Runtime.getRuntime().maxMemory() / MEGABYTE + " MB." + largest
                        + " Raise -Xmx" + config.frontEnd().choose(" in MAVEN_OPTS", "") + ", or scan fewer files.");
    }
}
