package dev.fencing.process;

import dev.fencing.input.format.TextFile;
import dev.fencing.input.java.JavaFile;
import dev.fencing.input.java.SourceDeclarations;
import dev.fencing.run.config.ConfigurationException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a module's Java sources for declarations alone, without relying on anything that a build produces. */
public record ModuleSources(List<Path> roots, Path buildFolder, String encoding) {

    private static final String JAVA = ".java";

    private record Source(Path path, Charset encoding) {

        String className() {
            String name = String.valueOf(path.getFileName());
            return name.substring(0, name.length() - JAVA.length());
        }

        JavaFile read() {
            try {
                return new JavaFile(
                        path.toString(),
                        TextFile.read(path, path.toString(), encoding).text());
            } catch (IOException e) {
                throw unreadable(path, e);
            }
        }
    }

    /** @param dependencies the modules whose constants the declarations can use */
    SourceDeclarations declarations(List<ModuleSources> dependencies, OptionalInt release) {
        List<Source> own = sources();
        Map<String, List<Source>> byName = new HashMap<>();
        Function<String, List<JavaFile>> named = name -> {
            // Filled on first use: most modules declare nothing.
            if (byName.isEmpty()) {
                byName.putAll(
                        Stream.concat(own.stream(), dependencies.stream().flatMap(each -> each.sources().stream()))
                                .collect(Collectors.groupingBy(Source::className)));
            }
            return byName.getOrDefault(name, List.of()).stream()
                    .map(Source::read)
                    .toList();
        };
        return SourceDeclarations.in(own.stream().map(Source::read), named, release);
    }

    private List<Source> sources() {
        Set<Path> found = new TreeSet<>();
        for (Path root : roots) {
            try {
                Files.walkFileTree(
                        root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                            @Override
                            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                                return folder.equals(buildFolder)
                                        ? FileVisitResult.SKIP_SUBTREE
                                        : FileVisitResult.CONTINUE;
                            }

                            @Override
                            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                                if (attributes.isRegularFile()
                                        && file.toString().endsWith(JAVA)) {
                                    found.add(file);
                                }
                                return FileVisitResult.CONTINUE;
                            }

                            @Override
                            public FileVisitResult visitFileFailed(Path file, IOException why) throws IOException {
                                return why instanceof FileSystemLoopException
                                        ? FileVisitResult.CONTINUE
                                        : super.visitFileFailed(file, why);
                            }
                        });
            } catch (IOException e) {
                throw unreadable(root, e);
            }
        }
        return found.stream()
                .map(path -> new Source(path, Charset.forName(encoding)))
                .toList();
    }

    private static ConfigurationException unreadable(Path path, IOException cause) {
        return new ConfigurationException(
                "Cannot read " + path + ", which may declare tables (" + cause + "): make it readable.");
    }
}
