package dev.fencing.javac;

import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableIndex;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.ZipFile;

/**
 * What the jars and class folders that have a table index contribute to a compilation.
 *
 * @param entities the qualified names of their entity classes
 */
record IndexedDependencies(Declarations tables, List<String> entities) {

    /** @throws DeclarationException if an index cannot be read or contradicts another; the message names its file */
    static IndexedDependencies read(Collection<Path> entries) {
        IndexedDependencies all = new IndexedDependencies(Declarations.none(), List.of());
        for (Path entry : entries) {
            try {
                if (Files.isDirectory(entry)) {
                    all = all.and(entry);
                } else if (Files.isRegularFile(entry)
                        && entry.toString().matches("(?is).*\\.(jar|zip|jmod)")
                        && hasIndex(entry)) {
                    try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                        all = all.and(jar.getPath("/"));
                    }
                }
            } catch (IOException e) {
                throw new DeclarationException("Cannot read the table index of " + entry + ": " + e + ".");
            } catch (DeclarationException e) {
                throw new DeclarationException(entry + ": " + e.getMessage());
            }
        }
        return all;
    }

    private IndexedDependencies and(Path root) throws IOException {
        Path index = root.resolve(TableIndex.PATH);
        if (!Files.exists(index)) {
            return this;
        }
        List<String> more = new ArrayList<>(entities);
        for (Path path : ClassFileNames.below(root)) {
            ClassFileNames file = ClassFileNames.read(root, path);
            if (file.mayBeEntity()) {
                more.add(file.qualifiedName());
            }
        }
        return new IndexedDependencies(tables.and(TableIndex.read(Files.readString(index))), List.copyOf(more));
    }

    /** Most jars have none, and opening a jar as a file system is several times slower. */
    private static boolean hasIndex(Path archive) throws IOException {
        if (!archive.getFileSystem().equals(FileSystems.getDefault())) {
            return true;
        }
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            return zip.getEntry(TableIndex.PATH) != null;
        }
    }
}
