package dev.fencing.input.java;

import com.sun.source.util.JavacTask;
import dev.fencing.input.java.LibraryClasses.CompiledClass;
import dev.fencing.java.libraries.ManagedEntities;
import dev.fencing.java.program.classpath.ClassPath;
import dev.fencing.java.program.resolve.ClasspathLookup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Reads the types of a project's dependencies with the JDK's compiler. No class is loaded or run. */
public final class ProjectClassPath implements AutoCloseable {

    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");

    private final List<Path> entries;
    private final List<String> entities = new ArrayList<>();
    private Optional<ClasspathLookup> lookup = Optional.empty();
    private Optional<LibraryClasses> files = Optional.empty();

    public ProjectClassPath(List<Path> entries) {
        this.entries = entries.stream()
                .filter(each -> Files.isDirectory(each)
                        || (Files.isRegularFile(each) && each.toString().endsWith(".jar")))
                .toList();
    }

    /** Returns a warning for each library with a class that was needed, and whose format is too new for this JDK. */
    public List<String> warnings() {
        return files.stream()
                .flatMap(classes -> classes.newer().entrySet().stream())
                .filter(each -> !open().exists(each.getKey())
                        && !open().exists(each.getKey().replace('$', '.')))
                .map(
                        each -> "Java " + Runtime.version().feature() + " cannot read the classes in " + each.getValue()
                                + ", so writes through them may be missed. Run the check on the newer JDK that they were compiled for.")
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the lookup. It knows nothing if there is no dependency, or if Maven runs on a JRE. */
    ClasspathLookup open() {
        lookup = lookup.or(() -> Optional.of(create()));
        return lookup.orElseThrow();
    }

    private ClasspathLookup create() {
        JavaCompiler compiler = entries.isEmpty() ? null : ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            return ClasspathLookup.none();
        }
        StandardJavaFileManager manager =
                compiler.getStandardFileManager(diagnostic -> {}, Locale.ROOT, StandardCharsets.UTF_8);
        LibraryClasses classes = new LibraryClasses(manager, entries);
        files = Optional.of(classes);
        Set<String> names = new HashSet<>();
        classes.ofApplication(entries).forEach(each -> scan(each, names));
        // javac needs a compilation unit before it looks up classes.
        JavaFileObject empty =
                new SimpleJavaFileObject(URI.create("string:///Empty.java"), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return "";
                    }
                };
        JavacTask task = (JavacTask) compiler.getTask(
                Writer.nullWriter(), classes, diagnostic -> {}, List.of("-proc:none"), null, List.of(empty));
        return new ClassPath(
                task.getElements(),
                Optional.ofNullable(task.getElements().getModuleElement("")),
                task.getTypes(),
                entities,
                false,
                names::contains,
                name -> classes.named(name).map(CompiledClass::content),
                name -> classes.in(name, !name.isEmpty()).stream()
                        .map(CompiledClass::content)
                        .toList());
    }

    /** Collects the entities, and the names in the classes that use Fencing. */
    private void scan(CompiledClass type, Set<String> names) {
        String content = new String(type.content(), StandardCharsets.ISO_8859_1);
        if (ManagedEntities.mayBeEntityOrRepository(content)) {
            entities.add(type.binaryName().replace('$', '.'));
        }
        if (content.contains("dev/fencing/")) {
            IDENTIFIER.matcher(content).results().forEach(name -> names.add(name.group()));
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
