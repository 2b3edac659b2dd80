package dev.fencing.input;

import dev.fencing.input.format.DialectChoice;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.ScriptRunner;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.syntax.dialect.DialectNames;
import dev.fencing.sqlrules.parse.DialectChooser;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the database that a file's name or nearest folder names ({@code schema-postgresql.sql},
 * {@code db/migration/mysql}), and leaves the rest of the choice to {@link DialectChooser}.
 */
public final class DialectByPath implements DialectChoice {

    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("postgresql", "postgresql"),
            Map.entry("postgres", "postgresql"),
            Map.entry("pgsql", "postgresql"),
            Map.entry("mysql", "mysql"),
            Map.entry("mariadb", "mariadb"),
            Map.entry("oracle", "oracle"),
            Map.entry("sqlserver", "sqlserver"),
            Map.entry("mssql", "sqlserver"),
            Map.entry("tsql", "sqlserver"),
            Map.entry("plsql", "oracle"),
            Map.entry("h2", "h2"),
            Map.entry("sqlite", "sqlite"));

    private static final Pattern VERSION = Pattern.compile("[0-9]+[a-z]?$");
    private static final Pattern WORD = Pattern.compile("[a-z0-9]+");

    /** Matches the name of a migration up to its suffixes, as in {@code V7__from_oracle} or {@code 007-from-oracle}. */
    private static final Pattern DESCRIPTION =
            Pattern.compile("(?<![^/])(?:[^/]*__|[vV]?\\d[\\d.]*+)[^/.]*+(?=[^/]*+$)");

    private record Names(Optional<Dialect> named, Optional<Dialect> mentioned) {}

    private final DialectChooser chooser;

    /** A mapper file has many statements. */
    private final Map<String, Names> byPath = new ConcurrentHashMap<>();

    public DialectByPath(DialectChooser chooser) {
        this.chooser = chooser;
    }

    @Override
    public Dialect of(String path, SqlText text) {
        return of(path, text, ScriptRunner.CLIENT);
    }

    @Override
    public Dialect of(String path, SqlText text, ScriptRunner runner) {
        Names names = byPath.computeIfAbsent(
                path,
                key -> new Names(
                        named(DESCRIPTION.matcher(path).replaceFirst("")).map(DialectNames::named),
                        named(path).map(DialectNames::named)));
        return chooser.of(text, names.named(), names.mentioned(), runner);
    }

    /** Returns the dialect that any word of a path names. */
    public static Optional<String> named(String path) {
        // Keep the last database name in the path, because it is the nearest to the file.
        String nearest = "";
        Matcher words = WORD.matcher(path.toLowerCase(Locale.ROOT));
        while (words.find()) {
            String word = words.group();
            // A version may follow the name: oracle10g, mysql8.
            nearest = NAMES.getOrDefault(
                    word, NAMES.getOrDefault(VERSION.matcher(word).replaceFirst(""), nearest));
        }
        return Optional.of(nearest).filter(name -> !name.isEmpty());
    }
}
