package dev.fencing.input.config;

import dev.fencing.sql.SqlText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Completes each configuration document with what applies beside it, so that each profile has only its own values. */
final class Profiles {

    static final Pattern REFERENCE = Pattern.compile("\\$\\{([\\w.-]++)(:[^{}]*+)?}");
    private static final Pattern OF_DATABASE = Pattern.compile("flyway|liquibase|datasource");

    /**
     * A file, a YAML document or a Maven plugin configuration.
     *
     * @param profile empty if it applies in every profile
     */
    record Document(String profile, Map<String, Setting> settings) {}

    private final List<Document> documents;
    private final Map<String, Setting> common = new HashMap<>();

    /**
     * What each of several profiles sets, if no profile that configures the database lacks it. Such an application is
     * not meant to run without a profile.
     */
    private final Map<String, Setting> inEveryProfile = new HashMap<>();

    private Profiles(List<Document> documents) {
        this.documents = documents;
        of("").forEach(document -> document.forEach(common::putIfAbsent));
        List<Map<String, Setting>> profiles = documents.stream()
                .map(Document::profile)
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(name -> active(List.of(name)))
                .toList();
        List<Map<String, Setting>> ofDatabase = profiles.stream()
                .filter(profile -> profile.keySet().stream().anyMatch(OF_DATABASE.asPredicate()))
                .toList();
        profiles.forEach(profile -> profile.forEach((key, setting) -> {
            if (ofDatabase.stream().allMatch(other -> other.containsKey(key))
                    && profiles.stream().filter(other -> other.containsKey(key)).count() > 1) {
                inEveryProfile.putIfAbsent(key, setting);
            }
        }));
    }

    /** Returns the complete configurations of the documents, with each {@code ${name}} replaced if it is defined. */
    static List<Map<String, Setting>> configurations(List<Document> documents) {
        Profiles profiles = new Profiles(documents);
        List<String> usual = Stream.of("spring.profiles.active", "spring.profiles.default", "quarkus.profile")
                .map(profiles::names)
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse(List.of("default"));
        List<Map<String, Setting>> all = new ArrayList<>();
        for (Map<String, Setting> document :
                Stream.concat(Stream.of(profiles.common), profiles.of("")).toList()) {
            all.add(profiles.complete(List.of(document, profiles.active(usual)), Map.of()));
            // A deployment may choose a profile that has no file. It must then supply what only the usual ones set.
            all.add(profiles.complete(List.of(document, profiles.active(List.of())), profiles.active(usual)));
        }
        documents.stream()
                .filter(document -> !document.profile().isEmpty())
                .forEach(document -> all.add(profiles.complete(
                        List.of(profiles.active(List.of(document.profile())), document.settings()), Map.of())));
        return all;
    }

    /**
     * @param layers what overrides the common settings, from weakest to strongest
     * @param assumed further values for the settings that would otherwise be undefined
     */
    private Map<String, Setting> complete(List<Map<String, Setting>> layers, Map<String, Setting> assumed) {
        Map<String, Setting> own = merged(Stream.concat(Stream.of(common), layers.stream()));
        Map<String, Setting> fallback = merged(Stream.of(inEveryProfile, assumed));
        Map<String, Setting> all = new HashMap<>(fallback);
        all.putAll(own);
        all.replaceAll((key, setting) -> setting.withValue(SqlText.of(setting.value())
                .replace(
                        REFERENCE,
                        reference -> Optional.ofNullable(own.get(reference.group(1)))
                                // A default shows that the property need not be set.
                                .or(() -> Optional.ofNullable(fallback.get(reference.group(1)))
                                        .filter(any -> reference.group(2) == null))
                                .map(Setting::value))
                .text()));
        return all;
    }

    /**
     * Returns the settings of these profiles and of those that they bring with them. A later one overrides an earlier
     * one.
     */
    private Map<String, Setting> active(List<String> chosen) {
        Set<String> active = new LinkedHashSet<>();
        List<String> pending = new ArrayList<>(names("spring.profiles.include"));
        pending.addAll(chosen);
        for (int i = 0; i < pending.size(); i++) {
            if (active.add(pending.get(i))) {
                pending.addAll(names("spring.profiles.group." + pending.get(i)));
            }
        }
        return merged(active.stream().flatMap(this::of));
    }

    private List<String> names(String key) {
        return Optional.ofNullable(common.get(key)).map(Setting::items).orElse(List.of());
    }

    private Stream<Map<String, Setting>> of(String profile) {
        return documents.stream().filter(each -> each.profile().equals(profile)).map(Document::settings);
    }

    private static Map<String, Setting> merged(Stream<Map<String, Setting>> documents) {
        return documents
                .flatMap(document -> document.entrySet().stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (earlier, later) -> later));
    }
}
