package dev.fencing.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.report.Report;
import dev.fencing.run.baseline.BaselineRun;
import dev.fencing.run.config.ExternalDeclarations;
import dev.fencing.run.config.FindingOptions;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that a build has made: class folders, libraries and baselines. */
final class BuildProductsTest extends CheckedFolder {

    @Test
    void aPackedFileWithoutASourceIsNamed() throws IOException {
        for (String path : List.of(
                "resources/V1__kept.sql",
                "classes/db/V1__kept.sql",
                "db/copied.sql",
                "classes/copied.sql",
                "classes/db/V2__deleted.sql",
                "classes/db/V3__other.suffix",
                "classes/notes.md")) {
            write(path, FENCED);
        }
        write("classes/moved/V1__kept.sql", STALE);
        write("classes/changes.yaml", "databaseChangeLog: []");
        write("classes/Stock.xml", "<mapper/>");
        write("classes/logback.xml", "<configuration/>");
        ResourceDirectory resources =
                new ResourceDirectory(folder.resolve("resources"), "db", List.of(), List.of(), Optional.empty());
        TestConfig config = config().withProject(
                        new Project(
                                folder,
                                List.of(resources),
                                List.of(),
                                List.of(),
                                Map.of(),
                                List.of(),
                                List.of(folder.resolve("classes")),
                                false),
                        List.of());
        Report report = config.check();

        assertThat(UncheckedOutput.warning(config.build(), report).orElseThrow())
                .contains(
                        "V2__deleted.sql",
                        "V3__other.suffix",
                        "moved/V1__kept.sql",
                        "changes.yaml",
                        "Stock.xml",
                        "mvn clean")
                .doesNotContain("db/V1__kept", "copied", "notes", "logback");
        assertThat(UncheckedOutput.warning(
                        config.withControls(FindingOptions.parse(List.of(), List.of("classes")))
                                .build(),
                        report))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {61, 80, 0xFFFF_003D, 0xFFFF_0050})
    void aLibraryOfAnyJavaIsRead(int version) throws IOException {
        TestConfig config = withLibrary(content -> content.putInt(4, version));

        assertThat(findings(config)).singleElement().asString().endsWith(" UnfencedWrite");
        assertThat(notes(config)).noneMatch(note -> note.contains("library.jar"));
    }

    @Test
    void aLibraryInAnUnknownFormatIsNamed() throws IOException {
        // The first constant gets a tag that no Java has yet.
        TestConfig config = withLibrary(content -> content.putInt(4, 80).put(10, (byte) 99));

        assertThat(notes(config)).anyMatch(note -> note.contains("library.jar") && note.contains("newer JDK"));
    }

    @Test
    void theConfiguredBaselineIsNoInput() throws IOException {
        write("db/clear.sql", STALE);
        TestConfig config = config().withBaseline("db/../db/accepted.json");
        BaselineRun.write(List.of(ModuleConfig.alone(config.build())), line -> {});
        assertThat(findings(config)).isEmpty();

        Files.copy(folder.resolve("db/accepted.json"), folder.resolve("db/queries.json"));
        assertThat(findings(config)).singleElement().asString().startsWith("db/queries.json");
    }

    @Test
    void hibernate7NeedsANativeQueryForAnImmutableEntity() throws IOException {
        // Fencing recognises that version by this class.
        write("Timeouts.java", "package org.hibernate; public class Timeouts {}");
        Path library = folder.resolve("library");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-d",
                                library.toString(),
                                folder.resolve("Timeouts.java").toString()))
                .isZero();
        TestConfig config = sources().withDeclaring(new ExternalDeclarations(List.of(), List.of(library)));
        String source = """
        import dev.fencing.annotations.*;
        import jakarta.persistence.*;
        @Entity @org.hibernate.annotations.Immutable class Inventory { @Id String sku; long writerEpoch; }
        record Stock(EntityManager entities) {
            @FencedWrite int stamp(@FencingEpoch long epoch) {
                return entities.createQuery("UPDATE Inventory SET writerEpoch = :epoch WHERE writerEpoch < :epoch")
                        .setParameter("epoch", epoch).executeUpdate();
            }
        }""";
        write("src/Stock.java", source);
        assertThat(remedies(config)).singleElement().asString().contains("createNativeQuery");

        write(
                "src/Stock.java",
                source.replace("createQuery", "createNativeQuery").replace("writerEpoch ", "writer_epoch "));
        assertThat(findings(config)).isEmpty();
    }

    private TestConfig withLibrary(Consumer<ByteBuffer> change) throws IOException {
        write("Names.java", "package store; public class Names { public static final String TABLE = \"inventory\"; }");
        write(
                "src/Job.java",
                "import store.Names; class Job { void run(java.sql.Statement s) throws Exception { s.execute(\"DELETE FROM \" + Names.TABLE); } }");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                folder.resolve("Names.java").toString()))
                .isZero();
        byte[] content = Files.readAllBytes(folder.resolve("Names.class"));
        change.accept(ByteBuffer.wrap(content));
        Path library = folder.resolve("library.jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(library))) {
            jar.putNextEntry(new ZipEntry("store/Names.class"));
            jar.write(content);
        }
        return sources().withDeclaring(new ExternalDeclarations(List.of(), List.of(library)));
    }
}
