package dev.fencing.input;

import dev.fencing.input.format.DialectChoice;
import dev.fencing.sql.Dialect;
import dev.fencing.sql.SqlText;
import dev.fencing.sql.dialect.Dialects;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes a file's dialect from its name or the nearest folder that names a database ({@code schema-postgresql.sql},
 * {@code db/migration/mysql}), or else from its text.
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

    @Override
    public Dialect of(String path, SqlText text) {
        return named(path).map(Dialects::named).orElseGet(() -> Dialects.detect(text));
    }

    /** Returns the dialect that a path names. */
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
