package dev.fencing.javac;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the build files above a source, because nothing tells javac that later modules exist. */
final class BuildFiles {

    private static final Pattern MODULE = Pattern.compile("<(?:module|subproject)>\\s*+([^<]*?)(?:/pom\\.xml)?\\s*<");
    private static final Pattern INCLUDE = Pattern.compile("\\binclude[\\s(]++((?:[\"'][^\"']++[\"'][\\s,]*+)++)");
    private static final Pattern QUOTED = Pattern.compile("[\"']:?([^\"']++)[\"']");

    private BuildFiles() {}

    /** Whether a Maven or Gradle build lists the module of a source, and another one. If in doubt, it does not. */
    static boolean listSeveralModules(URI uri) throws IOException {
        if (!"file".equals(uri.getScheme()) || uri.isOpaque()) {
            return false;
        }
        Path source = Path.of(uri).normalize();
        Path project = null;
        for (Path folder = source.getParent(); folder != null; folder = folder.getParent()) {
            List<Path> modules = modulesIn(folder);
            boolean isListed =
                    project == null ? modules.stream().anyMatch(source::startsWith) : modules.contains(project);
            if (isListed && modules.size() > 1) {
                return true;
            } else if ((project == null || isListed)
                    && Stream.of("pom.xml", "build.gradle", "build.gradle.kts")
                            .map(folder::resolve)
                            .anyMatch(Files::exists)) {
                // A project that only lies inside a module, as a sample does, is no part of that module's build.
                project = folder;
            }
        }
        return false;
    }

    private static List<Path> modulesIn(Path folder) throws IOException {
        String pom = text(folder.resolve("pom.xml")).replaceAll("(?s)<!--.*?-->", "");
        String settings = (text(folder.resolve("settings.gradle")) + text(folder.resolve("settings.gradle.kts")))
                .replaceAll("//.*|(?s:/\\*.*?\\*/)", "");
        return Stream.of(
                        MODULE.matcher(pom).results().map(each -> each.group(1)),
                        INCLUDE.matcher(settings)
                                .results()
                                .flatMap(each -> QUOTED.matcher(each.group(1)).results())
                                .map(each -> each.group(1).replace(':', '/')),
                        // Gradle's root project may have code too.
                        Stream.of(".").filter(any -> !settings.isEmpty() && Files.exists(folder.resolve("src/main"))))
                .flatMap(names -> names)
                .filter(name -> name.matches("[\\w./ -]+"))
                .map(name -> folder.resolve(name.strip()).normalize())
                .distinct()
                .toList();
    }

    private static String text(Path file) throws IOException {
        return Files.isRegularFile(file) && Files.isReadable(file)
                ? Files.readString(file, StandardCharsets.ISO_8859_1)
                : "";
    }
}
