package dev.fencing.run.config;

import dev.fencing.sql.tables.DeclarationException;
import dev.fencing.sql.tables.Declarations;
import dev.fencing.sql.tables.TableIndex;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the tables that other modules declare from the indexes in their jars and class folders. */
public final class DeclaredElsewhere {

    private DeclaredElsewhere() {}

    public static Declarations in(List<Path> places) {
        Declarations declarations = Declarations.none();
        for (Path place : places) {
            Optional<String> index = index(place);
            if (index.isPresent()) {
                try {
                    declarations = declarations.and(TableIndex.read(index.get()));
                } catch (DeclarationException wrong) {
                    throw new ConfigurationException(place + ": " + wrong.getMessage());
                }
            }
        }
        return declarations;
    }

    private static Optional<String> index(Path place) {
        try {
            if (Files.isDirectory(place)) {
                Path index = place.resolve(TableIndex.PATH);
                return Files.isRegularFile(index) ? Optional.of(Files.readString(index)) : Optional.empty();
            }
            return Files.isRegularFile(place) ? indexInArchive(place) : Optional.empty();
        } catch (IOException e) {
            throw new ConfigurationException("Cannot read the table index of " + place + ": " + e.getMessage()
                    + ". Rebuild or download it again.");
        }
    }

    private static Optional<String> indexInArchive(Path archive) throws IOException {
        String name = String.valueOf(archive.getFileName());
        if (!name.endsWith(".jar") && !name.endsWith(".war") && !name.endsWith(".zip")) {
            return Optional.empty();
        }
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            ZipEntry entry = zip.getEntry(TableIndex.PATH);
            if (entry == null) {
                return Optional.empty();
            }
            try (InputStream index = zip.getInputStream(entry)) {
                return Optional.of(new String(index.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
    }
}
