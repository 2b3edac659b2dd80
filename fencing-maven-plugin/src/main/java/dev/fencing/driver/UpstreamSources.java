package dev.fencing.driver;

import dev.fencing.source.JavaFile;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the sources of other modules that are parsed with a module's own. Parsing all of them for each module would
 * be quadratic.
 */
final class UpstreamSources {
    /** Text that can affect a module which never names the file. */
    private static final Pattern RELEVANT = Pattern.compile(
            "\\bString\\s+[A-Z][A-Z0-9_]*\\s*=|\\b(Fenc|Claim|ExecutesSql|Entity\\b|Table\\b|MappedSuperclass\\b)"
                    + "|Repository\\b|@Id\\b|\\b(extends|implements)\\b");

    private static final Pattern CLASS_NAME = Pattern.compile("\\p{Lu}\\p{javaJavaIdentifierPart}*+");

    private UpstreamSources() {}

    /**
     * Returns the relevant files, and the classes that they or the module name, such as a helper that tests update
     * counts.
     */
    static List<JavaFile> neededBy(List<JavaFile> own, List<JavaFile> upstream) {
        if (upstream.isEmpty()) {
            return upstream;
        }
        Set<JavaFile> relevant = upstream.stream()
                .filter(file -> RELEVANT.matcher(file.text()).find())
                .collect(Collectors.toSet());
        Set<String> named = Stream.concat(own.stream(), relevant.stream())
                .flatMap(file -> CLASS_NAME.matcher(file.text()).results())
                .map(name -> name.group() + ".java")
                .collect(Collectors.toSet());
        return upstream.stream()
                .filter(file -> relevant.contains(file)
                        || named.contains(file.path().substring(file.path().lastIndexOf('/') + 1)))
                .toList();
    }
}
