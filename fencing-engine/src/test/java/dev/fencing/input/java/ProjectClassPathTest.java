package dev.fencing.input.java;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class ProjectClassPathTest {

    @Test
    void readsAJarThatOnlyAManifestNames(@TempDir Path folder) throws IOException {
        String manifest =
                "Manifest-Version: 1.0\nClass-Path: " + library(folder).getFileName() + "\n";
        Path naming =
                jar(folder.resolve("naming.jar"), "META-INF/MANIFEST.MF", manifest.getBytes(StandardCharsets.UTF_8));

        assertFindsOnlyTheLibrary(List.of(naming));
    }

    @Test
    void loadsNoCompilerPluginOfADependency(@TempDir Path folder) throws IOException {
        Path plugin = jar(
                folder.resolve("plugin.jar"),
                "META-INF/services/com.sun.source.util.Plugin",
                "example.MissingPlugin".getBytes(StandardCharsets.UTF_8));

        assertFindsOnlyTheLibrary(List.of(plugin, library(folder)));
    }

    private static void assertFindsOnlyTheLibrary(List<Path> entries) {
        try (ProjectClassPath classPath = new ProjectClassPath(entries)) {
            assertThat(classPath.open().exists(Test.class.getName())).isTrue();
            assertThat(classPath.open().exists(TempDir.class.getName())).isFalse();
        }
    }

    private static Path library(Path folder) throws IOException {
        try (InputStream type = Objects.requireNonNull(Test.class.getResourceAsStream("Test.class"))) {
            return jar(folder.resolve("library.jar"), "org/junit/jupiter/api/Test.class", type.readAllBytes());
        }
    }

    private static Path jar(Path file, String entry, byte[] content) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new ZipEntry(entry));
            out.write(content);
        }
        return file;
    }
}
