package dev.fencing.input.file;

import dev.fencing.finding.Migration;
import dev.fencing.sql.SqlSource;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One migration: a Flyway file or a Liquibase changeSet.
 *
 * @param texts its SQL, in execution order
 * @param undoing the SQL that rolls it back
 * @param javaFiles the paths of the Java sources that it runs
 * @param databases the databases that it is limited to, in the syntax of Liquibase's {@code dbms}
 * @param transactional whether its tool runs it in a transaction
 * @param overtaking present if it can have run before migrations that a fresh database runs first
 */
public record MigrationStep(
        String name,
        List<SqlSource> texts,
        List<SqlSource> undoing,
        Migration.Timing timing,
        List<String> javaFiles,
        Optional<String> databases,
        boolean transactional,
        Optional<Overtaking> overtaking) {

    private record Key(String name, Migration.Timing timing, List<Script> scripts) {}

    private record Script(String path, String text) {}

    /**
     * Why an existing database can run a migration before some that stand before it, which were added later.
     *
     * @param known whether the history lists those migrations after it; otherwise they may be any of the earlier ones
     * @param reason a sentence for the findings in them
     */
    public record Overtaking(boolean known, String reason, String remedy) {}

    public MigrationStep {
        texts = List.copyOf(texts);
        undoing = List.copyOf(undoing);
        javaFiles = List.copyOf(javaFiles);
    }

    /** Whether this is a Liquibase changeSet, whose name has the form {@code path::author:id}. */
    public boolean isChangeSet() {
        return name.contains("::");
    }

    public MigrationStep with(Overtaking other) {
        return new MigrationStep(name, texts, undoing, timing, javaFiles, databases, transactional, Optional.of(other));
    }

    public Migration migration() {
        return new Migration(name, texts, undoing, timing);
    }

    /**
     * Returns the migrations in {@code history} that run on a database of this dialect. It omits those limited to other
     * databases, for example by Liquibase's {@code dbms="oracle"}.
     */
    public static List<MigrationStep> on(String dialect, List<MigrationStep> history) {
        return history.stream().filter(step -> step.runsOn(dialect)).toList();
    }

    /** Returns the SQL of all migrations in some histories, in their order. */
    public static Stream<SqlSource> textsOf(List<List<MigrationStep>> histories) {
        return histories.stream().flatMap(List::stream).flatMap(step -> step.texts().stream());
    }

    private boolean runsOn(String dialect) {
        List<String> names =
                List.of(databases.orElse("all").toLowerCase(Locale.ROOT).split("\\s*,\\s*", -1));
        return !names.contains("!" + dialect)
                && (names.contains(dialect)
                        || names.stream().anyMatch(name -> name.equals("all") || name.contains("${"))
                        || names.stream().allMatch(name -> name.startsWith("!")));
    }

    /**
     * Removes duplicates from a list of migration sequences. Most Spring profiles run the same migrations with the same
     * SQL, which needs to be checked only once.
     */
    public static List<List<MigrationStep>> distinct(List<List<MigrationStep>> histories) {
        Set<List<Key>> seen = new HashSet<>();
        return histories.stream()
                .filter(history ->
                        seen.add(history.stream().map(MigrationStep::key).toList()))
                .toList();
    }

    private Key key() {
        List<Script> scripts = Stream.concat(texts.stream(), undoing.stream())
                .map(source -> new Script(source.path(), source.text().text()))
                .toList();
        return new Key(name, timing, scripts);
    }
}
