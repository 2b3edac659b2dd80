package dev.fencing.input.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One configuration of Flyway or Liquibase, taken from a Spring profile, a Maven plugin execution or a configuration
 * file.
 */
public final class Settings {

    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?:placeholders|parameters?|expressionVar(?:iable)?s)\\.(.+)");

    private final Map<String, Setting> options = new HashMap<>();
    private final Map<String, Setting> placeholders = new HashMap<>();

    private Settings() {}

    /**
     * Returns one configuration for each document (such as a properties file) that has settings for a tool, or a single
     * empty configuration if no document has any. A setting that a document lacks is inherited from the first document
     * that has it, as a Spring profile inherits from {@code application.properties}.
     *
     * @param tool the prefix of the tool's keys, such as {@code flyway}
     */
    public static List<Settings> of(String tool, List<Map<String, Setting>> documents) {
        Pattern prefix = Pattern.compile("(?:spring\\.)?" + tool + "\\.(?:command\\.)?(.+)");
        List<Settings> all = new ArrayList<>();
        Settings defaults = new Settings();
        for (Map<String, Setting> document : documents) {
            Settings settings = new Settings();
            document.forEach((key, value) -> {
                Matcher name = prefix.matcher(key);
                if (name.matches()) {
                    settings.put(name.group(1), value);
                }
            });
            if (!settings.options.isEmpty() || !settings.placeholders.isEmpty()) {
                all.add(settings);
                defaults.inherit(settings);
            }
        }
        all.forEach(settings -> settings.inherit(defaults));
        return all.isEmpty() ? List.of(defaults) : all;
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

    private void inherit(Settings other) {
        other.options.forEach(options::putIfAbsent);
        other.placeholders.forEach(placeholders::putIfAbsent);
    }

    private static String normalized(String name) {
        return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
    }
}
