package dev.fencing.report;

import dev.fencing.report.Coverage.Input;
import dev.fencing.report.Coverage.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which sources in other JVM languages were not analysed, so that "no findings" is not taken to cover them. */
public final class OtherLanguages {

    private static final Map<String, String> BY_EXTENSION =
            Map.of("kt", "Kotlin", "groovy", "Groovy", "scala", "Scala", "clj", "Clojure");

    private OtherLanguages() {}

    /** Returns the warning for a module that has such sources. */
    public static Optional<String> warning(String module, List<String> unreadPaths) {
        return counted(unreadPaths.stream())
                .map(files -> "In " + module + ", only the SQL strings of " + files
                        + " were checked. Jobs, entities and repository calls in such files may write unfenced."
                        + (files.contains("Kotlin")
                                ? " Kotlin is checked from its classes: compile it first, and on the command line pass --class-path."
                                : ""));
    }

    /** Returns the sentence for the summary. */
    static Optional<String> summary(List<Input> inputs) {
        return counted(inputs.stream()
                        .filter(input -> input.status() == Status.UNREAD)
                        .map(Input::path))
                .map(files -> "Not analysed, except for SQL strings: " + files + ".");
    }

    private static Optional<String> counted(Stream<String> paths) {
        Map<String, Long> files = paths.distinct()
                .flatMap(path ->
                        Optional.ofNullable(BY_EXTENSION.get(path.substring(path.lastIndexOf('.') + 1))).stream())
                .collect(Collectors.groupingBy(language -> language, TreeMap::new, Collectors.counting()));
        return files.entrySet().stream()
                .map(each -> CountPhrases.of(each.getValue(), each.getKey() + " file"))
                .reduce((one, other) -> one + " and " + other);
    }
}
