package dev.fencing.input.java;

import dev.fencing.sql.tables.TableIndex;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/**
 * Gives javac the classes of a class path. Its own file manager opens each jar as a file system and walks it, which
 * takes much longer. javac also treats a class of a newer Java as missing, so such a class is given this JVM's version:
 * its signatures rarely need more.
 */
final class LibraryClasses extends ForwardingJavaFileManager<JavaFileManager> {

    private static final String SUFFIX = JavaFileObject.Kind.CLASS.extension;
    private static final int VERSION_OFFSET = 4;
    private static final int OWN_VERSION = 44 + Runtime.version().feature();

    /** A jar, with the names of its class files by folder, or else a folder of classes. */
    private record Library(Path path, Optional<ZipFile> jar, Map<String, List<String>> folders) {}

    private final Map<Path, Optional<Library>> opened = new HashMap<>();
    private final List<Library> libraries = new ArrayList<>();
    private final Map<String, Path> newer = new LinkedHashMap<>();

    LibraryClasses(StandardJavaFileManager platform, List<Path> entries) {
        super(platform);
        // javac opens each jar for its manifest. The JDK does not index a jar again while it is open.
        entries.forEach(each -> opened.computeIfAbsent(each, LibraryClasses::tryToOpen));
        try {
            platform.setLocationFromPaths(StandardLocation.CLASS_PATH, entries);
            platform.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            // Otherwise javac searches the class path for its plugins, and starts them.
            platform.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // javac has added the jars that the manifests name.
        for (Path path : platform.getLocationAsPaths(StandardLocation.CLASS_PATH)) {
            opened.computeIfAbsent(path, LibraryClasses::tryToOpen).ifPresent(libraries::add);
        }
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        if (!location.equals(StandardLocation.CLASS_PATH)) {
            return super.list(location, packageName, kinds, recurse);
        }
        return kinds.contains(JavaFileObject.Kind.CLASS) ? List.copyOf(in(packageName, recurse)) : List.of();
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof CompiledClass own ? own.binaryName() : super.inferBinaryName(location, file);
    }

    @Override
    public void close() throws IOException {
        for (Optional<Library> library : opened.values()) {
            Optional<ZipFile> jar = library.flatMap(Library::jar);
            if (jar.isPresent()) {
                jar.get().close();
            }
        }
        super.close();
    }

    /** Returns the classes of a package, in the order of the class path. */
    List<CompiledClass> in(String packageName, boolean recurse) {
        String folder = packageName.isEmpty() ? "" : packageName.replace('.', '/') + "/";
        List<CompiledClass> found = new ArrayList<>();
        for (Library library : libraries) {
            names(library, folder, recurse).forEach(name -> found.add(new CompiledClass(library, name)));
        }
        return found;
    }

    Optional<CompiledClass> named(String binaryName) {
        String name = binaryName.replace('.', '/') + SUFFIX;
        return libraries.stream()
                .filter(each -> has(each, name))
                .findFirst()
                .map(each -> new CompiledClass(each, name));
    }

    /** Returns the classes of those entries that are folders, or jars that were compiled with the checks. */
    Stream<CompiledClass> ofApplication(List<Path> entries) {
        return libraries.stream()
                .filter(each -> entries.contains(each.path()))
                .filter(each -> each.jar().isEmpty() || has(each, TableIndex.PATH))
                .flatMap(each -> names(each, "", true).stream().map(name -> new CompiledClass(each, name)));
    }

    /** Returns the classes of a newer Java that javac has asked for, each with its jar or folder. */
    Map<String, Path> newer() {
        return Map.copyOf(newer);
    }

    private static Optional<Library> tryToOpen(Path path) {
        try {
            return Optional.of(Files.isDirectory(path) ? new Library(path, Optional.empty(), Map.of()) : open(path));
        } catch (IOException unreadable) {
            // Reading the table indexes reports this entry by name.
            return Optional.empty();
        }
    }

    private static Library open(Path path) throws IOException {
        ZipFile jar = new ZipFile(path.toFile());
        Map<String, List<String>> folders = new LinkedHashMap<>();
        jar.stream()
                .map(ZipEntry::getName)
                .filter(name -> name.endsWith(SUFFIX))
                .forEach(name -> folders.computeIfAbsent(
                                name.substring(0, name.lastIndexOf('/') + 1), key -> new ArrayList<>())
                        .add(name));
        return new Library(path, Optional.of(jar), folders);
    }

    private static boolean has(Library library, String name) {
        return library.jar()
                .map(jar -> jar.getEntry(name) != null)
                .orElseGet(() -> new File(library.path().toFile(), name).isFile());
    }

    private static List<String> names(Library library, String folder, boolean recurse) {
        if (library.jar().isPresent()) {
            return recurse
                    ? library.folders().entrySet().stream()
                            .filter(each -> each.getKey().startsWith(folder))
                            .flatMap(each -> each.getValue().stream())
                            .toList()
                    : library.folders().getOrDefault(folder, List.of());
        }
        List<String> names = new ArrayList<>();
        for (File file :
                Objects.requireNonNullElse(new File(library.path().toFile(), folder).listFiles(), new File[0])) {
            if (file.getName().endsWith(SUFFIX) && file.isFile()) {
                names.add(folder + file.getName());
            } else if (recurse && file.isDirectory() && !Files.isSymbolicLink(file.toPath())) {
                names.addAll(names(library, folder + file.getName() + "/", true));
            }
        }
        return names;
    }

    /** A class file, which is read on demand. */
    final class CompiledClass extends SimpleJavaFileObject {
        /** javac lists many more classes than it reads, and needs no address of any. */
        private static final URI ANY = URI.create("library:///Any.class");

        private final Library library;
        private final String name;

        private CompiledClass(Library library, String name) {
            super(ANY, Kind.CLASS);
            this.library = library;
            this.name = name;
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public InputStream openInputStream() {
            ByteBuffer content = ByteBuffer.wrap(content());
            if (content.limit() >= VERSION_OFFSET + Integer.BYTES) {
                int major = content.getChar(VERSION_OFFSET + 2);
                boolean usesPreview = content.getChar(VERSION_OFFSET) == Character.MAX_VALUE;
                if (major > OWN_VERSION || usesPreview) {
                    content.putInt(VERSION_OFFSET, Math.min(major, OWN_VERSION));
                    newer.put(binaryName(), library.path());
                }
            }
            return new ByteArrayInputStream(content.array());
        }

        String binaryName() {
            return name.substring(0, name.length() - SUFFIX.length()).replace('/', '.');
        }

        byte[] content() {
            try (InputStream in = library.jar().isPresent()
                    ? library.jar().get().getInputStream(new ZipEntry(name))
                    : Files.newInputStream(library.path().resolve(name))) {
                return in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read " + name + " in " + library.path(), e);
            }
        }
    }
}
