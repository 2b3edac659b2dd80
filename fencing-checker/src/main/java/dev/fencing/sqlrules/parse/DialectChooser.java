package dev.fencing.sqlrules.parse;

import dev.fencing.sql.Dialect;
import dev.fencing.sql.Reading;
import dev.fencing.sql.Reading.Basis;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectHints;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sql.syntax.script.DialectFit;
import dev.fencing.sql.syntax.script.ScriptStatements;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses how to read each text of a module. The option counts first, then the file's path, and then the driver, unless
 * the text's syntax contradicts it. Databases that remain possible are left to {@code OtherReadings}.
 */
public final class DialectChooser {

    private static final Dialect AUTO = DialectNames.named("auto");
    private static final Dialect MYSQL = DialectNames.named("mysql");
    private static final Dialect H2 = DialectNames.named("h2");

    /** The databases whose strings or comments end elsewhere than those of {@code auto}. */
    public static final List<Dialect> POSSIBLE = List.of(DialectNames.named("postgresql"), MYSQL, H2);

    /** A dialect is tried on the statements that start within this many characters. */
    private static final int MAX_TRIED = 20_000;

    private final Dialect option;
    private final Optional<Dialect> driver;

    /**
     * Creates the chooser for a module that has production drivers for these databases.
     *
     * @throws IllegalArgumentException if the option names no dialect
     */
    public DialectChooser(String option, Collection<String> drivers) {
        this.option = DialectNames.named(option);
        Set<String> databases = new HashSet<>(drivers);
        if (databases.contains("mysql")) {
            databases.remove("mariadb");
        }
        // H2 beside another database serves for development.
        if (databases.size() > 1) {
            databases.remove(H2.id());
        }
        boolean hasOneDialect = databases.size() == 1 && DialectNames.ids().containsAll(databases);
        this.driver = hasOneDialect
                ? Optional.of(DialectNames.named(databases.iterator().next()))
                : Optional.empty();
    }

    /** Returns the reading for a dialect that the caller has chosen. */
    static Reading given(Dialect dialect) {
        if (dialect instanceof Reading reading) {
            return reading;
        }
        Candidate text = new Candidate(SqlText.of(""), Optional.of(dialect), ScriptRunner.CLIENT);
        return dialect.equals(AUTO)
                ? text.as(AUTO, Basis.UNKNOWN, POSSIBLE)
                : text.as(dialect, Basis.OPTION, List.of());
    }

    /** Returns the reading of a string in a program. */
    public Reading of(SqlText text) {
        return of(text, Optional.empty(), Optional.empty(), ScriptRunner.CLIENT);
    }

    /**
     * Returns the reading of a text in a file.
     *
     * @param named the database that the file's folder or suffix names
     * @param mentioned the database that any word of the path names, on which fingerprints depend
     */
    public Reading of(SqlText sql, Optional<Dialect> named, Optional<Dialect> mentioned, ScriptRunner runner) {
        if (!option.equals(AUTO)) {
            return new Candidate(sql, Optional.of(option), runner).as(option, Basis.OPTION, List.of());
        }
        Candidate text = new Candidate(sql, mentioned, runner);
        if (named.isPresent()) {
            return text.as(named.get(), Basis.PATH, List.of());
        }
        Set<String> hints = DialectHints.strong(sql.text(), !runner.splitsAtMarkers());
        return driver.flatMap(database -> byDriver(text, database, hints)).orElseGet(() -> bySyntax(text, hints));
    }

    /** Returns the reading for the driver's database, or nothing if the text is meant for another one. */
    private static Optional<Reading> byDriver(Candidate text, Dialect database, Set<String> hints) {
        String family = database.id().replace("mariadb", "mysql");
        if (hints.isEmpty()) {
            boolean suitsPostgreSql = family.equals("mysql")
                    && DialectHints.weak(text.sql().text()).contains("postgresql");
            if (suitsPostgreSql || text.isRejectedBy(database)) {
                return Optional.empty();
            }
        } else if (!hints.contains(family) || (hints.size() > 1 && text.isRejectedBy(database))) {
            return Optional.empty();
        }
        // Any other database whose syntax occurs remains possible.
        List<Dialect> others = hints.stream()
                .filter(id -> !id.equals(family))
                .map(DialectNames::named)
                .toList();
        return Optional.of(text.as(database, Basis.DRIVER, others));
    }

    private Reading bySyntax(Candidate text, Set<String> hints) {
        // H2 and SQLite accept much of the syntax of other databases, so they remain possible.
        List<Dialect> ofDriver = driver.stream()
                .filter(Set.of(H2, DialectNames.named("sqlite"))::contains)
                .toList();
        if (hints.size() == 1) {
            return text.as(DialectNames.named(hints.iterator().next()), Basis.SYNTAX, ofDriver);
        }
        String chars = text.sql().text();
        // A string such as 'it\'s' ends only with MySQL's escapes.
        if (text.beginning().contains("\\'") && text.isRejectedBy(AUTO) && text.fit(MYSQL) == DialectFit.GOOD) {
            return text.as(MYSQL, Basis.SYNTAX, POSSIBLE);
        }
        Set<String> likely = text.runner().splitsAtMarkers() ? DialectHints.strong(chars, true) : hints;
        if (likely.isEmpty()) {
            likely = DialectHints.weak(chars);
        }
        if (likely.size() != 1) {
            return text.as(AUTO, Basis.UNKNOWN, POSSIBLE);
        }
        // MySQL shares DUAL with Oracle, but has none of the syntax that is typical of PostgreSQL.
        return text.as(
                DialectNames.named(likely.iterator().next()),
                Basis.SYNTAX,
                likely.contains("postgresql") ? ofDriver : POSSIBLE);
    }

    /** A text whose reading is being chosen. It looks for the dialect of its fingerprints only on demand. */
    private record Candidate(SqlText sql, Optional<Dialect> stored, ScriptRunner runner) implements Supplier<Dialect> {

        Reading as(Dialect database, Basis basis, List<Dialect> others) {
            return new Reading(database, basis, others, runner, database.backslashEscapes(), this, start -> List.of());
        }

        String beginning() {
            return sql.text().substring(0, Math.min(sql.length(), MAX_TRIED));
        }

        boolean isRejectedBy(Dialect database) {
            // Without one of these, databases agree on the text's quotes.
            return Stream.of("\\", "\"", "[", "`", "#", "/*", "q'", "Q'")
                            .anyMatch(beginning().replace("#{", "")::contains)
                    && fit(database) == DialectFit.REJECTED;
        }

        DialectFit fit(Dialect database) {
            Reading reading = as(database, Basis.SYNTAX, List.of());
            return ScriptStatements.attempt(sql, reading, start -> start > MAX_TRIED ? sql.length() : start)
                    .fit();
        }

        @Override
        public Dialect get() {
            return stored.orElseGet(() -> DialectHints.stored(sql.text()));
        }
    }
}
