package dev.fencing.input.file;

import dev.fencing.rule.Migration;
import dev.fencing.sql.SqlSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One migration: a Flyway file or a Liquibase changeSet.
 *
 * @param texts its SQL, in execution order
 * @param undoing the SQL that rolls it back
 * @param javaFiles the paths of the Java sources that it runs
 */
public record Step(
        String name, List<SqlSource> texts, List<SqlSource> undoing, Migration.Timing timing, List<String> javaFiles) {

    public Step {
        texts = List.copyOf(texts);
        undoing = List.copyOf(undoing);
        javaFiles = List.copyOf(javaFiles);
    }

    public Migration migration() {
        return new Migration(name, texts, undoing, timing);
    }

    /** Drops the histories that run the same SQL as an earlier one, as those of most profiles do. */
    public static List<List<Step>> distinct(List<List<Step>> histories) {
        Set<List<List<Object>>> seen = new HashSet<>();
        return histories.stream()
                .filter(history -> seen.add(history.stream().map(Step::key).toList()))
                .toList();
    }

    private List<Object> key() {
        return Stream.<Object>concat(
                        Stream.of(name, timing.name()),
                        Stream.concat(texts.stream(), undoing.stream())
                                .flatMap(source ->
                                        Stream.of(source.path(), source.text().chars())))
                .toList();
    }
}
