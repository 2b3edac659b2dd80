package dev.fencing.input.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the files below a folder, in an order that does not depend on the file system. Links are followed. */
public final class FileTree extends SimpleFileVisitor<Path> {

    /** Two names can have the same text if the locale cannot decode them. */
    public static final Comparator<Path> ORDER =
            Comparator.comparing(Path::toString).thenComparing(Comparator.naturalOrder());

    private static final Set<String> TOOL_FOLDERS = Set.of(".git", ".hg", ".svn", ".gradle", "node_modules");

    /**
     * Maps the name of a build output folder to the build files that identify it: {@code target} is output only if it
     * is next to a {@code pom.xml}.
     */
    private static final Map<String, List<String>> BUILD_OUTPUT =
            Map.of("target", List.of("pom.xml"), "build", List.of("build.gradle", "build.gradle.kts"));

    private static final int MAX_DEPTH = 64;

    private final Location start;
    private final InputLedger ledger;
    private final List<Path> files = new ArrayList<>();

    private FileTree(Location start, InputLedger ledger) {
        this.start = start;
        this.ledger = ledger;
    }

    /** Returns the files at or below a location, including broken links. Skipped folders are recorded in the ledger. */
    public static List<Path> of(Location start, InputLedger ledger) {
        FileTree tree = new FileTree(start, ledger);
        try {
            Files.walkFileTree(start.path(), EnumSet.of(FileVisitOption.FOLLOW_LINKS), MAX_DEPTH, tree);
        } catch (IOException e) {
            ledger.inaccessible(start.path(), reason(e));
        }
        return tree.files.stream().sorted(ORDER).toList();
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
        Optional<String> reason = exclusion(folder);
        reason.ifPresent(why -> ledger.exclude(ledger.path(folder) + "/", why));
        return reason.isPresent() ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
    }

    private Optional<String> exclusion(Path folder) {

        if (folder.equals(start.path())) {
            return Optional.empty();
        }
        if (BUILD_OUTPUT.getOrDefault(String.valueOf(folder.getFileName()), List.of()).stream()
                .anyMatch(name -> Files.exists(folder.resolveSibling(name)))) {
            return Optional.of("build output");
        }
        return TOOL_FOLDERS.contains(String.valueOf(folder.getFileName()))
                ? Optional.of("version control or dependencies")
                : Optional.empty();
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        if (attributes.isDirectory()) {
            ledger.inaccessible(file, "it is more than " + MAX_DEPTH + " folders deep");
        } else if (attributes.isOther()) {
            ledger.exclude(ledger.path(file), "not a regular file");
        } else {
            files.add(file.toAbsolutePath().normalize());
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException why) {
        // A symbolic link back to a parent folder is no error: that folder's files are being listed anyway.
        if (!(why instanceof FileSystemLoopException)) {
            ledger.inaccessible(file, reason(why));
        }
        return FileVisitResult.CONTINUE;
    }

    /** Describes an I/O error in a few words, for use in a message. */
    public static String reason(IOException why) {
        if (why instanceof AccessDeniedException) {
            return "access is denied";
        }
        if (why instanceof NoSuchFileException) {
            return "it is missing, or is a link to a missing file";
        }
        return String.valueOf(why.getMessage()).replaceAll("\\s+", " ");
    }

    /** Whether a folder has a file with one of these endings, at any depth. */
    public static boolean has(Path folder, boolean ifUnreadable, String... endings) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.anyMatch(file -> Stream.of(endings).anyMatch(file.toString()::endsWith));
        } catch (IOException | UncheckedIOException unreadable) {
            return ifUnreadable;
        }
    }
}
