package dev.fencing.input.config;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One configuration of Flyway or Liquibase, taken from a profile, a Maven plugin execution or a configuration file. */
public final class Settings {

    private record Key(String dataSource, Map<String, String> options, Map<String, String> placeholders) {}

    /** The names under which the frameworks keep Flyway's placeholders and Liquibase's parameters. */
    private static final String PLACEHOLDERS =
            "(?:placeholders|(?i:change-?log-?)?[pP]arameters?|expressionVar(?:iable)?s)\\.";

    private static final Pattern PLACEHOLDER = Pattern.compile(PLACEHOLDERS + "(.+)");

    /** What precedes an option's own name, with {@code %s} for the tool and a group for the data source's name. */
    private static final List<String> PREFIXES = List.of(
            // Micronaut
            "%s\\.datasources\\.(?:default|([^.]+))\\.(?:properties\\.flyway\\.)?",
            // Quarkus
            "quarkus\\.%s\\.(?:(?!" + PLACEHOLDERS + ")\"?([^.\"]+)\"?\\.)?",
            // Spring Boot, and the tools' own files and plugins
            "(?:spring\\.)?%s\\.(?:command\\.)?()");

    private final String dataSource;
    private final Map<String, Setting> options = new HashMap<>();
    private final Map<String, Setting> placeholders = new HashMap<>();

    private Settings(String dataSource) {
        this.dataSource = dataSource;
    }

    /**
     * Returns the different configurations of a tool: one for each profile and data source. There is at least one.
     *
     * @param tool the prefix of the tool's keys, such as {@code flyway}
     * @param configurations see {@link ConfigSources.Result}
     */
    public static List<Settings> of(String tool, List<Map<String, Setting>> configurations) {
        List<Pattern> patterns = PREFIXES.stream()
                .map(prefix -> Pattern.compile(prefix.formatted(tool) + "(.+)"))
                .toList();
        Map<Key, Settings> all = new LinkedHashMap<>();
        for (Map<String, Setting> configuration : configurations) {
            Map<String, Settings> bySource = new TreeMap<>();
            configuration.forEach((key, value) -> patterns.stream()
                    .map(pattern -> pattern.matcher(key))
                    .filter(Matcher::matches)
                    .findFirst()
                    .ifPresent(name -> bySource.computeIfAbsent(Objects.toString(name.group(1), ""), Settings::new)
                            .put(name.group(2), value)));
            if (bySource.isEmpty()) {
                bySource.put("", new Settings(""));
            }
            bySource.values().forEach(each -> all.putIfAbsent(each.key(), each));
        }
        return all.isEmpty() ? List.of(new Settings("")) : List.copyOf(all.values());
    }

    /** Whether these are the settings of a further data source, which has a name. */
    public boolean isOfNamedDataSource() {
        return !dataSource.isEmpty();
    }

    /**
     * Returns the value of an option under any spelling of its name: {@code outOfOrder}, {@code out-of-order} or
     * {@code out_of_order}.
     */
    public Optional<Setting> option(String name) {
        return Optional.ofNullable(options.get(normalized(name)));
    }

    public Optional<String> value(String name) {
        return option(name).map(Setting::withDefaults);
    }

    /** Returns a Flyway placeholder or Liquibase parameter. Both tools ignore the case of the name. */
    public Optional<Setting> placeholder(String name) {
        return Optional.ofNullable(placeholders.get(name.toLowerCase(Locale.ROOT)));
    }

    private void put(String key, Setting value) {
        Matcher placeholder = PLACEHOLDER.matcher(key);
        if (placeholder.matches()) {
            placeholders.put(placeholder.group(1).toLowerCase(Locale.ROOT), value);
        } else {
            options.put(normalized(key), value);
        }
    }

    private Key key() {
        return new Key(dataSource, values(options), values(placeholders));
    }

    private static Map<String, String> values(Map<String, Setting> settings) {
        return settings.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().value()));
    }

    private static String normalized(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }
}
