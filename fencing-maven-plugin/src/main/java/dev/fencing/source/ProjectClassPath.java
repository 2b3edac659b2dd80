package dev.fencing.source;

import com.sun.source.util.JavacTask;
import dev.fencing.code.Outside;
import dev.fencing.code.classpath.ClassPath;
import dev.fencing.code.library.ManagedEntities;
import dev.fencing.table.TableIndex;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Reads the types of a project's dependencies with the JDK's compiler. No class is loaded or run. */
public final class ProjectClassPath implements AutoCloseable {

    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");

    private final List<Path> entries;
    private final List<String> entities = new ArrayList<>();
    private Optional<Outside> lookup = Optional.empty();
    private Optional<StandardJavaFileManager> files = Optional.empty();

    public ProjectClassPath(List<Path> entries) {
        this.entries = entries.stream()
                .filter(each -> Files.isDirectory(each)
                        || (Files.isRegularFile(each) && each.toString().endsWith(".jar")))
                .toList();
    }

    /** Returns the lookup. It knows nothing if there is no dependency, or if Maven runs on a JRE. */
    Outside open() {
        lookup = lookup.or(() -> Optional.of(create()));
        return lookup.orElseThrow();
    }

    private Outside create() {
        JavaCompiler compiler = entries.isEmpty() ? null : ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            return Outside.unknown();
        }
        StandardJavaFileManager manager =
                compiler.getStandardFileManager(diagnostic -> {}, Locale.ROOT, StandardCharsets.UTF_8);
        files = Optional.of(manager);
        Set<String> names = new HashSet<>();
        try {
            manager.setLocationFromPaths(
                    StandardLocation.CLASS_PATH,
                    entries.stream().filter(entry -> scan(entry, names)).toList());
            manager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // javac needs a compilation unit before it looks up classes.
        JavaFileObject empty =
                new SimpleJavaFileObject(URI.create("string:///Empty.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return "";
                    }
                };
        JavacTask task = (JavacTask) compiler.getTask(
                Writer.nullWriter(), manager, diagnostic -> {}, List.of("-proc:none"), null, List.of(empty));
        return new ClassPath(
                task.getElements(),
                Optional.ofNullable(task.getElements().getModuleElement("")),
                task.getTypes(),
                entities,
                false,
                names::contains,
                name -> classFile(manager, name),
                name -> classesBelow(manager, name));
    }

    private static List<byte[]> classesBelow(StandardJavaFileManager manager, String name) {
        try {
            List<byte[]> classes = new ArrayList<>();
            for (JavaFileObject file : manager.list(
                    StandardLocation.CLASS_PATH, name, Set.of(JavaFileObject.Kind.CLASS), !name.isEmpty())) {
                try (InputStream content = file.openInputStream()) {
                    classes.add(content.readAllBytes());
                }
            }
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<byte[]> classFile(StandardJavaFileManager manager, String binaryName) {
        try {
            JavaFileObject file =
                    manager.getJavaFileForInput(StandardLocation.CLASS_PATH, binaryName, JavaFileObject.Kind.CLASS);
            return file == null ? Optional.empty() : Optional.of(Files.readAllBytes(manager.asPath(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Collects the entities and the names in the classes that use Fencing, and returns whether the entry is readable.
     */
    private boolean scan(Path entry, Set<String> names) {
        try {
            if (Files.isDirectory(entry)) {
                scanClasses(entry, names);
            } else {
                try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                    if (Files.exists(jar.getPath(TableIndex.PATH))) {
                        scanClasses(jar.getPath("/"), names);
                    }
                }
            }
            return true;
        } catch (IOException unreadable) {
            // Reading the table indexes reports this entry by name.
            return false;
        }
    }

    private void scanClasses(Path root, Set<String> names) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(each -> each.toString().endsWith(".class") && Files.isRegularFile(each))
                    .toList()) {
                String content = Files.readString(path, StandardCharsets.ISO_8859_1);
                if (ManagedEntities.mayBeEntityOrRepository(content)) {
                    entities.add(root.relativize(path)
                            .toString()
                            .replaceFirst("\\.class$", "")
                            .replaceAll("[/\\\\$]", "."));
                }
                if (content.contains("dev/fencing/")) {
                    IDENTIFIER.matcher(content).results().forEach(name -> names.add(name.group()));
                }
            }
        }
    }

    @Override
    public void close() {
        try {
            if (files.isPresent()) {
                files.get().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
