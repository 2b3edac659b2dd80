package dev.fencing.run.check;

import dev.fencing.input.Inputs;
import dev.fencing.input.file.Project;
import dev.fencing.input.file.ResourceDirectory;
import dev.fencing.input.names.RealNames;
import dev.fencing.input.names.TableLookupResult;
import dev.fencing.run.check.read.Build;
import dev.fencing.run.config.ModuleConfig;
import dev.fencing.run.config.TestConfig;
import dev.fencing.sql.tables.Declarations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A project in Maven's layout that a test writes file by file. */
public record TemporaryProject(Path folder) {

    public Path resources() {
        return folder.resolve("src/main/resources");
    }

    /** Writes a file. A leading {@code ~} stands for {@code src/main/resources}. */
    public TemporaryProject with(String path, String text) throws IOException {
        Path file = folder.resolve(path.replaceFirst("^~", "src/main/resources"));
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, text);
        return this;
    }

    /** Writes an entity that declares its table. */
    public TemporaryProject withEntity(String name, String annotations) throws IOException {
        return with("src/main/java/shop/" + name + ".java", """
                package shop;
                import dev.fencing.annotations.*;
                import jakarta.persistence.*;
                %s @FencedTable(fence = Fence.TRANSACTION)
                public class %s { @Id long id; }
                """.formatted(annotations, name));
    }

    public TestConfig config() {
        ResourceDirectory resources = new ResourceDirectory(resources(), "", List.of(), List.of(), Optional.empty());
        Path sources = folder.resolve("src/main/java");
        return TestConfig.in(folder)
                .withProject(
                        new Project(folder, List.of(resources), List.of(sources), List.of(), Map.of(), List.of()),
                        List.of(sources));
    }

    /** Looks for each declared table in the migrations. */
    public List<TableLookupResult> resolve(String dialect) {
        Build build = new Build(List.of(ModuleConfig.alone(config().build())));
        Inputs inputs = build.modules().get(0).inputs();
        Declarations declarations = build.declarations(build.modules().get(0));
        RealNames names = new RealNames(inputs.names(), declarations);
        return declarations.names().stream()
                .map(table -> names.find(table, dialect, inputs.histories()))
                .toList();
    }
}
