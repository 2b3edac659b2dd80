package dev.fencing.run.check;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Asks a library that is not on the tests' class path, or is there in another version. */
public final class RealLibrary {

    private RealLibrary() {}

    /** Returns the jars of a folder below {@code target} whose names match a glob. */
    public static List<Path> jars(String folder, String glob) throws Exception {
        List<Path> jars = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(Path.of("target", folder), glob)) {
            found.forEach(jars::add);
        }
        return jars;
    }

    /** Calls a function from a list of strings to a list of strings, in a class loader that prefers some paths. */
    @SuppressWarnings("unchecked")
    public static List<String> ask(List<Path> first, String function, List<String> arguments) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (Path each : first) {
            urls.add(each.toUri().toURL());
        }
        for (String each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(each).toUri().toURL());
        }
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader classes =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(classes);
            return ((Function<List<String>, List<String>>)
                            classes.loadClass(function).getConstructor().newInstance())
                    .apply(arguments);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
