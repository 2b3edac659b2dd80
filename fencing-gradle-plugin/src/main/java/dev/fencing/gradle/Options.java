package dev.fencing.gradle;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.Property;
import org.gradle.api.provider.Provider;
import org.gradle.api.provider.ProviderFactory;

/** Reads options by their names, from the extension and from the properties {@code fencing.<name>}. */
record Options(FencingExtension extension, ProviderFactory providers) {

    /** Returns the options that are set and that every task uses, with commas between the entries of a list. */
    Map<String, String> shared() {
        Map<String, String> values = new TreeMap<>();
        Map<String, ListProperty<String>> lists = Map.of(
                "tables", extension.getTables(),
                "claimTables", extension.getClaimTables(),
                "migrations", extension.getMigrations(),
                "mappers", extension.getMappers(),
                "sources", extension.getSources(),
                "severities", extension.getSeverities(),
                "excludes", extension.getExcludes());
        lists.forEach((name, list) ->
                values.put(name, list.get().isEmpty() ? property(name).getOrElse("") : String.join(",", list.get())));
        Map<String, Property<String>> texts = Map.of(
                "dialect", extension.getDialect(),
                "encoding", extension.getEncoding(),
                "baseline", extension.getBaseline(),
                "failOn", extension.getFailOn(),
                "maxHeapSize", extension.getMaxHeapSize());
        texts.forEach(
                (name, text) -> values.put(name, text.orElse(property(name)).getOrElse("")));
        extension.getTableGroups().get().forEach((project, group) -> values.put("tableGroups." + project, group));
        values.values().removeIf(String::isEmpty);
        return values;
    }

    /** Returns the shared options, and those of the named properties that are set. */
    Map<String, String> with(List<String> names) {
        Map<String, String> values = shared();
        names.stream()
                .filter(name -> property(name).isPresent())
                .forEach(name -> values.put(name, property(name).get()));
        return values;
    }

    boolean javacChecks() {
        return extension
                .getJavacChecks()
                .orElse(property("javacChecks").map(value -> !value.equals("false")))
                .getOrElse(false);
    }

    /** Accepts {@code -D} as well as {@code -P}, because the manual's examples use Maven's form. */
    private Provider<String> property(String name) {
        return providers.systemProperty("fencing." + name).orElse(providers.gradleProperty("fencing." + name));
    }
}
