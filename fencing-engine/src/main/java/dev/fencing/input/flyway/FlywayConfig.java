package dev.fencing.input.flyway;

import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.input.flyway.FlywayName.Kind;
import dev.fencing.input.flyway.FlywayName.Version;
import dev.fencing.java.values.strings.BootValues;
import dev.fencing.sql.SqlText;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The Flyway settings that decide which files are migrations and what SQL they run. */
final class FlywayConfig {

    private static final Pattern VERSION = Pattern.compile("[0-9]++(?:[._][0-9]++)*+");

    private final Settings settings;
    private final Map<Kind, String> prefixes = new EnumMap<>(Kind.class);
    private final List<String> suffixes;
    private final Pattern placeholder;

    FlywayConfig(Settings settings) {
        this.settings = settings;
        prefixes.put(Kind.VERSIONED, settings.value("sqlMigrationPrefix").orElse("V"));
        prefixes.put(
                Kind.REPEATABLE, settings.value("repeatableSqlMigrationPrefix").orElse("R"));
        prefixes.put(Kind.UNDO, settings.value("undoSqlMigrationPrefix").orElse("U"));
        prefixes.put(Kind.BASELINE, settings.value("baselineMigrationPrefix").orElse("B"));
        suffixes = settings.option("sqlMigrationSuffixes")
                .or(() -> settings.option("sqlMigrationSuffix"))
                .map(Setting::items)
                .orElse(List.of(".sql"));
        placeholder = Pattern.compile(
                Pattern.quote(settings.value("placeholderPrefix").orElse("${")) + "([\\w.:-]{1,200}?)"
                        + Pattern.quote(settings.value("placeholderSuffix").orElse("}")));
    }

    Settings settings() {
        return settings;
    }

    /** Returns the name of an SQL file without its suffix, or empty if the suffix is not a configured one. */
    Optional<String> stem(String fileName) {
        return suffixes.stream()
                .filter(suffix ->
                        fileName.regionMatches(true, fileName.length() - suffix.length(), suffix, 0, suffix.length()))
                .findFirst()
                .map(suffix -> fileName.substring(0, fileName.length() - suffix.length()));
    }

    /**
     * Parses a file name without its suffix, such as {@code V1__init}. Returns empty if it is not a migration's name.
     */
    Optional<FlywayName> name(String stem) {
        String separator = separator();
        for (Map.Entry<Kind, String> prefix : prefixes.entrySet()) {
            if (!stem.startsWith(prefix.getValue())) {
                continue;
            }
            String[] parts = stem.substring(prefix.getValue().length()).split(Pattern.quote(separator), 2);
            boolean repeatable = prefix.getKey() == Kind.REPEATABLE;
            if (repeatable ? parts[0].isEmpty() : VERSION.matcher(parts[0]).matches()) {
                return Optional.of(new FlywayName(
                        prefix.getKey(),
                        repeatable ? new Version(List.of()) : Version.of(parts[0]),
                        parts[0],
                        parts.length > 1 ? parts[1].replace('_', ' ') : ""));
            }
        }
        return Optional.empty();
    }

    /** Builds the file name for a new versioned migration, such as {@code V2__add_guards.sql}. */
    String fileName(String version, String description) {
        return prefixes.get(Kind.VERSIONED)
                + version
                + separator()
                + description
                + (suffixes.isEmpty() ? ".sql" : suffixes.get(0));
    }

    private String separator() {
        return settings.value("sqlMigrationSeparator").orElse("__");
    }

    boolean outOfOrder() {
        return settings.value("outOfOrder")
                .filter(value -> !BootValues.isFalse(value))
                .isPresent();
    }

    /**
     * Replaces Flyway placeholders with their configured values. A placeholder whose value is not known at build time
     * is rewritten as {@code ${name}}, the form that the SQL lexer recognises, even if another prefix is configured.
     */
    SqlText replacePlaceholders(SqlText text) {
        return text.fillIn(
                placeholder,
                use -> value(use.group(1))
                        .or(() -> Optional.of("${" + use.group(1) + "}")
                                .filter(standard -> !standard.equals(use.group()))));
    }

    private Optional<String> value(String placeholder) {
        if (placeholder.equalsIgnoreCase(
                "flyway" + settings.value("placeholderSeparator").orElse(":") + "table")) {
            // Whatever its name is at run time, this is Flyway's own table.
            return Optional.of(settings.option("table")
                    .filter(Setting::isFixed)
                    .map(Setting::value)
                    .orElse("flyway_schema_history"));
        }
        return settings.placeholder(placeholder).filter(Setting::isFixed).map(Setting::value);
    }
}
