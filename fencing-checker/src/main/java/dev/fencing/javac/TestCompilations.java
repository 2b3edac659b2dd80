package dev.fencing.javac;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.FileObject;

/**
 * Recognises test code by the folder of its classes, which a build tool never packages with the application. The path
 * of a source proves nothing: a whole project may be checked out below {@code src/test}.
 */
final class TestCompilations {

    private static final List<String> OUTPUTS = Stream.concat(
                    Stream.of("test-classes"),
                    Stream.of("test", "testFixtures", "integrationTest", "functionalTest")
                            .map(sourceSet -> "classes/java/" + sourceSet))
            .toList();

    private TestCompilations() {}

    /** Whether a source that is compiled into this folder is a test. One in the module's {@code src/main} never is. */
    static boolean isTest(Path output, FileObject source) {
        return OUTPUTS.stream()
                .filter(output::endsWith)
                .map(suffix -> output.resolve("../".repeat(Path.of(suffix).getNameCount() + 1) + "src/main"))
                .anyMatch(main -> !"file".equals(source.toUri().getScheme())
                        || !Path.of(source.toUri()).normalize().startsWith(main.normalize()));
    }
}
