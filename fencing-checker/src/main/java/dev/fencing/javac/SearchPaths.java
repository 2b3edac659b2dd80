package dev.fencing.javac;

import dev.fencing.sql.tables.DeclarationException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/** Lists the jars and folders that javac searches, whichever file manager the build tool or a processor installed. */
record SearchPaths(JavaFileManager files) {

    /** The class path and the module path, without the output folder that build tools add to them. */
    Set<Path> dependencies() throws IOException {
        Set<Path> entries = new LinkedHashSet<>(of(StandardLocation.CLASS_PATH));
        if (files.hasLocation(StandardLocation.MODULE_PATH)) {
            for (Set<JavaFileManager.Location> modules : files.listLocationsForModules(StandardLocation.MODULE_PATH)) {
                for (JavaFileManager.Location module : modules) {
                    entries.addAll(of(module));
                }
            }
        }
        of(StandardLocation.CLASS_OUTPUT).forEach(entries::remove);
        return entries;
    }

    /** Returns the content of a class on the class path or module path, or of one that an earlier compilation wrote. */
    Optional<byte[]> classFile(String binaryName) {
        try {
            for (JavaFileManager.Location location : classLocations()) {
                Optional<JavaFileObject> file = find(location, binaryName, JavaFileObject.Kind.CLASS);
                if (file.isPresent()) {
                    try (InputStream content = file.get().openInputStream()) {
                        return Optional.of(content.readAllBytes());
                    }
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Looks up a class or a source file that may not exist. */
    Optional<JavaFileObject> find(JavaFileManager.Location location, String name, JavaFileObject.Kind kind)
            throws IOException {
        try {
            return Optional.ofNullable(files.getJavaFileForInput(location, name, kind));
        } catch (FileNotFoundException | NoSuchFileException missing) {
            // javac's file manager returns null for a missing file, but IntelliJ's throws.
            return Optional.empty();
        }
    }

    /** Returns the contents of the classes in a package and its subpackages. */
    List<byte[]> classesBelow(String name) {
        try {
            List<byte[]> classes = new ArrayList<>();
            for (JavaFileManager.Location location : classLocations()) {
                // Gradle's file manager changes this set.
                Set<JavaFileObject.Kind> kinds = EnumSet.of(JavaFileObject.Kind.CLASS);
                for (JavaFileObject file : files.list(location, name, kinds, !name.isEmpty())) {
                    try (InputStream content = file.openInputStream()) {
                        classes.add(content.readAllBytes());
                    }
                }
            }
            return classes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<JavaFileManager.Location> classLocations() throws IOException {
        List<JavaFileManager.Location> locations =
                new ArrayList<>(List.of(StandardLocation.CLASS_PATH, StandardLocation.CLASS_OUTPUT));
        // A file manager may reject a location that it does not have.
        locations.removeIf(location -> !files.hasLocation(location));
        if (files.hasLocation(StandardLocation.MODULE_PATH)) {
            files.listLocationsForModules(StandardLocation.MODULE_PATH).forEach(locations::addAll);
        }
        return locations;
    }

    List<Path> of(JavaFileManager.Location location) throws IOException {
        if (!files.hasLocation(location)) {
            return List.of();
        }
        List<Path> paths = new ArrayList<>();
        if (files instanceof StandardJavaFileManager standard) {
            Iterable<? extends Path> entries = standard.getLocationAsPaths(location);
            if (entries != null) {
                entries.forEach(paths::add);
            }
        } else if (files.getClassLoader(location) instanceof URLClassLoader loader) {
            // A wrapper such as Lombok's exposes paths only this way; list() skips META-INF in jars.
            // The loader opens no file until it loads something, and the wrapper may share it, so it is not closed.
            for (URL url : loader.getURLs()) {
                paths.add(Path.of(URI.create(url.toString())));
            }
        } else {
            throw new DeclarationException("The compiler's file manager does not list " + location.getName()
                    + ", so tables declared in other modules cannot be read: compile without the tool that"
                    + " replaces the file manager, or use the Maven plugin's check goal.");
        }
        return paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
    }
}
