package dev.fencing.javac;

import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.sql.tables.TableName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A class file, searched for names so that javac has to load only the few classes that matter.
 *
 * @param name its binary name
 * @param content its bytes, one character each
 */
record ClassFileNames(String name, String content) {

    static ClassFileNames read(Path root, Path file) throws IOException {
        return new ClassFileNames(name(root, file), Files.readString(file, StandardCharsets.ISO_8859_1));
    }

    /** The class files below a class path root, in a stable order. */
    static List<Path> below(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(file -> file.toString().endsWith(".class") && Files.isRegularFile(file))
                    .sorted()
                    .toList();
        }
    }

    private static String name(Path root, Path file) {
        String path = root.relativize(file).toString();
        return path.substring(0, path.lastIndexOf('.'))
                .replace(root.getFileSystem().getSeparator(), ".");
    }

    String qualifiedName() {
        return name.replace('$', '.');
    }

    String topLevelName() {
        int nested = name.indexOf('$');
        return nested < 0 ? name : name.substring(0, nested);
    }

    String packageName() {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    boolean isPackageInfo() {
        return name.endsWith("package-info");
    }

    boolean mayBeEntity() {
        return ManagedEntities.mayBeEntityOrRepository(content);
    }

    boolean usesAnnotation(String simpleName) {
        return content.contains("Ldev/fencing/annotations/" + simpleName + ";");
    }

    /** Whether its constant pool may have this name. An entry is its length in two bytes, and then its UTF-8 bytes. */
    boolean hasName(String name) {
        String bytes = new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        return content.contains(
                Character.toString(bytes.length() >> 8) + Character.toString(bytes.length() & 0xFF) + bytes);
    }

    /** Whether a string or class name may refer to the table; {@code OrderLine} matches {@code order_line}. */
    boolean mentions(TableName table) {
        return folded(new String(content.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8))
                .contains(folded(table.name()));
    }

    private static String folded(String text) {
        return text.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
