package dev.fencing.input.liquibase;

import dev.fencing.input.config.Setting;
import dev.fencing.input.config.Settings;
import dev.fencing.sql.SqlText;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Replaces {@code ${name}} properties in a Liquibase changelog. A parameter in Liquibase's configuration takes
 * precedence, then the first global {@code <property>}, then a local one in this file or a file that includes it.
 *
 * @see <a href="https://docs.liquibase.com/concepts/changelogs/property-substitution.html">Liquibase: properties</a>
 */
final class ChangelogProperties {

    record State(int globals, int fallbacks, Map<String, String> local) {}

    private static final Pattern USE = Pattern.compile("\\$\\{\\s?([\\w.-]{1,200}+)\\s?}");

    /**
     * The maximum length of a property's value; a longer value is treated as unknown. Without a limit, properties that
     * each repeat the previous one would grow exponentially.
     */
    private static final int MAX_LENGTH = 100_000;

    private final Settings settings;
    private final Map<String, String> global;
    private final Map<String, String> local;

    /**
     * The properties whose {@code dbms}, context or label does not match the current {@link DeploymentContext}. Such a
     * value is used only if the property has no other definition.
     */
    private final Map<String, String> fallback;

    ChangelogProperties(Settings settings) {
        this(settings, new HashMap<>(), new HashMap<>(), new HashMap<>());
    }

    private ChangelogProperties(
            Settings settings, Map<String, String> global, Map<String, String> local, Map<String, String> fallback) {
        this.settings = settings;
        this.global = global;
        this.local = local;
        this.fallback = fallback;
    }

    /**
     * Returns a copy of these properties for an included changelog, so that its {@code global="false"} properties do
     * not affect the including changelog.
     */
    ChangelogProperties nested() {
        return new ChangelogProperties(settings, global, new HashMap<>(local), fallback);
    }

    /**
     * Defines a property, and returns the properties to use for the rest of the changelog.
     *
     * @param applies whether the definition's {@code dbms}, context or label matches the current
     *     {@link DeploymentContext}
     */
    ChangelogProperties define(String name, String value, boolean isGlobal, boolean applies) {
        String key = name.toLowerCase(Locale.ROOT);
        String bounded = value.length() > MAX_LENGTH ? "${" + name + "}" : value;
        if (applies && !isGlobal) {
            ChangelogProperties rest = nested();
            rest.local.put(key, bounded);
            return rest;
        }
        (applies ? global : fallback).putIfAbsent(key, bounded);
        return this;
    }

    /** Returns a value that is equal for two states of one walk if they expand every text alike. */
    State state() {
        // Global properties are only ever added, and the local ones of an instance never change.
        return new State(global.size(), fallback.size(), local);
    }

    SqlText expand(SqlText text) {
        return text.text().contains("${")
                ? text.fillIn(USE, use -> value(use.group(1).toLowerCase(Locale.ROOT)))
                : text;
    }

    private Optional<String> value(String name) {
        Optional<Setting> parameter = settings.placeholder(name);
        if (parameter.isPresent()) {
            return parameter.filter(Setting::isFixed).map(Setting::value);
        }
        return Stream.of(global, local, fallback)
                .flatMap(values -> Stream.ofNullable(values.get(name)))
                .findFirst();
    }
}
