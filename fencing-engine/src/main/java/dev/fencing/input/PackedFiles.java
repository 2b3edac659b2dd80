package dev.fencing.input;

import dev.fencing.input.file.FileTree;
import dev.fencing.input.file.InputLedger;
import dev.fencing.input.file.Location;
import dev.fencing.input.file.ReportPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the migrations, scripts and mappers that are in a module's class folder, but in none of its sources. Maven
 * never removes the copy of a deleted or renamed resource, so it would still pack a migration that the check has
 * refused.
 */
public final class PackedFiles {

    private static final Set<FileKind> EXECUTED =
            Set.of(FileKind.SQL, FileKind.CHANGELOG, FileKind.MAPPER, FileKind.MAPPING);

    /** Flyway's suffix can be configured. */
    private static final Pattern MIGRATION = Pattern.compile("(?:[A-Z]\\d[\\d._]*|R)__.*");

    private PackedFiles() {}

    /**
     * Lists the files that are packed although no source of them was read.
     *
     * @param read the paths of the files that the check has read; another plugin may have copied any of them
     */
    public static List<String> withoutSource(InputLedger ledger, List<String> read) {
        List<String> found = new ArrayList<>();
        for (Path folder : ledger.project().classes()) {
            for (Path file : FileTree.of(new Location(folder, false), ledger)) {
                if (!file.toString().endsWith(".class")
                        && ledger.project().resources().stream()
                                .noneMatch(each -> each.provides(ReportPath.of(folder, file)))
                        && mayBeExecuted(file, ledger)
                        && !isCopy(file, read, ledger)) {
                    found.add(ledger.path(file));
                }
            }
        }
        return found;
    }

    private static boolean mayBeExecuted(Path file, InputLedger ledger) {
        return MIGRATION.matcher(String.valueOf(file.getFileName())).matches()
                || (FileKind.isSupported(file)
                        && ledger.separate()
                                .load(file)
                                .map(FileKind::of)
                                .filter(EXECUTED::contains)
                                .isPresent());
    }

    private static boolean isCopy(Path file, List<String> read, InputLedger ledger) {
        String name = String.valueOf(file.getFileName());
        try {
            for (String path : read) {
                if (path.endsWith(name) && Files.mismatch(file, ReportPath.resolve(ledger.root(), path)) < 0) {
                    return true;
                }
            }
            return false;
        } catch (IOException unreadable) {
            return false;
        }
    }
}
